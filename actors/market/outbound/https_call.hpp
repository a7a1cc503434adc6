// One HTTP(S) call to somebody else's service, by libcurl: bounded in time and size as a whole, so
// that a server that drips one byte a minute, or never ends, holds a worker no longer than one that
// is silent. Blocks; any thread.
#pragma once

#include <sys/socket.h>

#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/ids.hpp"

namespace usher {

using Form = std::vector<std::pair<std::string, std::string>>;

// Keeps connections open between calls, which saves a TLS handshake each. It holds as many as were
// in use at once. Any thread.
class HttpsConnections {
 public:
  HttpsConnections() = default;
  ~HttpsConnections();
  HttpsConnections(const HttpsConnections&) = delete;
  HttpsConnections& operator=(const HttpsConnections&) = delete;

  // For call(): libcurl handles, each with its connection.
  [[nodiscard]] void* take();
  void give_back(void* handle);

 private:
  std::mutex mutex_;  // guards idle_
  std::vector<void*> idle_;
};

struct HttpsCall {
  std::string url;
  std::vector<std::string> headers;   // "Name: value"
  const Form* post = nullptr;         // null, and no body: GET
  const std::string* body = nullptr;  // posted as it is, instead
  DurationMs timeout_ms = 10'000;     // for all of it
  std::size_t body_bytes_max = 1 << 20;
  bool needs_body = true;    // false: the status is the answer, whatever becomes of the rest
  bool public_only = false;  // connects to no address that is not the internet's
  std::string ca_file;       // empty: the system's certificates
  const char* retry_header = nullptr;  // the response header that fills should_retry
  // Only for idempotent requests: libcurl sends one again if a kept connection turns out closed.
  HttpsConnections* connections = nullptr;
  const char* method = nullptr;  // instead of GET or POST
  // For AWS Signature Version 4: "aws:amz:REGION:SERVICE", and "KEY_ID:SECRET".
  std::string signed_for = {}, credentials = {};
  const std::function<bool()>* is_cancelled = nullptr;  // asked at least once a second
};
struct HttpsAnswer {
  int status = 0;
  std::string body;
  std::int64_t retry_after_s = 0;  // 0: it does not say
  std::optional<bool> should_retry = std::nullopt;
};
struct NoAnswer {
  std::string why;
  bool was_sent = true;  // the service may have acted; false: it has not seen a byte of the request
  bool is_address_blocked = false;  // public_only ruled out every address of the host
};

[[nodiscard]] std::expected<HttpsAnswer, NoAnswer> call(const HttpsCall& request);

// As it stands in a form or a query.
[[nodiscard]] std::string url_encoded(const Form& form);

// Which addresses a stranger's URL may lead to.
// A place in the internet: not this machine, its networks or their services, whatever way of
// writing an address hides them (mapped, NAT64, 6to4).
[[nodiscard]] bool is_public(const sockaddr& address);

}  // namespace usher
