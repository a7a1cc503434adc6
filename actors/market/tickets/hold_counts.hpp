// Upper bounds on what each buyer, or each network of guests, may hold without paying. The leader
// of the holder's home slot keeps them (docs/decisions/0075-hold-counts.md).
//
// A count only grows, so nobody has to report that an order has ended. If it is within a limit, so
// is the holder. Otherwise it names the shards in which to read the holder's orders. Pure: it is
// the state of the actor in buyer_limit.hpp.
#pragma once

#include <cstdint>
#include <optional>
#include <unordered_map>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "persistence/journal.hpp"

namespace usher {

[[nodiscard]] inline Slot home_slot(const UserId& holder) { return slot_of_text(holder.text); }

// A hash of 20 bits, which bounds the memory. Holders with the same key share a count.
struct HolderKey {
  static constexpr unsigned bits_below_slot = 4;
  std::uint64_t hash = 0;

  [[nodiscard]] static HolderKey of(const UserId& holder);
  [[nodiscard]] Slot slot() const { return static_cast<Slot>(hash >> bits_below_slot); }
};

struct HoldCount {
  static constexpr unsigned shard_bits = 64;
  std::uint64_t orders = 0;
  std::uint64_t places = 0;
  std::uint64_t shards = 0;  // bit n stands for the shards n, n + 64, and so on

  [[nodiscard]] static HoldCount in(ShardNumber shard, std::uint64_t orders, std::uint64_t places) {
    return {orders, places, std::uint64_t{1} << shard % shard_bits};
  }
  [[nodiscard]] ShardSet shards_among(ShardNumber shard_count) const;
  HoldCount& operator+=(const HoldCount& more);
  bool operator==(const HoldCount&) const = default;
};

struct CountedHold {
  HolderKey holder;
  HoldCount count;
};

class HoldCounts {
 public:
  // Loading them again forgets the orders that no longer count.
  static constexpr DurationMs reload_every_ms = 86'400'000;
  static constexpr DurationMs load_pause_ms = 5'000;

  // The shard of a holder's slot, and the epoch under which this node leads it; 0: it does not.
  struct Home {
    ShardNumber shard = 0;
    Epoch epoch = 0;
  };

  void add(const CountedHold& hold);
  // nullopt unless the counts were loaded under this epoch, because another node may have counted.
  [[nodiscard]] std::optional<HoldCount> find(HolderKey holder, Home home) const;

  // Times are by a steady clock.
  [[nodiscard]] bool needs_load(Home home, DurationMs now) const;
  // `epochs` has one for each shard. What is added from now on also counts after the load.
  void begin_load(std::vector<Epoch> epochs);
  // `stored` is null if the load has failed.
  void end_load(const std::vector<CountedHold>* stored, DurationMs now);

 private:
  struct Table {
    std::vector<Epoch> epochs;
    std::unordered_map<std::uint64_t, HoldCount> counts;
  };
  [[nodiscard]] bool covers(Home home) const;

  Table current_;
  std::optional<Table> loading_;
  DurationMs loaded_at_ = 0;
  std::optional<DurationMs> paused_until_;
};

}  // namespace usher
