#include "actors/market/mail/transport.hpp"

#include <curl/curl.h>
#include <sys/socket.h>

#include <filesystem>
#include <fstream>
#include <utility>

#include "base/text.hpp"

namespace usher {
namespace smtp {
namespace {

constexpr long idle_connection_s_max = 10;
constexpr std::size_t kept_reply_bytes_max = 4'096;

// What libcurl's callbacks see of the transfer of one mail.
struct Transfer {
  std::string_view unsent;
  bool needs_utf8 = false;
  bool lacks_utf8 = false;
  bool is_quitting = false;
  std::string command = {};  // the verb of the last one before QUIT
  std::string refusal = {};  // the reply to it, if that is 4xx or 5xx
};

std::size_t read_message(char* into, std::size_t size, std::size_t count, void* data) noexcept {
  std::string_view& rest = static_cast<Transfer*>(data)->unsent;
  const std::size_t copied = rest.copy(into, size * count);
  rest.remove_prefix(copied);
  return copied;
}

// libcurl asks for SMTPUTF8 if an address needs it and the server offers it.
int note_command(CURL*, curl_infotype kind, char* bytes, std::size_t size, void* data) noexcept {
  if (kind != CURLINFO_HEADER_OUT) return 0;
  Transfer& transfer = *static_cast<Transfer*>(data);
  const std::string_view line{bytes, size};
  transfer.is_quitting = line.starts_with("QUIT");
  if (transfer.is_quitting) return 0;
  transfer.command = line.substr(0, 4);
  transfer.refusal.clear();
  if (line.starts_with("MAIL "))
    transfer.lacks_utf8 = transfer.needs_utf8 && !line.contains(" SMTPUTF8");
  return 0;
}

// Ends the transfer before an address is sent that the server cannot take.
std::size_t note_reply(char* bytes, std::size_t size, std::size_t count, void* data) noexcept {
  Transfer& transfer = *static_cast<Transfer*>(data);
  const std::string_view line{bytes, size * count};
  if (transfer.is_quitting) return line.size();
  if (line.starts_with('4') || line.starts_with('5'))
    transfer.refusal += line.substr(0, kept_reply_bytes_max - transfer.refusal.size());
  return transfer.lacks_utf8 ? 0 : line.size();
}

int is_aborted(void* flag, curl_off_t, curl_off_t, curl_off_t, curl_off_t) noexcept {
  return static_cast<const std::atomic<bool>*>(flag)->load() ? 1 : 0;
}

}  // namespace
}  // namespace smtp

// A libcurl handle, which keeps its connection open between mails and reopens it when needed.
class MailTransport::Connection {
 public:
  Connection(const MailTransportOptions& options, std::atomic<bool>& is_aborted) {
    set(CURLOPT_URL, options.smtp_url.c_str());
    set(CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    set(CURLOPT_PROXY, "");
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_QUICK_EXIT, 1L);
    set(CURLOPT_MAXAGE_CONN, smtp::idle_connection_s_max);
    set(CURLOPT_TIMEOUT_MS, static_cast<long>(options.timeout_ms));
    set(CURLOPT_SERVER_RESPONSE_TIMEOUT, static_cast<long>(options.timeout_ms / 1'000 + 1));
    if (options.requires_tls) set(CURLOPT_USE_SSL, static_cast<long>(CURLUSESSL_ALL));
    if (!options.ca_file.empty()) set(CURLOPT_CAINFO, options.ca_file.c_str());
    if (!options.user.empty()) {
      set(CURLOPT_USERNAME, options.user.c_str());
      set(CURLOPT_PASSWORD, options.password.c_str());
    }
    set(CURLOPT_UPLOAD, 1L);
    set(CURLOPT_READFUNCTION, &smtp::read_message);
    set(CURLOPT_HEADERFUNCTION, &smtp::note_reply);
    set(CURLOPT_DEBUGFUNCTION, &smtp::note_command);
    set(CURLOPT_VERBOSE, 1L);  // calls the function above, and prints nothing
    for (const CURLoption option : {CURLOPT_READDATA, CURLOPT_HEADERDATA, CURLOPT_DEBUGDATA})
      set(option, static_cast<void*>(&transfer_));
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_XFERINFOFUNCTION, &smtp::is_aborted);
    set(CURLOPT_XFERINFODATA, static_cast<void*>(&is_aborted));
  }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  // libcurl sends QUIT, and must not wait for a silent server to answer it.
  ~Connection() {
    curl_socket_t socket = CURL_SOCKET_BAD;
    curl_easy_getinfo(handle_, CURLINFO_ACTIVESOCKET, &socket);
    if (socket != CURL_SOCKET_BAD) ::shutdown(socket, SHUT_RD);
    curl_easy_cleanup(handle_);
  }

  std::optional<MailError> send(const MailMessage& message) {
    const std::string bytes = to_mime(message);
    const std::unique_ptr<curl_slist, void (*)(curl_slist*)> recipients{
        curl_slist_append(nullptr, message.to.c_str()), curl_slist_free_all};
    if (!handle_ || !recipients) return MailError{"out of memory"};
    transfer_ = {.unsent = bytes, .needs_utf8 = !is_ascii(message.to)};
    set(CURLOPT_MAIL_FROM, message.from.c_str());
    set(CURLOPT_MAIL_RCPT, recipients.get());
    const CURLcode result = curl_easy_perform(handle_);
    const smtp::Transfer ended = std::exchange(transfer_, {});

    if (result == CURLE_OK) return std::nullopt;
    if (!ended.refusal.empty()) return read_smtp_refusal(ended.command, ended.refusal, message.to);
    if (!ended.lacks_utf8) return MailError{curl_easy_strerror(result)};
    return MailError{.what = "The address is not ASCII, and the mail server lacks SMTPUTF8",
                     .is_about_recipient = true};
  }

  // The connection cannot send mail afterwards.
  std::optional<MailError> probe() {
    set(CURLOPT_UPLOAD, 0L);
    set(CURLOPT_NOBODY, 1L);
    set(CURLOPT_CUSTOMREQUEST, "NOOP");
    const CURLcode result = curl_easy_perform(handle_);
    if (result == CURLE_OK) return std::nullopt;
    return MailError{curl_easy_strerror(result)};
  }

 private:
  template <class Value>
  void set(CURLoption option, Value value) {
    curl_easy_setopt(handle_, option, value);
  }

  smtp::Transfer transfer_;
  CURL* const handle_ = curl_easy_init();  // libcurl's functions accept null
};

MailTransport::MailTransport(MailTransportOptions options) : options_(std::move(options)) {
  curl_global_init(CURL_GLOBAL_DEFAULT);
}

MailTransport::~MailTransport() = default;

std::optional<MailError> MailTransport::deliver(const MailMessage& message) {
  return options_.smtp_url.empty() ? write(message) : send(message);
}

std::optional<MailError> MailTransport::probe() {
  return Connection{options_, is_aborted_}.probe();
}

std::optional<MailError> MailTransport::send(const MailMessage& message) {
  std::unique_ptr<Connection> connection;
  if (const std::lock_guard lock{mutex_}; !idle_.empty()) {
    connection = std::move(idle_.back());
    idle_.pop_back();
  }
  if (!connection) connection = std::make_unique<Connection>(options_, is_aborted_);
  auto error = connection->send(message);
  if (error) return error;
  const std::lock_guard lock{mutex_};
  idle_.push_back(std::move(connection));
  return std::nullopt;
}

std::optional<MailError> MailTransport::write(const MailMessage& message) const {
  namespace fs = std::filesystem;
  const fs::path folder{options_.folder};
  std::error_code error;
  // The files contain ticket codes and reset links.
  if (fs::create_directories(folder, error)) fs::permissions(folder, fs::perms::owner_all, error);
  const fs::path partial = folder / (message.id + ".tmp");
  std::ofstream out{partial, std::ios::binary};
  out << to_mime(message);
  out.close();
  if (out) fs::rename(partial, folder / (message.id + ".eml"), error);
  if (!out || error) return MailError{"Cannot write to " + options_.folder};
  return std::nullopt;
}

}  // namespace usher
