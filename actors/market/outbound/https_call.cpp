#include "actors/market/outbound/https_call.hpp"

#include <curl/curl.h>
#include <sys/socket.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <new>

#include "base/hex.hpp"

namespace usher {
namespace {

struct FreeEasy {
  HttpsConnections* pool;  // may be null
  void operator()(CURL* handle) const {
    if (pool) return pool->give_back(handle);
    curl_easy_cleanup(handle);
  }
};
struct FreeList {
  void operator()(curl_slist* list) const { curl_slist_free_all(list); }
};
using Easy = std::unique_ptr<CURL, FreeEasy>;
using List = std::unique_ptr<curl_slist, FreeList>;

// Once for the process, before the first handle; never undone: other threads may still call.
void begin_curl() {
  static const CURLcode begun = curl_global_init(CURL_GLOBAL_DEFAULT);
  static_cast<void>(begun);
}

struct Sink {
  std::string body;
  std::size_t bytes_max;
  bool overflowed = false;
};

// Called by C code: no exception may leave it. Taking less than was offered ends the call.
std::size_t take(const char* data, std::size_t, std::size_t bytes, void* into) noexcept {
  auto& sink = *static_cast<Sink*>(into);
  if (sink.body.size() + bytes > sink.bytes_max) {
    sink.overflowed = true;
    return 0;
  }
  try {
    sink.body.append(data, bytes);
  } catch (const std::bad_alloc&) {
    sink.overflowed = true;
    return 0;
  }
  return bytes;
}

int abort_if_cancelled(void* is_cancelled, curl_off_t, curl_off_t, curl_off_t,
                       curl_off_t) noexcept {
  return (*static_cast<const std::function<bool()>*>(is_cancelled))() ? 1 : 0;
}

struct AddressCounts {
  int allowed = 0, blocked = 0;
};

// Asked for each address that a name has led to, at the moment of the connection: so no answer of a
// name server comes in between.
curl_socket_t open_public(void* data, curlsocktype, curl_sockaddr* to) noexcept {
  auto& counts = *static_cast<AddressCounts*>(data);
  if (!is_public(to->addr)) {
    ++counts.blocked;
    return CURL_SOCKET_BAD;
  }
  ++counts.allowed;
  return ::socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
}

List list_of(const std::vector<std::string>& lines) {
  List list;
  for (const auto& line : lines) {
    auto* longer = curl_slist_append(list.get(), line.c_str());
    if (!longer) throw std::bad_alloc{};
    static_cast<void>(list.release());
    list.reset(longer);
  }
  return list;
}

// The system's certificates are in one file, and once more in a folder, by the hash of their names.
// All of the file is parsed for each connection, in some 30 ms; of the folder only what is needed.
bool has_folder_of_certificates(CURL* handle) {
  const char* folder = nullptr;
  curl_easy_getinfo(handle, CURLINFO_CAPATH, &folder);
  std::error_code none;
  const std::filesystem::directory_iterator files{folder ? folder : "", none};
  return std::any_of(begin(files), end(files),
                     [](const auto& file) { return file.path().extension() == ".0"; });
}

std::optional<bool> boolean_header(CURL* handle, const char* name) {
  curl_header* header = nullptr;
  if (!name || curl_easy_header(handle, name, 0, CURLH_HEADER, -1, &header) != CURLHE_OK)
    return std::nullopt;
  const std::string value = header->value;
  if (value != "true" && value != "false") return std::nullopt;
  return value == "true";
}

bool was_sent(CURL* handle) {
  long bytes = 0;
  return curl_easy_getinfo(handle, CURLINFO_REQUEST_SIZE, &bytes) != CURLE_OK || bytes > 0;
}

}  // namespace

HttpsConnections::~HttpsConnections() {
  for (void* handle : idle_) curl_easy_cleanup(handle);
}

void* HttpsConnections::take() {
  const std::lock_guard lock{mutex_};
  if (idle_.empty()) return curl_easy_init();
  void* handle = idle_.back();
  idle_.pop_back();
  return handle;
}

void HttpsConnections::give_back(void* handle) {
  curl_easy_reset(handle);  // drops the options and keeps the connection
  const std::lock_guard lock{mutex_};
  idle_.push_back(handle);
}

std::expected<HttpsAnswer, NoAnswer> call(const HttpsCall& request) {
  begin_curl();
  HttpsConnections* const pool = request.connections;
  const Easy handle{pool ? pool->take() : curl_easy_init(), FreeEasy{pool}};
  if (!handle) return std::unexpected{NoAnswer{"libcurl has no memory", false}};
  Sink sink{{}, request.body_bytes_max};
  const auto headers = list_of(request.headers);
  const std::string form = request.post ? url_encoded(*request.post) : std::string{};
  auto set = [&](CURLoption option, auto value) { curl_easy_setopt(handle.get(), option, value); };
  set(CURLOPT_URL, request.url.c_str());
  set(CURLOPT_PROTOCOLS_STR, "http,https");
  set(CURLOPT_PROXY, "");  // the environment of the process is no setting of ours
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_TIMEOUT_MS, static_cast<long>(request.timeout_ms));
  set(CURLOPT_CONNECTTIMEOUT_MS, static_cast<long>(request.timeout_ms));
  set(CURLOPT_QUICK_EXIT, 1L);  // or it waits for a silent name server, however long that takes
  set(CURLOPT_HTTPHEADER, headers.get());
  set(CURLOPT_WRITEFUNCTION, &take);
  set(CURLOPT_WRITEDATA, static_cast<void*>(&sink));
  static const bool has_folder = has_folder_of_certificates(handle.get());
  if (!request.ca_file.empty() || has_folder)
    set(CURLOPT_CAINFO, request.ca_file.empty() ? nullptr : request.ca_file.c_str());
  if (request.post) {
    set(CURLOPT_POSTFIELDSIZE, static_cast<long>(form.size()));
    set(CURLOPT_POSTFIELDS, form.c_str());
  }
  if (request.body) {
    set(CURLOPT_POSTFIELDSIZE, static_cast<long>(request.body->size()));
    set(CURLOPT_POSTFIELDS, request.body->c_str());
  }
  if (request.method) set(CURLOPT_CUSTOMREQUEST, request.method);
  if (!request.signed_for.empty()) {
    set(CURLOPT_AWS_SIGV4, request.signed_for.c_str());
    set(CURLOPT_USERPWD, request.credentials.c_str());
  }
  if (request.is_cancelled) {
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_XFERINFOFUNCTION, &abort_if_cancelled);
    set(CURLOPT_XFERINFODATA, static_cast<const void*>(request.is_cancelled));
  }
  AddressCounts addresses;
  if (request.public_only) {
    set(CURLOPT_OPENSOCKETFUNCTION, &open_public);
    set(CURLOPT_OPENSOCKETDATA, static_cast<void*>(&addresses));
  }
  const CURLcode done = curl_easy_perform(handle.get());
  long status = 0;
  curl_easy_getinfo(handle.get(), CURLINFO_RESPONSE_CODE, &status);
  constexpr long final_status_min = 200;  // what is below it announces another one
  if (request.needs_body || status < final_status_min) {
    if (sink.overflowed) return std::unexpected{NoAnswer{"the answer is too long", true}};
    if (done != CURLE_OK)
      return std::unexpected{NoAnswer{curl_easy_strerror(done), was_sent(handle.get()),
                                      addresses.blocked > 0 && addresses.allowed == 0}};
  }
  curl_off_t retry_after_s = 0;
  curl_easy_getinfo(handle.get(), CURLINFO_RETRY_AFTER, &retry_after_s);
  return HttpsAnswer{static_cast<int>(status), std::move(sink.body), retry_after_s,
                     boolean_header(handle.get(), request.retry_header)};
}

std::string url_encoded(const Form& form) {
  std::string out;
  for (const auto& [name, value] : form) {
    if (!out.empty()) out += '&';
    out += percent_encoded(name) + "=" + percent_encoded(value);
  }
  return out;
}

}  // namespace usher
