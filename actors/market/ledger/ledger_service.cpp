#include "actors/market/ledger/ledger_service.hpp"

#include <map>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/ledger/backup_time.hpp"
#include "actors/market/ledger/totals/running_totals.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"
#include "persistence/journal/after_restore.hpp"

namespace usher {

struct LedgerService::Readers {
  const Runtime& runtime;
  RunningTotals& totals;
};

namespace ledger_query {
namespace {

using Readers = LedgerService::Readers;

// A page of orders also ends once it has this many tickets, which bounds its size in bytes.
constexpr std::size_t ledger_places_max = 20'000;

// Each shard's rows travel as one entry.
template <class Item, class Read>
Answered<Page<Item>> from_each_shard(const Readers& node, const ShardScan& scan, Read read) {
  Page<Item> page;
  for (ShardNumber shard = 0; shard < node.runtime.journal.shard_count(); ++shard) {
    if (!scan.covers(shard)) continue;
    const Answered<std::vector<Item>> rows = read(shard);
    if (!rows) return std::unexpected{rows.error()};
    if (rows->empty()) continue;
    scan.add_entry(ByteWriter{}.sorted_i64(shard).take(), rows->size());
    page.rows.insert(page.rows.end(), rows->begin(), rows->end());
  }
  return page;
}

Answered<Page<OrderRow>> orders_under(const Readers& node, View view, std::string prefix,
                                      const PageRequest& page, const ShardScan& scan) {
  std::size_t places = 0;
  return read_view_page<Order, OrderRow>(
      node.runtime.journal, {static_cast<std::uint8_t>(view), std::move(prefix), {}}, page, scan,
      [&] { return places >= ledger_places_max; },
      [&](const OrderRow& row) {
        places += row.state.places();
        return true;
      });
}

struct Months {
  static constexpr QueryId id = QueryNumber::month_totals;
  using Item = MonthTotals;
  std::optional<UserId> payee;

  [[nodiscard]] ListPlan plan(const Readers& node) const {
    return {node.runtime.lists, "totals " + payee.value_or(UserId{}).text};
  }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    return from_each_shard<Item>(node, scan, [&](ShardNumber shard) {
      return node.totals.months_of(shard, payee ? &*payee : nullptr);
    });
  }
};

struct LocalMonths {
  static constexpr QueryId id = QueryNumber::local_months;
  using Item = MonthTotals;
  std::optional<UserId> payee;
  std::string zone;

  [[nodiscard]] ListPlan plan(const Readers& node) const { return Months{payee}.plan(node); }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    if (!is_time_zone(zone)) return failed_with(Failure::unavailable);
    return from_each_shard<Item>(node, scan, [&](ShardNumber shard) {
      return node.totals.local_months_of(shard, payee ? &*payee : nullptr, zone);
    });
  }
};

struct RecentSales {
  static constexpr QueryId id = QueryNumber::recent_sales;
  using Item = SalesBucket;
  UserId payee;
  std::vector<TimeMs> starts;

  [[nodiscard]] ListPlan plan(const Readers& node) const {
    return {node.runtime.lists, "totals " + payee.text};
  }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    return from_each_shard<Item>(node, scan, [&](ShardNumber shard) {
      return node.totals.recent_sales_of(shard, payee, starts);
    });
  }
};

struct UnpaidPayees {
  static constexpr QueryId id = QueryNumber::unpaid_payees;
  using Item = PayeeBalance;
  PaymentMode mode = PaymentMode::live;
  UserId after;
  std::uint64_t limit = 0;

  [[nodiscard]] ListPlan plan(const Readers& node) const { return {node.runtime.lists, "ledger"}; }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    return from_each_shard<Item>(node, scan, [&](ShardNumber shard) {
      return node.totals.unpaid_payees(shard, mode, after.text, limit);
    });
  }
};

struct UnopenedOrders {
  static constexpr QueryId id = QueryNumber::unopened_orders;
  using Item = OrderId;
  std::uint64_t limit = 0;

  [[nodiscard]] ListPlan plan(const Readers& node) const { return {node.runtime.lists, "ledger"}; }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    std::size_t left = limit;
    return from_each_shard<Item>(node, scan, [&](ShardNumber shard) {
      auto found = node.totals.unopened_orders(shard, left);
      if (found) left -= found->size();
      return found;
    });
  }
};

struct BackupTimes {
  static constexpr QueryId id = QueryNumber::backup_times;
  using Item = TimeMs;
  std::string client = "ledger";

  [[nodiscard]] ListPlan plan(const Readers& node) const { return {node.runtime.lists, client}; }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    return from_each_shard<Item>(node, scan, [&](ShardNumber shard) {
      return read_backup_time(node.runtime.journal, shard).transform([](TimeMs at) {
        return std::vector{at};
      });
    });
  }
};

struct OrdersIn {
  static constexpr QueryId id = QueryNumber::money_list;
  using Item = OrderRow;
  MoneyList list = MoneyList::debts;
  UserId payee;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Readers& node) const { return paged(node.runtime.lists, page); }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    return orders_under(node, View::money_lists, money_prefix(list, payee), page, scan);
  }
};

struct OpenSteps {
  static constexpr QueryId id = QueryNumber::open_steps;
  using Item = AggregateRow<Seller>;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Readers& node) const { return paged(node.runtime.lists, page); }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    const RowQuery query{static_cast<std::uint8_t>(View::open_steps), {}, {}};
    return read_view_page<Seller, Item>(node.runtime.journal, query, page, scan);
  }
};

struct ShowOrders {
  static constexpr QueryId id = QueryNumber::show_orders;
  using Item = OrderRow;
  ShowId show;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Readers& node) const {
    ListPlan result = paged(node.runtime.lists, page);
    result.shard = node.runtime.shards.shard_of(show.slot());
    return result;
  }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    return orders_under(node, View::orders_by_show, raw_key(show), page, scan);
  }
};

template <LedgerScope Scope>
struct Lines {
  static constexpr QueryId id =
      Scope == LedgerScope::venue ? QueryNumber::venue_lines : QueryNumber::ledger_lines;
  using Item = LedgerPart;
  std::uint64_t shard = 0;
  Offset from = 0;

  [[nodiscard]] ShardNumber number(const Readers& node) const {
    return static_cast<ShardNumber>(shard % node.runtime.journal.shard_count());
  }
  [[nodiscard]] ListPlan plan(const Readers& node) const {
    return {node.runtime.lists, "ledger export", 1, keys_ascending, number(node)};
  }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    if (!scan.covers(number(node))) return failed_with(Failure::unavailable);
    auto part = read_ledger(node.runtime.journal, number(node), from, Scope);
    if (!part) return std::unexpected{part.error()};
    scan.add_entry({});
    return Page<Item>{{*std::move(part)}, {}};
  }
};

std::vector<MonthTotals> merged(const std::vector<MonthTotals>& rows) {
  std::map<std::pair<std::int64_t, PaymentMode>, MonthTotals> months;
  const auto add = [](std::vector<Posting>& sum, const std::vector<Posting>& more) {
    Balances balances{sum};
    balances.add(more);
    sum = balances.postings();
  };
  for (const MonthTotals& row : rows) {
    MonthTotals& month =
        months.try_emplace({row.month, row.mode}, MonthTotals{row.month, row.mode}).first->second;
    month.count += row.count;
    add(month.sales, row.sales);
    add(month.other, row.other);
  }
  std::vector<MonthTotals> found;
  found.reserve(months.size());
  for (auto& [key, month] : months) found.push_back(std::move(month));
  return found;
}

}  // namespace
}  // namespace ledger_query

LedgerService::LedgerService(RemoteQueries& queries, RunningTotals& totals, PaymentGateway& gateway)
    : queries_(queries),
      gateway_(gateway),
      readers_(new Readers{queries.runtime(), totals}),
      started_at_(queries.runtime().clock.now_ms()) {
  using namespace ledger_query;
  define_lists<Months, RecentSales, UnpaidPayees, UnopenedOrders, BackupTimes, OrdersIn, OpenSteps,
               ShowOrders, LocalMonths, Lines<LedgerScope::ledger>, Lines<LedgerScope::venue>>(
      queries, *readers_);
}

Task<std::vector<MonthTotals>> LedgerService::months_of(std::optional<UserId> payee) const {
  const ledger_query::Months query{std::move(payee)};
  const auto page = co_await read_list(queries_, *readers_, query);
  co_return ledger_query::merged(page.rows);
}

Task<std::vector<MonthTotals>> LedgerService::local_months_of(std::optional<UserId> payee,
                                                              std::string zone) const {
  const ledger_query::LocalMonths query{std::move(payee), std::move(zone)};
  const auto page = co_await read_list(queries_, *readers_, query);
  co_return ledger_query::merged(page.rows);
}

Task<std::vector<SalesBucket>> LedgerService::recent_sales_of(UserId payee,
                                                              std::vector<TimeMs> starts) const {
  const ledger_query::RecentSales query{std::move(payee), starts};
  const auto page = co_await read_list(queries_, *readers_, query);
  std::vector<SalesBucket> sums;
  sums.reserve(starts.size());
  for (const TimeMs start : starts) sums.push_back({start, 0, {}});
  for (std::size_t i = 0; i < page.rows.size(); ++i) {  // each shard gives all buckets, or none
    SalesBucket& sum = sums[i % sums.size()];
    sum.tickets += page.rows[i].tickets;
    sum.takings.minor = std::min(sum.takings.minor + page.rows[i].takings.minor,
                                 std::numeric_limits<std::int64_t>::max() / 2);
  }
  co_return sums;
}

// Sales and transfers are posted in different shards, so only the sum shows who is settled.
Task<std::vector<PayeeBalance>> LedgerService::unpaid_payees() const {
  constexpr std::size_t page_payees = 200;
  std::vector<PayeeBalance> found;
  ledger_query::UnpaidPayees query{books_of(gateway_.mode()), {}, page_payees};
  for (;;) {
    const auto page = co_await read_list(queries_, *readers_, query);
    if (page.rows.empty()) co_return found;
    std::map<UserId, Balances> sums;
    for (const PayeeBalance& row : page.rows) {
      sums[row.payee].add(LedgerAccount::payable, row.payable.minor);
      sums[row.payee].add(LedgerAccount::receivable, row.receivable.minor);
    }
    while (sums.size() > page_payees)
      sums.erase(std::prev(sums.end()));  // a shard may have left them out
    for (const auto& [payee, sum] : sums)
      if (sum != Balances{})
        found.push_back({payee, {sum[LedgerAccount::payable]}, {sum[LedgerAccount::receivable]}});
    query.after = sums.rbegin()->first;
  }
}

Task<std::vector<OrderId>> LedgerService::unopened_orders(std::size_t limit) const {
  return rows_only(read_list(queries_, *readers_, ledger_query::UnopenedOrders{limit}));
}

Task<Page<AggregateRow<Seller>>> LedgerService::open_steps(PageRequest page) const {
  return read_list(queries_, *readers_, ledger_query::OpenSteps{std::move(page)});
}

Task<Page<OrderRow>> LedgerService::orders_in(MoneyList list, UserId payee,
                                              PageRequest page) const {
  return read_list(queries_, *readers_,
                   ledger_query::OrdersIn{list, std::move(payee), std::move(page)});
}

Task<Page<OrderRow>> LedgerService::paid_orders_of(ShowId show, PageRequest page) const {
  return read_list(queries_, *readers_, ledger_query::ShowOrders{show, std::move(page)});
}

Task<LedgerPart> LedgerService::read(ShardNumber shard, Offset from, LedgerScope scope) const {
  using ledger_query::Lines;
  auto reading = scope == LedgerScope::venue
                     ? read_list(queries_, *readers_, Lines<LedgerScope::venue>{shard, from})
                     : read_list(queries_, *readers_, Lines<LedgerScope::ledger>{shard, from});
  auto page = co_await std::move(reading);
  if (page.rows.empty()) co_return failed_with(Failure::unavailable);
  co_return std::move(page.rows.front());
}

Task<Seen<Seller>> LedgerService::get_payee(UserId payee, TimeMs deadline) const {
  return usher::get<Seller>(queries_.door(), {std::move(payee.text)}, deadline);
}

Task<Seen<Seller>> LedgerService::ask_payee(UserId payee, Seller::Command command,
                                            AskOptions options) const {
  return usher::ask<Seller>(queries_.door(), {std::move(payee.text)}, std::move(command), options);
}

// A restore marks a treasury that exists. An older backup has none, and only its epochs tell.
Task<Seen<Treasury>> LedgerService::treasury(TimeMs deadline) const {
  const auto open = [this, deadline](std::optional<TimeMs> backup_end) {
    return ask_treasury(Treasury::Open{started_at_, backup_end}, {deadline, std::nullopt});
  };
  auto known = co_await attempt(usher::get<Treasury>(queries_.door(), the_treasury, deadline));
  if (known && known->state->restored_at == Treasury::undated)
    co_return co_await open(std::nullopt);
  if (known || !is(known.error(), Rejection::not_found)) co_return known;
  const Runtime& runtime = queries_.runtime();
  Epoch newest = runtime.replicator->newest_epoch();  // a follower has no open shard
  for (ShardNumber shard = 0; shard < shard_count(); ++shard)
    newest = std::max(newest, runtime.epochs[shard].load());
  if (newest == 0) co_return failed_with(Failure::unavailable);  // it has no replica yet
  if (newest < epochs_after_loss) co_return co_await open(std::nullopt);
  const ledger_query::BackupTimes query;
  const auto backup_times = co_await read_list(queries_, *readers_, query);
  co_return co_await open(std::ranges::max(backup_times.rows));
}

Task<Seen<Treasury>> LedgerService::ask_treasury(Treasury::Command command,
                                                 AskOptions options) const {
  return usher::ask<Treasury>(queries_.door(), the_treasury, std::move(command), options);
}

Task<> LedgerService::note_venue(bool is_venue, AskOptions options) const {
  if (is_venue) co_await treasury(options.deadline);
  const Treasury::Command set = Treasury::SetVenue{is_venue};
  const auto noted = co_await attempt(ask_treasury(set, options));
  if (!noted && !is(noted.error(), Rejection::not_found)) co_return std::unexpected{noted.error()};
  co_return {};
}

ShardNumber LedgerService::shard_count() const { return queries_.runtime().journal.shard_count(); }

}  // namespace usher
