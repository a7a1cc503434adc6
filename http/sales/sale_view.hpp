// The money of an order as JSON: its payment, refunds and disputes, and a seller's totals.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/ledger/totals/month_totals.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

// One person can be buyer and seller.
struct SaleViewer {
  bool is_buyer = false;       // sees the client secret and why a card was declined
  bool is_seller = false;      // or the operator: sees the fee and the net amount
  bool is_operator = false;    // also sees why a card was declined
  bool has_sold_card = false;  // may sell at the counter, which has sold this gift card
  std::vector<std::string> season_tokens = {};  // a guest's, for each night; may be empty texts
};

// The sandbox accepts prices up to 2^53, so a plain sum could overflow.
void add_bounded(Money& sum, Money more);
void write_money(JsonWriter& json, std::string_view name, Money amount, const Currency& currency);

[[nodiscard]] std::string_view status_name(Refund::Status status);
[[nodiscard]] std::string_view status_name(Dispute::Status status);

void write_sale(JsonWriter& json, const OrderId& id, const Order::State& order,
                const SaleViewer& viewer, const Currency& currency, const Occasions& shows = {});
void write_refund(JsonWriter& json, const Order::State& order, const Refund& refund,
                  const Currency& currency);
void write_refunds(JsonWriter& json, const Order::State& order, const Currency& currency);

// The fields that answers and events have in common.
void write_refund_facts(JsonWriter& json, const Refund& refund, bool is_for_show,
                        const Currency& currency);
void write_dispute_facts(JsonWriter& json, const Dispute& dispute, const Currency& currency);

// The fields that an order gains after its sale: refundStatus, disputeStatus, ticketStatus, and
// `test` if `marks_test` is set. Each is left out until it applies.
void write_sale_status(JsonWriter& json, const Order::State& order, bool marks_test);

// The fields total and tickets; for a show also extras, showId, what the total includes, offer,
// paysLater and showCancelled.
void write_ordered_tickets(JsonWriter& json, const Order::State& order, const Currency& currency);

// Test payments are added up apart from real ones.
struct SellerTotals {
  struct Sum {
    std::size_t count = 0;
    SaleAmounts amounts;
  };
  Sum live, test;

  void add(const MonthTotals& month);
};
// The fields count, sales, fees, refunds, disputes, owed and net.
void write_sum_fields(JsonWriter& json, const SellerTotals::Sum& sum, const Currency& currency);
[[nodiscard]] std::string totals_json(const SellerTotals& totals, const Currency& currency);

// What an order has besides its tickets, as JSON: extras, answers, and how to pay it later.
void write_bank_account(JsonWriter& json, const BankAccount& bank);

// Each of these writes fields, and only those that apply.
void write_pay_later(JsonWriter& json, const OrderId& id, const Order::State& order,
                     const Currency& currency);
void write_answers(JsonWriter& json, const Order::State& order);
// For the door: the answers without consents, and the extras that were not taken back. With a
// position, only the answers for that ticket and for the whole order.
void write_door_notes(JsonWriter& json, const Order::State& order,
                      std::optional<std::size_t> position);

}  // namespace usher::http
