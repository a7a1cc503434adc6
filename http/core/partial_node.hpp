// What routes do differently on a node that does not hold every shard.
#pragma once

#include <functional>

#include "http/core/context.hpp"

namespace usher::http {

[[nodiscard]] bool is_partial(const Context& context);

// A partial node hears of sign-outs and revocations on other shards by messages that may be lost,
// so it also looks up the credentials of each open stream this often.
inline constexpr DurationMs stream_recheck_ms = 10'000;

// Extends a stream's `has_ended`. `look_up` must not block, and records what it finds where
// `has_ended` sees it.
[[nodiscard]] std::function<bool()> rechecking(const Context& context,
                                               std::function<bool()> has_ended,
                                               std::function<void()> look_up);

}  // namespace usher::http
