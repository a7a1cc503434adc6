// A cache that keeps at most `size_max` values, and at least the half of them that were used last.
// `Map` is a std::map or a std::unordered_map. A pointer to a value is valid until the next call.
#pragma once

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <mutex>
#include <unordered_map>
#include <utility>

namespace usher {

template <class Map>
class RecentMap {
 public:
  using Key = Map::key_type;
  using Value = Map::mapped_type;

  explicit RecentMap(std::size_t size_max) : half_max_(std::max<std::size_t>(1, size_max / 2)) {}

  // Null if it is not kept.
  [[nodiscard]] Value* find(const auto& key) {
    if (const auto found = young_.find(key); found != young_.end()) return &found->second;
    const auto found = old_.find(key);
    if (found == old_.end()) return nullptr;
    auto entry = old_.extract(found);
    make_room();
    return &young_.insert(std::move(entry)).position->second;
  }

  Value& add(Key key, Value value) {
    make_room();
    return young_.insert_or_assign(std::move(key), std::move(value)).first->second;
  }

  Value& find_or_add(Key key, const std::invocable auto& make) {
    Value* found = find(key);
    return found ? *found : add(std::move(key), make());
  }

  [[nodiscard]] std::size_t size() const { return young_.size() + old_.size(); }

 private:
  void make_room() {
    if (young_.size() >= half_max_) old_ = std::exchange(young_, {});
  }

  std::size_t half_max_;
  Map young_;
  Map old_;
};

// The same for several threads.
template <class Key, class Value>
class SharedCache {
 public:
  explicit SharedCache(std::size_t size_max) : values_(size_max) {}

  Value find_or_add(const Key& key, const std::invocable auto& make) {
    const std::lock_guard lock{mutex_};
    const Value* found = values_.find(key);
    return found ? *found : values_.add(key, make());
  }

 private:
  std::mutex mutex_;  // guards `values_`
  RecentMap<std::unordered_map<Key, Value>> values_;
};

}  // namespace usher
