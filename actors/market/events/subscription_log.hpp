// What a subscription reads of the journal. Blocks on the disk: for readers.
#pragma once

#include <cstddef>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/events/subscriptions/dispatcher.hpp"
#include "persistence/journal.hpp"

namespace usher {

// Under which subjects a record is told; of two, the second has the next place.
[[nodiscard]] std::vector<std::string_view> subjects_of(const Record& record);

// False: a newer program wrote it, as while a cluster is upgraded, and this one can't show it. Its
// event is not handed out before somebody asks a program that can.
[[nodiscard]] bool is_known(const Record& record);

[[nodiscard]] std::expected<std::optional<Position>, StorageError> read_position(
    const Journal& journal, const SubscriptionId& id);
// Of a journal with so many shards; for who changes it offline.
void put_position(WriteBatch& batch, const SubscriptionId& id, const Position& position,
                  ShardNumber shards);
// The events of its list. An error also when this node does not have them yet.
[[nodiscard]] std::expected<std::vector<LoggedEvent>, StorageError> read_listed(
    const Journal& journal, const std::vector<Unsettled>& listed);

// What is wanted of one shard, and up to where that was looked for.
struct Stretch {
  std::uint64_t shard = 0;
  std::vector<LoggedEvent> events;
  Place end = 0;
};
// From the marks on, beginning with the shard `first`: about `limit` events, of a bounded number of
// records. In each shard it ends before an event that is not known.
[[nodiscard]] std::expected<std::vector<Stretch>, StorageError> read_behind(
    const Journal& journal, const Subscription::State& subscription, const Places& marks,
    std::size_t first, std::size_t limit);

// An error also when this node does not have all of what is asked for yet.
[[nodiscard]] std::expected<std::optional<LoggedEvent>, StorageError> find_next(
    const Journal& journal, const Subscription::State& subscription,
    const Dispatcher::Question& question);

}  // namespace usher
