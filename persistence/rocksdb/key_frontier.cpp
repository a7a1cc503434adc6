#include "persistence/rocksdb/key_frontier.hpp"

#include <algorithm>
#include <utility>

#include "base/bytes.hpp"

namespace usher {
namespace {

bool has_group(Family family, std::string_view key) {
  return key.size() >= KeyFrontier::group_bytes &&
         std::count(KeyFrontier::families.begin(), KeyFrontier::families.end(), family) > 0;
}

std::uint64_t group_of(std::string_view key) {
  return big_endian_at<KeyFrontier::group_bytes>(key.data());
}

void raise_to(std::string& bound, std::string_view key) {
  if (bound < key) bound = key;
}

}  // namespace

KeyFrontier::Verdict KeyFrontier::check(Family family, std::string_view key) {
  if (!has_group(family, key)) return Verdict::may_exist;
  const std::lock_guard lock{mutex_};
  const auto group = groups_.find(group_of(key));
  if (group == groups_.end() || !group->second.has_bound) return Verdict::needs_bound;
  const bool may_exist = key <= group->second.bound || recent_[0].may_have(family, key) ||
                         recent_[1].may_have(family, key);
  return may_exist ? Verdict::may_exist : Verdict::absent;
}

void KeyFrontier::apply(std::span<const RedoChange> changes) {
  const std::lock_guard lock{mutex_};
  for (const RedoChange& change : changes) {
    if (!has_group(change.family, change.key)) continue;
    Group& group = groups_[group_of(change.key)];
    if (change.key <= group.bound) continue;
    raise_to(group.greatest[young_], change.key);
    recent_[young_].add(change.family, change.key);
    if (++young_keys_ == generation_keys_) rotate();
  }
}

bool KeyFrontier::is_first_try(std::string_view key) {
  const std::lock_guard lock{mutex_};
  return !std::exchange(groups_[group_of(key)].was_tried, true);
}

void KeyFrontier::set_bound(std::string_view key, std::string_view greatest) {
  const std::lock_guard lock{mutex_};
  Group& group = groups_[group_of(key)];
  raise_to(group.bound, greatest);
  group.has_bound = true;
}

void KeyFrontier::rotate() {
  young_ = 1 - young_;
  young_keys_ = 0;
  for (auto& [prefix, group] : groups_) raise_to(group.bound, group.greatest[young_]);
  recent_[young_].clear();
}

}  // namespace usher
