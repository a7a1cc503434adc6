// Making something at most once. Under a client's key the first request writes down which id it
// makes; a repeat is sent to that id and meets what stands there, as it was when it was made,
// however far it has moved on since. Without a key an id that is taken is drawn again.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/market.hpp"
#include "actors/runtime/model/request_key.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class RequestKeys {
 public:
  virtual ~RequestKeys() = default;
  virtual Task<Seen<RequestKey>> ask(RequestKeyId id, RequestKey::Command command,
                                     AskOptions options) = 0;
  virtual Task<Seen<RequestKey>> get(RequestKeyId id, TimeMs deadline) = 0;
};

// The first half of SHA-256. No two lists of parts hash the same bytes.
[[nodiscard]] RequestKey::Fingerprint fingerprint_of(const std::vector<std::string>& parts);

// A client's name for a request that it may repeat.
struct OnceKey {
  RequestKeyId id;
  RequestKey::Fingerprint fingerprint{};  // of what the request asks for
};
struct MadeOnce {
  std::optional<OnceKey> key;
  TimeMs deadline = 0;  // of each step: past it none is executed
};

struct Claim {
  RequestKey::AnyId id{};
  bool has_key = false;
  bool is_repeat = false;  // an earlier request had claimed the key: there may be an answer
};

// Durable before it answers. Without a key: just the proposed id.
Task<Claim> claim(Market& market, MadeOnce once, RequestKey::AnyId proposed);

}  // namespace usher
