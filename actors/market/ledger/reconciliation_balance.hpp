// The movements of the shop's balance at the gateway, by the charge or transfer that caused them.
// Pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "actors/market/domain/ledger/treasury.hpp"
#include "actors/market/payments/gateway_admin.hpp"

namespace usher {

// What moved for one charge or transfer, before the gateway's fees.
struct MovedMoney {
  Balances sums;
  std::int64_t pending_refunds = 0;  // negative; not in `sums`
  std::set<LedgerAccount> inexact;   // another currency was involved, so their sums say nothing
  std::string charge_currency;       // in which the charge was credited
  bool is_empty = true;
};

class BalanceHistory {
 public:
  [[nodiscard]] static TimeMs day_of(TimeMs time);  // its start in UTC

  void add(BalanceChange change);

  // With its refunds, its disputes, and the gateway's own transfer and fee.
  [[nodiscard]] MovedMoney of_charge(const std::string& charge) const;
  [[nodiscard]] MovedMoney of_transfer(const std::string& transfer) const;

  // Marks a charge or a transfer as this shop's. Others may share the gateway's account.
  void claim(const std::string& id);
  // Every change that is no posting of a sale or a transfer: the fees of what was claimed, the fees
  // and payouts of the account itself, foreign money, and each unknown category. An amount in
  // another currency is converted at its own rate, or else at that of the last conversion before
  // it.
  [[nodiscard]] std::vector<Treasury::DayCosts> costs_by_day(PaymentMode mode,
                                                             const std::string& zone) const;

 private:
  void add_source(const std::string& source, MovedMoney& moved) const;

  std::map<std::string, BalanceChange> changes_;
  std::map<std::string, std::vector<std::string>> by_source_;
  std::map<std::string, std::set<std::string>> sources_by_charge_;
  std::set<std::string> claimed_sources_;
};

// The records that make `posted` agree with `found`. Money that has moved to another record of its
// UTC day, as after a change of the zone, is taken off the old one.
[[nodiscard]] std::vector<Treasury::DayCosts> costs_to_record(
    const std::vector<Treasury::DayCosts>& posted, const std::vector<Treasury::DayCosts>& found);

}  // namespace usher
