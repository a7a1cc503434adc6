// What an order has besides its tickets, as JSON: extras, answers, and how to pay it later.
#include <map>

#include "actors/market/domain/sales/position.hpp"
#include "http/front/json.hpp"
#include "http/sales/sale_view.hpp"

namespace usher::http {
namespace additions_view {
namespace {

template <class IsWanted>
void write_some_answers(JsonWriter& json, const Order::State& order, IsWanted is_wanted) {
  if (!order.answers) return;
  json.key("answers").begin_array();
  for (const GivenAnswer& answer : order.answers->given) {
    const Question& question = *order.answers->find_question(answer.question);
    if (!is_wanted(question, answer)) continue;
    json.begin_object().field("questionId", question.id).field("question", question.text);
    json.field("kind", name_of(question.kind)).field("answer", answer.value);
    if (answer.ticket)
      json.field("ticketId", order.show.value().seats.at(*answer.ticket).ticket.hex());
    json.end_object();
  }
  json.end_array();
}

}  // namespace
}  // namespace additions_view

void write_bank_account(JsonWriter& json, const BankAccount& bank) {
  json.begin_object().field("holder", bank.holder).field("iban", bank.iban);
  json.field("bic", bank.bic).end_object();
}

void write_pay_later(JsonWriter& json, const OrderId& id, const Order::State& order,
                     const Currency& currency) {
  const PayLater* terms = order.pay_later();
  if (!terms) return;
  json.key("payLater").begin_object().field("payBy", iso_time(order.deadline));
  json.field("byStaff", terms->by_staff).field("reference", payment_reference(id));
  write_money(json, "due", order.has_ended() ? Money{} : amount_due(order), currency);
  if (terms->bank) write_bank_account(json.key("bank"), *terms->bank);
  json.key("receipts").begin_array();
  for (const Order::Payment& payment : order.payments) {
    if (payment.status != Order::PaymentStatus::unapplied || !payment.refunds.empty()) continue;
    json.begin_object().field("payment", name_of(payment.counter()->tender));
    write_money(json, "amount", unsent_debt(order, payment), currency);
    json.field("at", iso_time(payment.at)).end_object();
  }
  json.end_array().end_object();
}

void write_answers(JsonWriter& json, const Order::State& order) {
  additions_view::write_some_answers(json, order,
                                     [](const Question&, const GivenAnswer&) { return true; });
}

void write_door_notes(JsonWriter& json, const Order::State& order,
                      std::optional<std::size_t> position) {
  additions_view::write_some_answers(
      json, order, [&](const Question& question, const GivenAnswer& answer) {
        return question.kind != Question::Kind::consent &&
               (!position || !answer.ticket || answer.ticket == position);
      });
  std::map<std::string, std::uint64_t> extras;
  for (const OrderedSeat& line : order.show.value().extras())
    if (!line.extra.value().is_donation && !order.find_return(line.ticket)) ++extras[line.category];
  if (extras.empty()) return;
  json.key("extras").begin_array();
  for (const auto& [name, quantity] : extras)
    json.begin_object().field("name", name).field("quantity", quantity).end_object();
  json.end_array();
}

}  // namespace usher::http
