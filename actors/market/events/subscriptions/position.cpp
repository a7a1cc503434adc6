#include "actors/market/events/subscriptions/position.hpp"

#include <algorithm>

#include "actors/runtime/codec/members.hpp"

namespace usher {

// ---- what it was before rests and letters that are resent outlived their node

struct UnsettledV1 {
  std::uint64_t shard = 0;
  Place place = 0;
  std::uint64_t delivery = 1;
  Stage stage = Stage::open;
};
struct PositionV1 {
  std::uint64_t generation = 0, incarnation = 0;
  bool is_hushed = false;
  DurationMs longest_wait_ms = 0;
  Places marks;
  std::vector<UnsettledV1> unsettled;
  TimeMs oldest_at = 0;
};
static Position lifted(PositionV1 old) {
  Position position{old.generation,      old.incarnation,      old.is_hushed,
                    old.longest_wait_ms, std::move(old.marks), {},
                    old.oldest_at};
  for (const UnsettledV1& each : old.unsettled)
    position.unsettled.push_back({each.shard, each.place, each.delivery, each.stage});
  return position;
}
template <>
struct Earlier<Position> : EarlierForms<PositionV1> {};

std::string encode(const Position& position) { return encode_state_fields(position); }

std::optional<Position> decode_position(std::string_view bytes) {
  auto position = decode_state_fields<Position>(bytes);
  return position ? std::optional{*std::move(position)} : std::nullopt;
}

void pass_rests(Position& position, TimeMs now) {
  const auto passed = static_cast<std::uint64_t>(std::max<TimeMs>(now - position.written_at, 0));
  for (Unsettled& each : position.unsettled) each.rests_ms -= std::min(each.rests_ms, passed);
}

Position position_of(const Subscription::State& subscription, const std::optional<Position>& last,
                     std::size_t shards) {
  if (last && last->generation == subscription.generation && last->marks.size() == shards)
    return *last;
  Position position;
  position.generation = subscription.generation;
  position.longest_wait_ms = subscription.definition.ack_wait_ms;
  position.marks = subscription.start.places;
  position.marks.resize(shards, 0);
  if (last && subscription.is_replay && last->may_be_with_members()) {
    position.is_hushed = true;
    position.longest_wait_ms = std::max(position.longest_wait_ms, last->longest_wait_ms);
  }
  return position;
}

}  // namespace usher
