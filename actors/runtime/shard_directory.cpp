#include "actors/runtime/shard_directory.hpp"

#include <algorithm>
#include <utility>

namespace usher {

ShardDirectory::ShardDirectory(ShardNumber shard_count) : readable_(shard_count) {
  for (auto& flag : readable_) flag = true;
  View initial;
  initial.shards.resize(shard_count);
  publish(std::move(initial));
}

bool ShardDirectory::are_readable(const ShardSet& shards) const {
  return std::all_of(shards.begin(), shards.end(),
                     [this](ShardNumber shard) { return is_readable(shard); });
}

ShardSet ShardDirectory::readable() const {
  ShardSet shards;
  for (std::size_t shard = 0; shard < readable_.size(); ++shard)
    if (readable_[shard]) shards.push_back(static_cast<ShardNumber>(shard));
  return shards;
}

std::shared_ptr<const ShardDirectory::View> ShardDirectory::view() const {
  const std::lock_guard lock{mutex_};
  return view_;
}

void ShardDirectory::set_readable(ShardNumber shard, bool is_readable) {
  if (readable_[shard].exchange(is_readable) != is_readable) unreadable_ += is_readable ? -1 : 1;
}

void ShardDirectory::publish(View view) {
  auto next = std::make_shared<const View>(std::move(view));
  const std::lock_guard lock{mutex_};
  view_.swap(next);
  if (!view_->holders.empty()) is_placed_ = true;
}

}  // namespace usher
