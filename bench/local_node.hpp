// A whole node in this process, with its journal on the disk, for benchmarks that ask it without
// HTTP.
#pragma once

#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <random>
#include <stdexcept>
#include <string>

#include "actors/market/wiring/all_aggregates.hpp"
#include "actors/market/wiring/node.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"

namespace usher::bench {

class LocalNode {
 public:
  // Throws std::runtime_error when there can be no node in `folder`.
  LocalNode(const std::filesystem::path& folder, const RocksdbOptions& disk,
            const MarketOptions& options)
      : store_(or_throw(RocksdbStore::open(folder, disk))),
        journal_(or_throw(Journal::open(*store_, journal_options(options)))),
        threads_(options.scheduler_threads),
        node_(
            threads_.system(),
            {.clock = clock_,
             .journal = *journal_,
             .gateway = *gateway_,
             .options = options,
             .scrypt = {},
             .id_seed = (std::uint64_t{std::random_device{}()} << 32) | std::random_device{}(),
             .on_committed = {},
             .log = [](const std::string& text) { std::fprintf(stderr, "%s\n", text.c_str()); }}) {
    node_.start();
  }

  [[nodiscard]] Market& market() { return node_.market(); }
  [[nodiscard]] const MarketGauges& gauges() const { return node_.gauges(); }
  [[nodiscard]] caf::actor_system& system() { return threads_.system(); }

  // Before it is destroyed; false: not everything had finished in time.
  [[nodiscard]] bool stop() {
    constexpr DurationMs stop_ms_max = 10'000;
    return node_.stop(stop_ms_max);
  }

 private:
  template <class T>
  static T or_throw(std::expected<T, std::string> opened) {
    if (!opened) throw std::runtime_error(opened.error());
    return *std::move(opened);
  }

  [[nodiscard]] JournalOptions journal_options(const MarketOptions& options) const {
    JournalOptions journal;
    journal.shard_count = options.shard_count;
    journal.clock_us = [this] { return clock_.now_us(); };
    journal.application = TicketShop::application();
    return journal;
  }

  const WallClock clock_;
  const std::unique_ptr<RocksdbStore> store_;
  const std::unique_ptr<Journal> journal_;
  const std::unique_ptr<PaymentGateway> gateway_ = make_sandbox_gateway({});
  ActorThreads threads_;
  Node node_;
};

}  // namespace usher::bench
