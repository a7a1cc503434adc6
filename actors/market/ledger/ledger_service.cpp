#include "actors/market/ledger/ledger_service.hpp"

#include <map>

#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/ledger/backup_time.hpp"
#include "actors/market/ledger/totals/running_totals.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/replication/replicator.hpp"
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
    if (!rows) return tl::unexpected{rows.error()};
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
      return read_backup_time(node.runtime.journal, shard).map([](TimeMs at) {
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

struct Lines {
  static constexpr QueryId id = QueryNumber::ledger_lines;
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
    auto part = read_ledger(node.runtime.journal, number(node), from);
    if (!part) return tl::unexpected{part.error()};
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

// `finish` turns the query's page into the answer.
template <class Query, class T, class Finish>
void run(RemoteQueries& queries, const Readers& node, Query query, Callback<T> done,
         Finish finish) {
  if (!all_nodes_read_release_0_4()) return done(awaits_upgrade());
  using Rows = Page<typename Query::Item>;
  run_list(queries, node, std::move(query),
           Callback<Rows>{[done = std::move(done), finish](Answered<Rows> page) {
             if (!page) return done(tl::unexpected{std::move(page.error())});
             done(finish(*std::move(page)));
           }});
}

}  // namespace
}  // namespace ledger_query

LedgerService::LedgerService(RemoteQueries& queries, RunningTotals& totals, PaymentGateway& gateway)
    : queries_(queries),
      gateway_(gateway),
      readers_(new Readers{queries.runtime(), totals}),
      started_at_(queries.runtime().clock.now_ms()) {
  using namespace ledger_query;
  define_lists<Months, UnpaidPayees, UnopenedOrders, BackupTimes, OrdersIn, OpenSteps, ShowOrders,
               Lines>(queries, *readers_);
}

void LedgerService::months_of(std::optional<UserId> payee,
                              Callback<std::vector<MonthTotals>> done) const {
  ledger_query::run(queries_, *readers_, ledger_query::Months{std::move(payee)}, std::move(done),
                    [](const Page<MonthTotals>& page) { return ledger_query::merged(page.rows); });
}

// Sales and transfers are posted in different shards, so only the sum shows who is settled.
void LedgerService::unpaid_payees(Callback<std::vector<PayeeBalance>> done) const {
  read_unpaid_payees({}, {}, std::move(done));
}

void LedgerService::read_unpaid_payees(UserId after, std::vector<PayeeBalance> found,
                                       Callback<std::vector<PayeeBalance>> done) const {
  constexpr std::size_t page_payees = 200;
  Callback<Page<PayeeBalance>> add_up = [this, found = std::move(found),
                                         done](const Answered<Page<PayeeBalance>>& page) mutable {
    if (!page) return done(tl::unexpected{page.error()});
    if (page->rows.empty()) return done(std::move(found));
    std::map<UserId, Balances> sums;
    for (const PayeeBalance& row : page->rows) {
      sums[row.payee].add(LedgerAccount::payable, row.payable.minor);
      sums[row.payee].add(LedgerAccount::receivable, row.receivable.minor);
    }
    while (sums.size() > page_payees)
      sums.erase(std::prev(sums.end()));  // a shard may have left them out
    for (const auto& [payee, sum] : sums)
      if (sum != Balances{})
        found.push_back({payee, {sum[LedgerAccount::payable]}, {sum[LedgerAccount::receivable]}});
    read_unpaid_payees(sums.rbegin()->first, std::move(found), done);
  };
  ledger_query::run(
      queries_, *readers_,
      ledger_query::UnpaidPayees{books_of(gateway_.mode()), std::move(after), page_payees},
      std::move(add_up), std::identity{});
}

void LedgerService::unopened_orders(std::size_t limit, Callback<std::vector<OrderId>> done) const {
  ledger_query::run(queries_, *readers_, ledger_query::UnopenedOrders{limit}, std::move(done),
                    [](Page<OrderId> page) { return std::move(page.rows); });
}

void LedgerService::open_steps(PageRequest page, Callback<Page<AggregateRow<Seller>>> done) const {
  ledger_query::run(queries_, *readers_, ledger_query::OpenSteps{std::move(page)}, std::move(done),
                    std::identity{});
}

void LedgerService::orders_in(MoneyList list, UserId payee, PageRequest page,
                              Callback<Page<OrderRow>> done) const {
  ledger_query::run(queries_, *readers_,
                    ledger_query::OrdersIn{list, std::move(payee), std::move(page)},
                    std::move(done), std::identity{});
}

void LedgerService::paid_orders_of(ShowId show, PageRequest page,
                                   Callback<Page<OrderRow>> done) const {
  ledger_query::run(queries_, *readers_, ledger_query::ShowOrders{show, std::move(page)},
                    std::move(done), std::identity{});
}

void LedgerService::read(ShardNumber shard, Offset from, Callback<LedgerPart> done) const {
  ledger_query::run(queries_, *readers_, ledger_query::Lines{shard, from}, std::move(done),
                    [](Page<LedgerPart> page) -> Answered<LedgerPart> {
                      if (page.rows.empty()) return failed_with(Failure::unavailable);
                      return std::move(page.rows.front());
                    });
}

void LedgerService::get_payee(UserId payee, TimeMs deadline, Callback<Seen<Seller>> done) const {
  if (!all_nodes_read_release_0_4()) return done(awaits_upgrade());
  queries_.door().get<Seller>({std::move(payee.text)}, deadline, std::move(done));
}

void LedgerService::ask_payee(UserId payee, Seller::Command command, AskOptions options,
                              Callback<Seen<Seller>> done) const {
  if (!all_nodes_read(command)) return done(awaits_upgrade());
  queries_.door().ask<Seller>({std::move(payee.text)}, std::move(command), options,
                              std::move(done));
}

// A restore marks a treasury that exists. An older backup has none, and only its epochs tell.
void LedgerService::treasury(TimeMs deadline, Callback<Seen<Treasury>> done) const {
  if (!all_nodes_read_release_0_4()) return done(awaits_upgrade());
  const auto open = [this, deadline, done](std::optional<TimeMs> backup_end) {
    ask_treasury(Treasury::Open{started_at_, backup_end}, {deadline, std::nullopt}, done);
  };
  const auto then = [this, open, done](const Answered<Seen<Treasury>>& known) {
    if (known && known->state->restored_at == Treasury::undated) return open(std::nullopt);
    if (known || !is(known.error(), Rejection::not_found)) return done(known);
    const Runtime& runtime = queries_.runtime();
    Epoch newest = runtime.replicator->newest_epoch();  // a follower has no open shard
    for (ShardNumber shard = 0; shard < shard_count(); ++shard)
      newest = std::max(newest, runtime.epochs[shard].load());
    if (newest == 0) return done(failed_with(Failure::unavailable));  // it has no replica yet
    if (newest < epochs_after_loss) return open(std::nullopt);
    Callback<TimeMs> mark = [open, done](const Answered<TimeMs>& backup_end) {
      if (!backup_end) return done(tl::unexpected{backup_end.error()});
      open(*backup_end);
    };
    ledger_query::run(queries_, *readers_, ledger_query::BackupTimes{}, std::move(mark),
                      [](const Page<TimeMs>& shards) { return std::ranges::max(shards.rows); });
  };
  queries_.door().get<Treasury>(the_treasury, deadline, then);
}

void LedgerService::ask_treasury(Treasury::Command command, AskOptions options,
                                 Callback<Seen<Treasury>> done) const {
  if (!all_nodes_read(command)) return done(awaits_upgrade());
  queries_.door().ask<Treasury>(the_treasury, std::move(command), options, std::move(done));
}

ShardNumber LedgerService::shard_count() const { return queries_.runtime().journal.shard_count(); }

}  // namespace usher
