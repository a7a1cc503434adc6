#include "actors/market/tickets/hold_counts.hpp"

#include <utility>

namespace usher {

HolderKey HolderKey::of(const UserId& holder) {
  const std::uint64_t below = slot_of_text('#' + holder.text) % (1U << bits_below_slot);
  return {std::uint64_t{home_slot(holder)} << bits_below_slot | below};
}

ShardSet HoldCount::shards_among(ShardNumber shard_count) const {
  ShardSet found;
  for (ShardNumber shard = 0; shard < shard_count; ++shard)
    if ((shards >> shard % shard_bits & 1) != 0) found.push_back(shard);
  return found;
}

HoldCount& HoldCount::operator+=(const HoldCount& more) {
  orders += more.orders;
  places += more.places;
  shards |= more.shards;
  return *this;
}

void HoldCounts::add(const CountedHold& hold) {
  if (!current_.epochs.empty()) current_.counts[hold.holder.hash] += hold.count;
  if (loading_) loading_->counts[hold.holder.hash] += hold.count;
}

bool HoldCounts::covers(Home home) const {
  return home.epoch != 0 && !current_.epochs.empty() &&
         current_.epochs.at(home.shard) == home.epoch;
}

std::optional<HoldCount> HoldCounts::find(HolderKey holder, Home home) const {
  if (!covers(home)) return std::nullopt;
  const auto found = current_.counts.find(holder.hash);
  return found == current_.counts.end() ? HoldCount{} : found->second;
}

bool HoldCounts::needs_load(Home home, DurationMs now) const {
  if (home.epoch == 0 || loading_ || now < paused_until_) return false;
  return !covers(home) || now - loaded_at_ >= reload_every_ms;
}

void HoldCounts::begin_load(std::vector<Epoch> epochs) { loading_ = Table{std::move(epochs), {}}; }

void HoldCounts::end_load(const std::vector<CountedHold>* stored, DurationMs now) {
  Table loaded = std::exchange(loading_, std::nullopt).value();
  paused_until_ = now + load_pause_ms;
  if (!stored) return;
  current_ = std::move(loaded);
  loaded_at_ = now;
  for (const CountedHold& hold : *stored) add(hold);
}

}  // namespace usher
