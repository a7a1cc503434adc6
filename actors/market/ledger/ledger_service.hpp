// Reads the ledger, and reaches the aggregates that keep it beside the orders. Callbacks behave as
// in market.hpp. Below cluster version 13 every call is refused as awaiting the upgrade.
#pragma once

#include <optional>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/money_rows.hpp"
#include "actors/market/domain/sales/seller.hpp"
#include "actors/market/domain/sales/treasury.hpp"
#include "actors/market/ledger/totals/ledger_lines.hpp"
#include "actors/market/ledger/totals/month_totals.hpp"

namespace usher {

class PaymentGateway;
class RemoteQueries;
class RunningTotals;

class LedgerService {
 public:
  // Defines the queries. The arguments must outlive this object.
  LedgerService(RemoteQueries& queries, RunningTotals& totals, PaymentGateway& gateway);

  // Of the whole shop without a payee. One row for each month and mode, oldest first.
  void months_of(std::optional<UserId> payee, Callback<std::vector<MonthTotals>> done) const;
  // The payees who have a payable or a receivable balance, in the order of their ids.
  void unpaid_payees(Callback<std::vector<PayeeBalance>> done) const;
  // The payees with a payout step that is not finished.
  void open_steps(PageRequest page, Callback<Page<AggregateRow<Seller>>> done) const;
  // Some of the orders whose books are not opened yet.
  void unopened_orders(std::size_t limit, Callback<std::vector<OrderId>> done) const;
  // `payee` is for MoneyList::of_payee and MoneyList::at_counter.
  void orders_in(MoneyList list, UserId payee, PageRequest page,
                 Callback<Page<OrderRow>> done) const;
  void paid_orders_of(ShowId show, PageRequest page, Callback<Page<OrderRow>> done) const;
  void read(ShardNumber shard, Offset from, Callback<LedgerPart> done) const;

  void get_payee(UserId payee, TimeMs deadline, Callback<Seen<Seller>> done) const;
  void ask_payee(UserId payee, Seller::Command command, AskOptions options,
                 Callback<Seen<Seller>> done) const;
  // Creates the treasury if there is none.
  void treasury(TimeMs deadline, Callback<Seen<Treasury>> done) const;
  void ask_treasury(Treasury::Command command, AskOptions options,
                    Callback<Seen<Treasury>> done) const;

  [[nodiscard]] ShardNumber shard_count() const;
  [[nodiscard]] PaymentGateway& gateway() const { return gateway_; }

  struct Readers;  // what the queries read

 private:
  void read_unpaid_payees(UserId after, std::vector<PayeeBalance> found,
                          Callback<std::vector<PayeeBalance>> done) const;

  RemoteQueries& queries_;
  PaymentGateway& gateway_;
  std::shared_ptr<const Readers> readers_;
  const TimeMs started_at_;
};

}  // namespace usher
