// For the operator: payments that nobody else can settle. /api/admin/payments/*
#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/market/domain/sales/position.hpp"
#include "actors/market/sales/order_service.hpp"
#include "http/core/auth.hpp"
#include "http/core/context.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"
#include "http/core/inputs.hpp"
#include "http/core/json_views.hpp"
#include "http/core/paging.hpp"
#include "http/core/problem.hpp"
#include "http/front/ascii.hpp"
#include "http/front/text.hpp"
#include "http/sales/sale_view.hpp"

namespace usher::http {
namespace {

constexpr std::size_t charge_bytes_max = 255;
constexpr std::size_t note_bytes_max = 1'000;

std::string_view word_for(Order::PaymentStatus status) {
  switch (status) {
    case Order::PaymentStatus::started:
      return "started";
    case Order::PaymentStatus::declined:
      return "declined";
    case Order::PaymentStatus::captured:
      return "captured";
    case Order::PaymentStatus::refund_due:
    case Order::PaymentStatus::unapplied:
      return "refund_due";
    case Order::PaymentStatus::refunded:
      return "refunded";
    case Order::PaymentStatus::refund_refused:
      return "refund_refused";
    case Order::PaymentStatus::written_off:
      break;
  }
  return "written_off";
}

void write_payment(JsonWriter& json, const Context& context, const OrderId& id,
                   const Order::State& order, const Order::Payment& payment) {
  // Of what was given back there is nothing left to look for.
  const bool shows_charge =
      payment.has_charge() && payment.status != Order::PaymentStatus::refunded;
  json.begin_object();
  json.field("orderId", id.hex());
  json.field("paymentId", payment.id.hex());
  json.field("paymentStatus", word_for(payment.status));
  json.field("orderStatus", usher::http::name_of(order.status));
  json.field("since", iso_time(payment.at));
  json.field("ageMs", context.market.now() - payment.at);
  json.key("amount").raw(to_decimal(order.total(), context.options.currency()));
  if (const Money owed = unsent_debt(order, payment); owed != Money{})
    write_money(json, "owed", owed, context.options.currency());
  json.field("currency", context.options.currency().code);
  json.field("userId", order.buyer.text);
  json.field("ticketId", order.ticket.id.hex());
  if (shows_charge) json.field("charge", payment.detail);
  if (payment.status == Order::PaymentStatus::captured)
    write_sale_status(json, order, context.options.marks_test_orders());
  json.end_object();
}

// GET /api/admin/payments/unsettled?limit&after  ->  200 | 400 | 401 | 503
// The oldest first. A row of the page may show no payment (settled meanwhile) or several.
Reply list_unsettled(Context& context, const Request& request, const Paging& paging) {
  const auto page = co_await page_from(context.market.orders.unsettled(paging.wanted));
  std::vector<std::pair<const UnsettledRow*, const Order::Payment*>> doubtful;
  for (const auto& row : page.rows)
    for (const auto& payment : row.state.payments)
      if (row.state.is_unsettled(payment, row.kind)) doubtful.emplace_back(&row, &payment);
  auto response = private_json(200, json_of([&](JsonWriter& json) {
                                 json.array(doubtful, [&](JsonWriter& one, const auto& each) {
                                   write_payment(one, context, each.first->order, each.first->state,
                                                 *each.second);
                                 });
                               }));
  paging.link(response, request, page.next);
  co_return response;
}

struct Settlement : Order::SettleByOperator {
  OrderId order = {};
};

// It is pasted from the gateway's page, maybe with the blanks around it.
void read_charge(const FormField& field, Settlement& settlement) {
  const std::string& charge = settlement.charge = without_blanks(field.as_text().value_or(""));
  if (!std::ranges::all_of(charge, is_visible)) field.report(phrase("Charge must be one word"));
  if (field.sibling("verdict").text() == "captured" && charge.empty())
    field.report(phrase("The gateway's charge id must be provided"));
  if (charge.size() > charge_bytes_max) field.report(phrase("Charge is too long"));
}

void read_note(const FormField& field, Settlement& settlement) {
  settlement.note = field.as_text().value_or("");
  if (settlement.note.empty()) field.report(phrase("A note must say how you know"));
  if (settlement.note.size() > note_bytes_max) field.report(phrase("Note is too long"));
}

const Form<Settlement> settlement_form{
    code::invalid_settlement,
    {{"orderId",
      {},
      as::CourseId<OrderId>{phrase("OrderId must be provided"), code::invalid_settlement},
      &Settlement::order},
     {"verdict",
      {},
      as::Choice<Order::Verdict>{{{"captured", Order::Verdict::captured},
                                  {"not_charged", Order::Verdict::not_charged},
                                  {"refunded", Order::Verdict::refunded}},
                                 phrase("Verdict must be captured, not_charged or refunded")},
      &Settlement::verdict},
     {"charge", {}, as::described(FieldShape::Type::text, {}, charge_bytes_max), read_charge},
     {"note", {}, as::described(FieldShape::Type::text, {}, note_bytes_max), read_note},
     {"despiteDispute", phrase("The field {0}", "despiteDispute"), as::Flag{},
      [](Settlement& settlement, bool is_set) {
        if (is_set) settlement.despite_dispute = true;
      }}}};

Response payment_response(const Context& context, const OrderId& id, const Order::State& order,
                          const PaymentId& wanted) {
  const Order::Payment* payment = order.find_payment(wanted);
  if (!payment) return not_found();
  return json_response(
      200, json_of([&](JsonWriter& json) { write_payment(json, context, id, order, *payment); }));
}

// POST /api/admin/payments/:id/settle {orderId, verdict, charge?, note, despiteDispute?}
//   ->  200 | 400 | 401 | 404
// What the operator has found out becomes an event of the order.
Reply post_settlement(Context& context, const Request&, const Body& body,
                      const PaymentId& payment) {
  auto settlement = co_await settlement_form.read(body);
  settlement.payment = payment;
  Order::Command command = static_cast<const Order::SettleByOperator&>(settlement);
  const auto order = co_await attempt(
      context.market.orders.ask(settlement.order, std::move(command), context.ask_options()));
  if (!order && is(order.error(), Rejection::payment_disputed))
    co_return error_response(
        400, code::payment_disputed,
        phrase("The buyer's bank may return this money too, so wait until the dispute is decided. "
               "If you have paid already, set despiteDispute"));
  if (!order) co_return problem(order.error());
  co_return payment_response(context, settlement.order, *order->state, payment);
}

Reply replay_settlement(Context& context, const Request&, const Body& body,
                        const PaymentId& payment) {
  const auto settlement = co_await settlement_form.read(body);
  const auto order = co_await context.market.orders.get(settlement.order, context.deadline());
  co_return payment_response(context, settlement.order, *order.state, payment);
}

}  // namespace

void add_settlement_routes(Routes& routes) {
  routes
      .on("GET", "/api/admin/payments/unsettled",
          {list_unsettled, operator_only, Paged{.cursor_scope = "unsettled"}})
      .on("POST", "/api/admin/payments/:id/settle", takes(settlement_form),
          {post_settlement, operator_only, json_body, path_id<PaymentId>},
          replayed_by({replay_settlement, json_body, path_id<PaymentId>}));
}

}  // namespace usher::http
