// What an allocator keeps in memory, and how it is read from the show's shard.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/domain/shows/sale_progress.hpp"
#include "actors/market/shows/allocation/waiting_list.hpp"
#include "persistence/journal.hpp"

namespace usher {

// How far the tickets have followed the show's latest change. It starts again after a reload.
struct FollowUp {
  TimeMs at = 0;                      // Show::State::follow_up_at
  std::vector<std::uint64_t> urgent;  // places whose resale could still be paid on the old terms
  std::uint64_t next_place = 0;
  std::set<std::string> told = {};  // holders who have the new messages, through any order
};

struct Stock {
  Stock(ShowId id, Show::State show, SeatPlan plan)
      : inventory(id, std::move(show), std::move(plan)) {}

  Inventory inventory;
  WaitingList waiting;
  std::uint64_t called_off = 0;  // of a cancelled show: the places below this are done
  SaleProgress::State progress;  // as stored
  FollowUp follow_up;

  [[nodiscard]] std::size_t bytes() const { return inventory.bytes() + waiting.bytes(); }
};

// Both block on the disk.
// Null if the show does not exist. Updates `known`, if it is of a published show with the same
// plan, instead of reading all tickets again.
[[nodiscard]] Answered<std::shared_ptr<Stock>> read_stock(const Journal& journal, ShardNumber shard,
                                                          const ShowId& id,
                                                          std::shared_ptr<Stock> known);

}  // namespace usher
