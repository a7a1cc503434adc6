// What an order keeps beside a payment to account for it. A payment of an earlier release has no
// books until they are opened, and only a payment with books has postings.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/money.hpp"
#include "actors/market/domain/sales/basket.hpp"
#include "actors/runtime/model/added_field.hpp"

namespace usher {

// What the proceeds of a ticket's resale have made good of a chargeback of this sale.
struct Cover {
  TicketId ticket;
  Money amount;
  bool operator==(const Cover&) const = default;
};

// The shop holds the proceeds, and pays them out by a transfer of its own.
struct PayoutHold {
  DurationMs delay_ms = 0;  // after the show, or else after the payment
  TimeMs show_ends_at = 0;  // as last heard; the allocator checks it before the release
  bool is_released = false;
  bool operator==(const PayoutHold&) const = default;
};

// What the sales before and after this one mean for a resale.
struct ResaleStanding {
  Money withheld = {};     // from the proceeds, to cover the earlier sale
  bool is_frozen = false;  // an earlier sale of the ticket is disputed
  bool is_undone = false;  // the reseller has the ticket again, or a claim to its price
  bool operator==(const ResaleStanding&) const = default;
};

// A ticket that came back without its holder doing anything: a resale was undone, or a chargeback
// reversed. It is kept until the holder is known to have an open account.
struct Handback {
  TicketId ticket;
  UserId holder;
  TimeMs at = 0;
  bool is_stranded = false;  // the account is closed, so the holder has a claim instead
  bool operator==(const Handback&) const = default;
};

// The seller took the money at the box office or by transfer. No gateway knows of it, or of its
// refunds.
struct CounterSale {
  Tender tender = Tender::cash;
  UserId member;                          // empty for an API key
  AddedField<std::string> language = {};  // of the buyer's mail
  bool operator==(const CounterSale&) const = default;
};

struct Books {
  UserId payee = {};  // may be empty for a standalone ticket in a shop without payouts
  std::optional<PayoutHold> hold = {};
  Money credited = {};  // to the payee's payable balance, less what was taken back from it
  std::vector<Cover> covers = {};
  std::optional<ResaleStanding> resale = {};
  // Since when its tickets and their other sales have to follow a change.
  std::optional<TimeMs> clear_at = {};
  bool is_advanced = false;   // the operator lets the shop pay the buyer before the payee does
  bool needs_review = false;  // it had gone wrong when the books were opened, so no money moves
  std::uint64_t refused_reversals = 0;
  std::optional<TimeMs> reverse_again_at = {};
  // So much of the refunds that were paid in another way is noted at the gateway, where a restore
  // cannot lose it.
  AddedField<Money> noted_other_refunds = {};
  AddedField<std::vector<Handback>> handbacks = {};  // never an empty list
  AddedField<CounterSale> counter = {};
  // Tickets whose resale was refunded or charged back by the rules of release 0.3.0. They did not
  // come back, so the buyer is owed their price. Never an empty list.
  AddedField<std::vector<TicketId>> forfeited = {};
  AddedField<Money> unapplied = {};  // the amount of a payment with that status
  AddedField<BasketPayment> basket = {};
  // These three are never empty lists.
  AddedField<std::vector<Contribution>> contributions = {};
  AddedField<std::vector<ReturnTotal>> claims = {};     // what a basket's orders have refunded
  AddedField<std::vector<ReturnTotal>> confirmed = {};  // what its sources have recorded
  bool operator==(const Books&) const = default;
};

}  // namespace usher
