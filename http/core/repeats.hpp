// The conventions of every write: Idempotency-Key, and If-Match where the route does not judge it.
//
// Under a key, a success is recorded as its status and a keyed hash of the request. No response is
// stored, so neither is an address, a code or a token. A repeat gets that status, with a body made
// from the present state. A repeat that comes before the record runs the route again, so a route
// that draws an id or a secret takes it from attempt_of().
#pragma once

#include <string>

#include "actors/market/core/once.hpp"
#include "http/core/context.hpp"

namespace usher::http {

Reply serve_write(Context& context, const RouteEntry& entry, const Request& request);

// Without a key both are new. With one, every repeat of the request gets the same.
struct WriteAttempt {
  RequestKey::AnyId id{};
  std::string secret;  // 32 bytes; never stored, and derived from the key and JWT_KEY
  bool is_repeat = false;
};
// With a key it writes, so call it once the caller is known.
RouteTask<WriteAttempt> attempt_of(Context& context, const Request& request);

}  // namespace usher::http
