#include "http/core/partial_node.hpp"

#include <utility>

#include "service/cluster/cluster_feed.hpp"

namespace usher::http {

bool is_partial(const Context& context) {
  return context.services.cluster_feed && context.services.cluster_feed->is_active();
}

std::function<bool()> rechecking(const Context& context, std::function<bool()> has_ended,
                                 std::function<void()> look_up) {
  if (!context.services.cluster_feed) return has_ended;
  return [&context, has_ended = std::move(has_ended), look_up = std::move(look_up),
          checked_at = context.steady_now()]() mutable {
    if (is_partial(context) && context.steady_now() - checked_at >= stream_recheck_ms) {
      checked_at = context.steady_now();
      look_up();
    }
    return has_ended();
  };
}

}  // namespace usher::http
