#include "actors/market/shows/allocation/allocation_service.hpp"

#include <algorithm>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/ledger/totals/running_totals.hpp"
#include "actors/market/shows/allocation/allocator_hosting.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

namespace usher {
namespace allocation_query {
namespace {

struct SoldOutShows {
  static constexpr QueryId id = QueryNumber::sold_out_shows;
  using Item = ShowId;
  std::vector<ShowId> shows;  // ascending

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const {
    return ListPlan{runtime.lists, "sold out shows"}.partial_if(true);
  }
  [[nodiscard]] std::string share_key() const { return query_bytes(shows); }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    Page<Item> page;
    for (const ShowId& show : shows) {
      const ShardNumber shard = runtime.shards.shard_of(show.slot());
      if (!scan.covers(shard)) continue;
      const auto progress =
          stored_aggregate<SaleProgress>(runtime.journal, shard, SaleProgressId{show.bytes()});
      if (!progress) return failed_with(Failure::unavailable);
      if (!progress->state || !progress->state->is_sold_out) continue;
      scan.add_entry(show.hex());
      page.rows.push_back(show);
    }
    return page;
  }
};

struct AwaitedShows {
  static constexpr QueryId id = QueryNumber::awaited_shows;
  static constexpr std::size_t scanned_max = 20'000;
  using Item = ShowId;
  UserId buyer;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const { return paged(runtime.lists, page); }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    using WaiterRow = AggregateRow<Waiter>;
    std::size_t scanned = 0;
    const RowQuery query{static_cast<std::uint8_t>(View::waiters_by_show), {}, {}};
    const auto waiters = read_view_page<Waiter, WaiterRow>(
        runtime.journal, query, page, scan, [&] { return scanned >= scanned_max; },
        [&](const WaiterRow& row) {
          ++scanned;
          return row.state.status == Waiter::Status::waiting && row.state.wish.buyer == buyer;
        });
    if (!waiters) return std::unexpected(waiters.error());
    Page<Item> found{{}, waiters->next};
    for (const WaiterRow& row : waiters->rows) found.rows.push_back(row.state.wish.show);
    return found;
  }
};

struct Resales {
  static constexpr QueryId id = QueryNumber::show_resales;
  using Item = TicketRow;
  ShowId show;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const {
    return {runtime.lists, "resales", AllocationService::resales_max, keys_ascending,
            runtime.shards.shard_of(show.slot())};
  }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    RunningTotals* totals = static_cast<const MarketGauges&>(runtime.gauges).totals;
    auto rows = totals->resales_of(show, AllocationService::resales_max);
    if (!rows) return std::unexpected{rows.error()};
    for (const Item& row : *rows) scan.add_entry(raw_key(row.id));
    return Page<Item>{*std::move(rows), {}};
  }
};

}  // namespace
}  // namespace allocation_query

AllocationService::AllocationService(RemoteQueries& queries, std::size_t live_orders_max,
                                     std::size_t unpaid_places_max)
    : queries_(queries), live_orders_max_(live_orders_max), unpaid_places_max_(unpaid_places_max) {
  define_lists<allocation_query::SoldOutShows, allocation_query::AwaitedShows,
               allocation_query::Resales>(queries, queries.runtime());
}

Task<Seen<Allocator>> AllocationService::allocate(ShowId show, Allocator::Command command,
                                                  TimeMs deadline) const {
  if (auto* hold = std::get_if<Allocator::Hold>(&command)) {
    hold->live_orders_max = live_orders_max_;
    if (unpaid_places_max_ != 0) hold->unpaid_places_max = unpaid_places_max_;
  }
  return usher::ask<Allocator>(queries_.door(), {show}, std::move(command),
                               {deadline, std::nullopt});
}

Task<std::vector<ShowId>> AllocationService::sold_out_among(std::vector<ShowId> shows) const {
  if (shows.empty()) return answered<std::vector<ShowId>>(std::vector<ShowId>{});
  std::sort(shows.begin(), shows.end());
  return rows_only(
      read_list(queries_, queries_.runtime(), allocation_query::SoldOutShows{std::move(shows)}));
}

Task<std::vector<TicketRow>> AllocationService::resales_of(ShowId id) const {
  return rows_only(read_list(queries_, queries_.runtime(), allocation_query::Resales{id}));
}

Task<Page<ShowId>> AllocationService::shows_awaited_by(UserId buyer, PageRequest page) const {
  return read_list(queries_, queries_.runtime(),
                   allocation_query::AwaitedShows{std::move(buyer), std::move(page)});
}

}  // namespace usher
