#include "actors/market/mail/transport.hpp"

#include <curl/curl.h>

#include <array>
#include <filesystem>
#include <fstream>
#include <memory>
#include <utility>

namespace usher {
namespace smtp {
namespace {

std::size_t read_message(char* into, std::size_t size, std::size_t count, void* data) noexcept {
  auto& rest = *static_cast<std::string_view*>(data);
  const std::size_t copied = rest.copy(into, size * count);
  rest.remove_prefix(copied);
  return copied;
}

// Some servers refuse to relay with the same 550 as for an unknown recipient.
std::size_t note_relay_refusal(char* data, std::size_t size, std::size_t count,
                               void* flag) noexcept {
  const std::string_view line{data, size * count};
  for (const std::string_view sign : {" 5.7.", "relay", "Relay"})
    if (line.starts_with('5') && line.find(sign) != std::string_view::npos)
      *static_cast<bool*>(flag) = true;
  return line.size();
}

int is_aborted(void* flag, curl_off_t, curl_off_t, curl_off_t, curl_off_t) noexcept {
  return static_cast<std::atomic<bool>*>(flag)->load() ? 1 : 0;
}

// Other 5xx replies, such as a refused sender, login or relay, mean that the settings are wrong.
// The mail then waits until they are corrected.
bool is_permanent(long reply, bool is_about_recipient, bool was_uploaded) {
  constexpr long needs_login = 530, transaction_failed = 554;
  if (reply < 500) return false;
  return was_uploaded ||
         (is_about_recipient && reply != needs_login && reply != transaction_failed);
}

}  // namespace
}  // namespace smtp

MailTransport::MailTransport(MailTransportOptions options) : options_(std::move(options)) {
  curl_global_init(CURL_GLOBAL_DEFAULT);
}

std::optional<MailError> MailTransport::deliver(const MailMessage& message) {
  return options_.smtp_url.empty() ? write(message) : send(message);
}

std::optional<MailError> MailTransport::send(const MailMessage& message) {
  const std::string bytes = to_mime(message);
  std::string_view unsent = bytes;
  bool refuses_relay = false;
  std::array<char, CURL_ERROR_SIZE> error{};
  const std::unique_ptr<curl_slist, void (*)(curl_slist*)> recipients{
      curl_slist_append(nullptr, message.to.c_str()), curl_slist_free_all};
  const std::unique_ptr<CURL, void (*)(CURL*)> handle{curl_easy_init(), curl_easy_cleanup};
  if (!handle || !recipients) return MailError{"out of memory"};

  const auto set = [&](CURLoption option, auto value) {
    curl_easy_setopt(handle.get(), option, value);
  };
  set(CURLOPT_URL, options_.smtp_url.c_str());
  set(CURLOPT_PROTOCOLS_STR, "smtp,smtps");
  set(CURLOPT_PROXY, "");
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_QUICK_EXIT, 1L);
  set(CURLOPT_FORBID_REUSE, 1L);  // so that QUIT can be aborted too
  set(CURLOPT_TIMEOUT_MS, static_cast<long>(options_.timeout_ms));
  set(CURLOPT_SERVER_RESPONSE_TIMEOUT, static_cast<long>(options_.timeout_ms / 1'000 + 1));
  if (options_.requires_tls) set(CURLOPT_USE_SSL, static_cast<long>(CURLUSESSL_ALL));
  if (!options_.ca_file.empty()) set(CURLOPT_CAINFO, options_.ca_file.c_str());
  if (!options_.user.empty()) {
    set(CURLOPT_USERNAME, options_.user.c_str());
    set(CURLOPT_PASSWORD, options_.password.c_str());
  }
  set(CURLOPT_MAIL_FROM, message.from.c_str());
  set(CURLOPT_MAIL_RCPT, recipients.get());
  set(CURLOPT_UPLOAD, 1L);
  set(CURLOPT_READFUNCTION, &smtp::read_message);
  set(CURLOPT_READDATA, static_cast<void*>(&unsent));
  set(CURLOPT_HEADERFUNCTION, &smtp::note_relay_refusal);
  set(CURLOPT_HEADERDATA, static_cast<void*>(&refuses_relay));
  set(CURLOPT_NOPROGRESS, 0L);
  set(CURLOPT_XFERINFOFUNCTION, &smtp::is_aborted);
  set(CURLOPT_XFERINFODATA, static_cast<void*>(&is_aborted_));
  set(CURLOPT_ERRORBUFFER, error.data());

  const CURLcode result = curl_easy_perform(handle.get());
  if (result == CURLE_OK) return std::nullopt;
  long reply = 0;
  curl_easy_getinfo(handle.get(), CURLINFO_RESPONSE_CODE, &reply);
  if (reply < 400) return MailError{curl_easy_strerror(result)};
  const bool is_about_recipient = std::string_view{error.data()}.starts_with("RCPT");
  return MailError{"The mail server answered " + std::to_string(reply),
                   smtp::is_permanent(reply, is_about_recipient && !refuses_relay, unsent.empty()),
                   is_about_recipient};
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
