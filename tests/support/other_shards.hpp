// The shop of a disk in another number of shards, as `usher rebuild --shards` makes it.
#pragma once

#include <doctest/doctest.h>

#include <expected>
#include <memory>
#include <string>
#include <utility>

#include "actors/market/wiring/all_aggregates.hpp"
#include "actors/market/wiring/other_shards.hpp"
#include "actors/runtime/projections/offline.hpp"
#include "tests/support/memory_store.hpp"

namespace usher::testing {

inline std::expected<std::shared_ptr<MemoryDisk>, std::string> try_in_shards(
    const std::shared_ptr<MemoryDisk>& disk, ShardNumber shards) {
  MemoryStore from{disk};
  const auto journal = open_journal_of<TicketShop>(from);
  REQUIRE(journal.has_value());
  const auto other = std::make_shared<MemoryDisk>();
  MemoryStore into{other};
  return copy_in_shards(**journal, into, shards, [](std::uint64_t) {}).transform([&] {
    return other;
  });
}

inline std::shared_ptr<MemoryDisk> in_shards(const std::shared_ptr<MemoryDisk>& disk,
                                             ShardNumber shards) {
  auto other = try_in_shards(disk, shards);
  if (!other) FAIL(other.error());
  return *std::move(other);
}

}  // namespace usher::testing
