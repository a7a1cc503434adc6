// Reads the ledger, and reaches the aggregates that keep it beside the orders. Tasks behave as
// in market.hpp.
#pragma once

#include <optional>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/money_rows.hpp"
#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/domain/ledger/treasury.hpp"
#include "actors/market/ledger/totals/ledger_lines.hpp"
#include "actors/market/ledger/totals/month_totals.hpp"
#include "actors/market/ledger/totals/show_sales.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class PaymentGateway;
class RemoteQueries;
class RunningTotals;

class LedgerService {
 public:
  // Defines the queries. The arguments must outlive this object.
  LedgerService(RemoteQueries& queries, RunningTotals& totals, PaymentGateway& gateway);

  // Of the whole shop without a payee. One row for each month and mode, oldest first.
  Task<std::vector<MonthTotals>> months_of(std::optional<UserId> payee) const;
  // The same in a time zone, with the entries of a venue's books.
  Task<std::vector<MonthTotals>> local_months_of(std::optional<UserId> payee,
                                                 std::string zone) const;
  // One bucket for each start, as ShardTotals::recent_sales_of().
  Task<std::vector<SalesBucket>> recent_sales_of(UserId payee, std::vector<TimeMs> starts) const;
  // The payees who have a payable or a receivable balance, in the order of their ids.
  Task<std::vector<PayeeBalance>> unpaid_payees() const;
  // The payees with a payout step that is not finished.
  Task<Page<AggregateRow<Seller>>> open_steps(PageRequest page) const;
  // Some of the orders whose books are not opened yet.
  Task<std::vector<OrderId>> unopened_orders(std::size_t limit) const;
  // `payee` is for the lists that are a payee's.
  Task<Page<OrderRow>> orders_in(MoneyList list, UserId payee, PageRequest page) const;
  Task<Page<OrderRow>> paid_orders_of(ShowId show, PageRequest page) const;
  Task<LedgerPart> read(ShardNumber shard, Offset from,
                        LedgerScope scope = LedgerScope::ledger) const;

  Task<Seen<Seller>> get_payee(UserId payee, TimeMs deadline) const;
  Task<Seen<Seller>> ask_payee(UserId payee, Seller::Command command, AskOptions options) const;
  // Creates the treasury if there is none.
  Task<Seen<Treasury>> treasury(TimeMs deadline) const;
  Task<Seen<Treasury>> ask_treasury(Treasury::Command command, AskOptions options) const;

  // Records whether the shop is a venue. Only a venue gets a treasury for that.
  Task<> note_venue(bool is_venue, AskOptions options) const;

  [[nodiscard]] ShardNumber shard_count() const;
  [[nodiscard]] PaymentGateway& gateway() const { return gateway_; }

  struct Readers;  // what the queries read

 private:
  RemoteQueries& queries_;
  PaymentGateway& gateway_;
  std::shared_ptr<const Readers> readers_;
  const TimeMs started_at_;
};

}  // namespace usher
