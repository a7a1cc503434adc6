#include "actors/runtime/replication/thrift.hpp"

#include <algorithm>
#include <functional>
#include <numeric>

namespace usher {

Thrift::Thrift(NodeNumber self, const ThriftOptions& options) : options_(options) {
  std::iota(nodes_.begin(), nodes_.end(), NodeNumber{1});
  std::rotate(nodes_.begin(), std::ranges::find(nodes_, self), nodes_.end());
}

void Thrift::tick() {
  is_on_ =
      ++ticks_ % options_.trial_interval != 0 && turns_ >= options_.turns_min && !is_suspended_;
  if (is_on_)
    std::ranges::stable_sort(std::span{nodes_}.subspan(1), std::greater{},
                             [this](NodeNumber node) { return in_time_[node]; });
  in_time_ = {};
  turns_ = 0;
  is_suspended_ = false;
}

bool Thrift::spares(NodeNumber node, std::span<const ReplicaId> voters) const {
  if (!is_on_ || (turns_ > 0 && turns_ % (options_.turns_max + 1) == 0)) return false;
  const auto votes_ahead = std::count_if(
      nodes_.begin(), std::ranges::find(nodes_, node),
      [&](NodeNumber ahead) { return std::ranges::find(voters, ahead, node_of) != voters.end(); });
  return 2 * votes_ahead > std::ssize(voters);
}

}  // namespace usher
