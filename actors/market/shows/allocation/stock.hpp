// What an allocator keeps in memory, and how it is read from the show's shard.
#pragma once

#include <memory>
#include <utility>

#include "actors/market/shows/allocation/waiting_list.hpp"
#include "persistence/journal.hpp"

namespace usher {

struct Stock {
  Stock(ShowId id, Show::State show, SeatPlan plan)
      : inventory(id, std::move(show), std::move(plan)) {}

  Inventory inventory;
  WaitingList waiting;
  std::uint64_t called_off = 0;  // of a cancelled show: the places below this are done
};

// Both block on the disk.
// Null if the show does not exist. Updates `known`, if it is of a published show, instead of
// reading all tickets again.
[[nodiscard]] Answered<std::shared_ptr<Stock>> read_stock(const Journal& journal, ShardNumber shard,
                                                          const ShowId& id,
                                                          std::shared_ptr<Stock> known);
[[nodiscard]] Answered<ShowSales> read_show_sales(const Journal& journal, const ShowId& id);

}  // namespace usher
