#include "http/sales/sale_view.hpp"

#include <algorithm>
#include <limits>

#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/billing.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/order_number.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "http/baskets/basket_view.hpp"
#include "http/core/json_views.hpp"
#include "http/invoices/invoice_view.hpp"
#include "http/shows/occasion_view.hpp"

namespace usher::http {
namespace {

std::string_view refund_source(Refund::Origin origin) {
  switch (origin) {
    case Refund::Origin::seller:
      return "seller";
    case Refund::Origin::shop_operator:
    case Refund::Origin::manual:
      return "operator";
    case Refund::Origin::holder:
      return "holder";
    case Refund::Origin::dashboard:
      return "gateway";
    case Refund::Origin::automatic:
    case Refund::Origin::resale:
    case Refund::Origin::show_cancelled:
      break;
  }
  return "automatic";
}

std::string_view attempt_status(const Order::Payment& payment) {
  switch (payment.status) {
    case Order::PaymentStatus::started:
      return payment.is_challenged() ? "requires_action" : "processing";
    case Order::PaymentStatus::captured:
      return "succeeded";
    case Order::PaymentStatus::refund_due:
    case Order::PaymentStatus::unapplied:
      return "refund_due";
    case Order::PaymentStatus::refunded:
      return "refunded";
    case Order::PaymentStatus::refund_refused:
      return "refund_refused";
    case Order::PaymentStatus::declined:
    case Order::PaymentStatus::written_off:
      break;
  }
  return "declined";
}

std::string_view item_status(const Order::State& order, const TicketId& ticket) {
  if (!order.captured_payment()) return "unpaid";
  if (order.find_resale(ticket)) return "resold";
  const TicketReturn* returned = order.find_return(ticket);
  if (!returned) return order.is_called_off ? "void" : "valid";
  return returned->relisted ? "relisted" : "void";
}

// The captured payment, otherwise the latest attempt; null if there is none.
const Order::Payment* shown_payment(const Order::State& order) {
  if (const auto* captured = order.captured_payment()) return captured;
  const auto is_attempt = [](const Order::Payment& each) { return !each.counter(); };
  const auto last = std::find_if(order.payments.rbegin(), order.payments.rend(), is_attempt);
  return last == order.payments.rend() ? nullptr : &*last;
}

void write_attempt(JsonWriter& json, const Order::Payment& payment, const SaleViewer& viewer) {
  json.begin_object().field("id", payment.id).field("status", attempt_status(payment));
  if (viewer.is_buyer && payment.is_challenged())
    json.field("clientSecret", payment.intent.client_secret);
  if ((viewer.is_buyer || viewer.is_operator) && payment.status == Order::PaymentStatus::declined) {
    json.field("reason", payment.detail);
    if (!payment.code.empty()) json.field("code", payment.code);
  }
  json.end_object();
}

void write_disputes(JsonWriter& json, const Order::State& order, const Currency& currency) {
  json.begin_array();
  for (const Order::Payment& payment : order.payments) {
    for (const Dispute& dispute : payment.disputes) {
      write_dispute_facts(json.begin_object(), dispute, currency);
      json.end_object();
    }
  }
  json.end_array();
}

void write_item(JsonWriter& json, const Order::State& order, const LineItem& item,
                const SaleViewer& viewer, const Currency& currency) {
  json.begin_object().field("ticketId", item.ticket).field("title", item.title);
  write_money(json, "price", item.price, currency);
  json.field("status", item_status(order, item.ticket));
  if (viewer.is_seller) write_money(json, "commission", item.commission, currency);
  const TicketReturn* returned = order.find_return(item.ticket);
  if (returned && returned->void_reason) json.field("voidReason", *returned->void_reason);
  if (returned && contribution_with(*order.captured_payment(), item.ticket))
    json.field("exchanged", true);
  if (returned && returned->to_reseller) json.field("toReseller", true);
  if (!order.find_resale(item.ticket) && has_undone_resale(order, item.ticket))
    json.field("resaleUndone", true);
  json.end_object();
}

void write_extras(JsonWriter& json, const Order::State& order, const Currency& currency) {
  if (!order.show || order.show->extras().empty()) return;
  json.key("extras").begin_array();
  for (const OrderedSeat& line : order.show->extras()) {
    json.begin_object().field("id", line.ticket).field("name", line.category);
    write_money(json, "price", line.price, currency);
    if (const auto rate = line.extra.value().tax_rate)
      json.key("taxRate").raw(tax_rate_text(*rate));
    if (line.extra.value().is_donation) json.field("donation", true);
    json.field("status", item_status(order, line.ticket)).end_object();
  }
  json.end_array();
}

void write_payout(JsonWriter& json, const Order::State& order, const Order::Payment& payment,
                  const Currency& currency) {
  using enum LedgerAccount;
  const Balances balances = balances_of(order, payment);
  const Books books = payment.books.value_or(Books{});
  const std::int64_t withheld =
      books.resale && !order.is_called_off ? books.resale->withheld.minor : 0;
  json.begin_object();
  write_money(json, "held", {-balances[held]}, currency);
  write_money(json, "released", {-balances[payable] - balances[transfers]}, currency);
  write_money(json, "debt", {balances[receivable]}, currency);
  write_money(json, "covered", {balances[cover] + withheld}, currency);
  write_money(json, "withheld", {withheld}, currency);
  if (const auto at = order.release_at()) json.field("releaseAt", iso_time(*at));
  if (frozen_share(order, payment) != Money{}) json.field("frozen", true);
  json.end_object();
}

void write_for_payee(JsonWriter& json, const Order::State& order, const Currency& currency) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment) return;
  write_money(json, "refundable", free_value_of(order), currency);
  if (has_returned_an_amount(order, *payment)) json.field("endsWithLastRefund", true);
  if (payment->books && payment->books->needs_review) json.field("needsReview", true);
  if (pays_out(*payment)) write_payout(json.key("payout"), order, *payment, currency);
}

void write_price_parts(JsonWriter& json, const Order::State& order, const Currency& currency) {
  const Order::Payment* paid = order.captured_payment();
  const auto tender = paid ? counter_tender(*paid) : std::nullopt;
  if (!order.show && tender) json.field("boxOffice", name_of(*tender));
  if (!order.show) return;
  PriceParts sum;
  for (const OrderedSeat& seat : order.show->seats) {
    const PriceParts parts = seat.parts.value_or(PriceParts{});
    sum.discount.minor += parts.discount.minor;
    sum.fee.minor += parts.fee.minor;
    sum.tax.minor += parts.tax.minor;
  }
  if (order.show->code) json.field("code", order.show->code->text);
  if (sum.discount != Money{}) write_money(json, "discount", sum.discount, currency);
  if (sum.fee != Money{}) write_money(json, "bookingFee", sum.fee, currency);
  if (tender) json.field("boxOffice", name_of(*tender));
  if (!order.show->tax_rate) return;
  json.key("taxRate").raw(tax_rate_text(*order.show->tax_rate));
  write_money(json, "tax", sum.tax, currency);
}

void write_records(JsonWriter& json, const Order::State& order, const Currency& currency) {
  if (const auto& contact = order.contact) {
    json.key("contact").begin_object().field("name", contact->name).field("email", contact->email);
    json.field("address", contact->address).field("taxId", contact->tax_id);
    if (contact->country) json.field("country", *contact->country);
    json.end_object();
  }
  if (order.needs_address()) json.field("needsAddress", true);
  write_answers(json, order);
  if (order.is_called_off) json.field("showCancelled", true);
  if (order.is_lost) json.field("lost", true);
  if (order.guest) json.field("guest", order_of_guest(order.buyer).has_value());
  if (const auto& terms = order.accepted_terms)
    json.key("terms")
        .begin_object()
        .field("version", terms->file.hex())
        .field("acceptedAt", iso_time(terms->at))
        .end_object();
  if (awaits_document(order)) json.field("invoicePending", true);
  if (order.documents)
    json.key("invoices").array(*order.documents, [&](JsonWriter& out, const Document& each) {
      write_document(out, summary_of(each), currency);
    });
}

void add_amounts(SaleAmounts& sum, const SaleAmounts& more) {
  for (const auto part : {&SaleAmounts::gross, &SaleAmounts::refunded, &SaleAmounts::charged_back,
                          &SaleAmounts::owed, &SaleAmounts::fee, &SaleAmounts::net})
    add_bounded(sum.*part, more.*part);
}

Money refunded_in_another_way(const Order::State& order) {
  Money sum;
  for (const Order::Payment& payment : order.payments)
    add_bounded(sum, other_refunds_of(order, payment));
  return sum;
}

// An order without a sale may still have taken money, which goes back to its buyer.
SaleAmounts shown_amounts(const Order::State& order) {
  SaleAmounts all;
  for (const Order::Payment& payment : order.payments)
    if (!order.captured_payment()) add_amounts(all, balances_of(order, payment).sale_amounts());
  SaleAmounts shown{.refunded = all.refunded, .charged_back = all.charged_back, .owed = all.owed};
  if (order.captured_payment()) shown = order.amounts();
  for (const Order::Payment& payment : order.payments)
    if (payment.status == Order::PaymentStatus::unapplied)
      add_bounded(shown.owed, unsent_debt(order, payment));
  return shown;
}

}  // namespace

void add_bounded(Money& sum, Money more) {
  constexpr std::int64_t sum_max = std::numeric_limits<std::int64_t>::max() / 4;
  sum.minor = std::clamp(sum.minor + more.minor, -sum_max, sum_max);
}

void write_money(JsonWriter& json, std::string_view name, Money amount, const Currency& currency) {
  json.key(name).raw(to_decimal(amount, currency));
}

std::string_view status_name(Refund::Status status) {
  switch (status) {
    case Refund::Status::requested:
      return "requested";
    case Refund::Status::pending:
      return "pending";
    case Refund::Status::succeeded:
      return "succeeded";
    case Refund::Status::failed:
      break;
  }
  return "failed";
}

std::string_view status_name(Dispute::Status status) {
  switch (status) {
    case Dispute::Status::inquiry:
      return "inquiry";
    case Dispute::Status::open:
      return "open";
    case Dispute::Status::lost:
      return "lost";
    case Dispute::Status::won:
      break;
  }
  return "won";
}

void write_dispute_facts(JsonWriter& json, const Dispute& dispute, const Currency& currency) {
  json.field("id", dispute.reference).field("status", status_name(dispute.status));
  write_money(json, "amount", dispute.amount, currency);
  json.field("reason", dispute.reason);
  if (dispute.answer_by) json.field("answerBy", iso_time(*dispute.answer_by));
  if (dispute.is_under_appeal.value_or(false)) json.field("underAppeal", true);
}

void write_refund_facts(JsonWriter& json, const Refund& refund, bool is_for_show,
                        const Currency& currency) {
  json.field("id", refund.origin == Refund::Origin::dashboard ? refund.reference : refund.id.hex());
  json.field("status", status_name(refund.status));
  json.key("amount").raw(to_decimal(refund.amount, currency));
  std::vector<TicketId> tickets, extras;
  for (const TicketId& id : refund.tickets)
    (is_for_show && is_extra(id) ? extras : tickets).push_back(id);
  const auto write_id = [](JsonWriter& out, const TicketId& id) { out.text(id.hex()); };
  json.key("ticketIds").array(tickets, write_id);
  if (!extras.empty()) json.key("extraIds").array(extras, write_id);
  json.field("source", refund_source(refund.by_buyer ? Refund::Origin::holder : refund.origin));
}

void write_refund(JsonWriter& json, const Order::State& order, const Refund& refund,
                  const Currency& currency) {
  write_refund_facts(json.begin_object(), refund, order.show.has_value(), currency);
  json.field("createdAt", iso_time(refund.at));
  if (refund.origin == Refund::Origin::manual) json.field("inAnotherWay", true);
  if (refund.kept) write_money(json, "kept", *refund.kept, currency);
  if (refund.awaits_funds) json.field("awaitsFunds", true);
  if (refund.awaits_cover) json.field("awaitsCover", true);
  if (!refund.failure.empty()) json.field("reason", refund.failure);
  json.end_object();
}

void write_refunds(JsonWriter& json, const Order::State& order, const Currency& currency) {
  json.begin_array();
  for (const Order::Payment& payment : order.payments)
    for (const Refund& refund : payment.refunds)
      if (!is_applied(payment)) write_refund(json, order, refund, currency);
  json.end_array();
}

void write_sale(JsonWriter& json, const OrderId& id, const Order::State& order,
                const SaleViewer& viewer, const Currency& currency, const Occasions& shows) {
  const auto money = [&](const char* name, Money amount) {
    write_money(json, name, amount, currency);
  };
  const Order::Payment* payment = shown_payment(order);
  const SaleAmounts amounts = shown_amounts(order);
  json.begin_object().field("orderId", id).field("orderNumber", OrderNumber::of(id).text());
  json.field("orderStatus", http::name_of(order.status));
  json.field("createdAt", iso_time(order.placed_at))
      .field("holdUntil", iso_time(order.hold_until()));
  json.field("currency", currency.code).field("test", payment && payment->is_test());
  if (order.show) json.field("showId", order.show->id.hex());
  write_occasion(json, order.show_id(), shows);
  if (order.resale) json.field("resale", true);
  if (order.resale && order.resale->by_payout) json.field("operatorRefunds", true);
  json.key("items").begin_array();
  for (const LineItem& item : order.items())
    if (!order.is_extra(item.ticket)) write_item(json, order, item, viewer, currency);
  json.end_array();
  write_extras(json, order, currency);
  write_pay_later(json, id, order, currency);
  money("total", order.total());
  write_price_parts(json, order, currency);
  write_records(json, order, currency);
  write_basket_facts(json, order, viewer, currency);
  money("refunded", amounts.refunded);
  if (const Money other = refunded_in_another_way(order); other != Money{})
    money("refundedInAnotherWay", other);
  money("disputed", amounts.charged_back);
  money("owed", amounts.owed);
  if (viewer.is_seller) {
    money("fee", amounts.fee);
    money("net", amounts.net);
    write_for_payee(json, order, currency);
  }
  if (payment)
    write_attempt(json.key("payment"), *payment, viewer);
  else
    json.key("payment").null();
  write_refunds(json.key("refunds"), order, currency);
  write_disputes(json.key("disputes"), order, currency);
  json.end_object();
}

void write_sale_status(JsonWriter& json, const Order::State& order, bool marks_test) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment) return;
  if (marks_test && payment->is_test()) json.field("test", true);
  if (!payment->refunds.empty())
    json.field("refundStatus", status_name(payment->refunds.back().status));
  if (!payment->disputes.empty())
    json.field("disputeStatus", status_name(payment->disputes.back().status));
  if (const auto status = item_status(order, order.ticket.id); status != "valid")
    json.field("ticketStatus", status);
}

void write_ordered_tickets(JsonWriter& json, const Order::State& order, const Currency& currency) {
  const auto write_one = [&](const OrderedSeat& seat) {
    const auto label = [&](const char* name, const std::string& text) {
      if (seat.number.empty())
        json.key(name).null();
      else
        json.field(name, text);
    };
    json.begin_object().field("id", seat.ticket);
    label("section", seat.section);
    label("row", seat.row);
    label("seat", seat.number);
    if (!seat.category.empty()) json.field("category", seat.category);
    json.key("price").raw(to_decimal(seat.price, currency));
    json.field("status", item_status(order, seat.ticket)).end_object();
  };
  json.key("total").raw(to_decimal(order.total(), currency));
  json.key("tickets").begin_array();
  if (order.show)
    std::ranges::for_each(order.show->tickets(), write_one);
  else if (order.has_tickets())
    write_one({order.ticket.id, order.ticket.price});
  json.end_array();
  if (!order.show) return;
  write_extras(json, order, currency);
  if (order.pay_later()) json.field("paysLater", true);
  if (order.basket_terms()) json.field("needsBasket", true);
  if (const SeasonNight* season = order.season())
    json.field("seasonId", season->season.hex()).field("seasonName", season->name);
  json.field("showId", order.show->id.hex());
  write_price_parts(json, order, currency);
  if (order.show->is_offer) json.field("offer", true);
  if (order.is_called_off) json.field("showCancelled", true);
}

void SellerTotals::add(const MonthTotals& month) {
  Sum& sum = month.mode == PaymentMode::live ? live : test;
  sum.count += static_cast<std::size_t>(month.count);
  add_amounts(sum.amounts, Balances{month.sales}.sale_amounts());
}

void write_sum_fields(JsonWriter& json, const SellerTotals::Sum& sum, const Currency& currency) {
  json.field("count", sum.count);
  write_money(json, "sales", sum.amounts.gross, currency);
  write_money(json, "fees", sum.amounts.fee, currency);
  write_money(json, "refunds", sum.amounts.refunded, currency);
  write_money(json, "disputes", sum.amounts.charged_back, currency);
  write_money(json, "owed", sum.amounts.owed, currency);
  write_money(json, "net", sum.amounts.net, currency);
}

std::string totals_json(const SellerTotals& totals, const Currency& currency) {
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("currency", currency.code);
    write_sum_fields(json.key("live").begin_object(), totals.live, currency);
    write_sum_fields(json.end_object().key("test").begin_object(), totals.test, currency);
    json.end_object().end_object();
  });
}

}  // namespace usher::http
