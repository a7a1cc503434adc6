#include "actors/market/core/rows.hpp"

#include "actors/market/core/money_rows.hpp"
#include "actors/market/core/seller_rows.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "base/bytes.hpp"

namespace usher {
namespace {

// Things of one millisecond stand in the order in which their ids were drawn.
template <class I>
void write_creation(ByteWriter& key, TimeMs created_at, const I& id) {
  const auto drawn = id.by_time();
  key.sorted_i64(created_at).raw({reinterpret_cast<const char*>(drawn.data()), drawn.size()});
}

}  // namespace

std::string owner_prefix(const UserId& user) {
  ByteWriter writer;
  writer.text(user.text);
  return writer.take();
}

std::string show_prefix(const ShowId& show) { return {show.bytes().begin(), show.bytes().end()}; }

std::vector<ViewRow> rows_of(const TicketId& id, const Ticket::State& state) {
  std::vector<ViewRow> rows;
  rows.reserve(3);
  if (state.is_for_sale()) {
    ByteWriter by_time;
    write_creation(by_time, state.created_at, id);
    rows.push_back({View::for_sale_by_time, by_time.take()});
    ByteWriter by_price;
    by_price.sorted_i64(state.listing.price.minor);
    write_creation(by_price, state.created_at, id);
    rows.push_back({View::for_sale_by_price, by_price.take()});
  }
  const auto add_recipient = [&](const UserId& user) {
    ByteWriter by_recipient;
    by_recipient.text(user.text);
    write_creation(by_recipient, state.created_at, id);
    rows.push_back({View::tickets_by_recipient, by_recipient.take()});
  };
  if (const Ticket::Hold* sale = state.sale(); sale && sale->transferred)
    add_recipient(*sale->holder);
  if (state.is_offered_as_gift()) add_recipient(taker_of(*state.gift));
  if (state.taken_down && !state.is_show_taken_down) {  // a show has one row for all its tickets
    ByteWriter by_time;
    write_creation(by_time, state.created_at, id);
    rows.push_back({View::tickets_taken_down, by_time.take()});
  }
  if (state.listing.show) {
    ByteWriter by_show;
    by_show.raw(show_prefix(*state.listing.show));
    by_show.sorted_i64(static_cast<std::int64_t>(state.seat.index));
    rows.push_back({View::tickets_by_show, by_show.take()});
    return rows;
  }
  ByteWriter by_owner;
  by_owner.text(state.listing.owner.text);
  write_creation(by_owner, state.created_at, id);
  rows.push_back({View::tickets_by_owner, by_owner.take()});
  return rows;
}

std::string reference_prefix(const std::string& reference) {
  return ByteWriter{}.text(reference).take();
}

// The first is the payment's ID.
std::vector<std::string> references_of(const Order::Payment& payment) {
  // No webhook is about a plain sandbox charge, or a sale at the box office.
  if (payment.counter() || payment.basket() || payment.terms == PaymentTerms{} ||
      payment.terms == PaymentTerms{PaymentMode::sandbox})
    return {};
  std::vector<std::string> references;
  references.reserve(3);
  references.push_back(payment.id.hex());
  if (!payment.intent.id.empty()) references.push_back(payment.intent.id);
  if (payment.has_charge()) references.push_back(payment.detail);
  return references;
}

std::vector<ViewRow> rows_of(const OrderId& id, const Order::State& state) {
  constexpr std::size_t rows_of_paid_order = 8;
  std::vector<ViewRow> rows;
  rows.reserve(rows_of_paid_order);
  const auto add_buyer = [&](View view, const UserId& buyer) {
    ByteWriter by_buyer;
    by_buyer.text(buyer.text);
    write_creation(by_buyer, state.placed_at, id);
    rows.push_back({view, by_buyer.take()});
  };
  // A basket or a gift card is in nobody's list of orders, but a scan of all orders must find it.
  if (state.has_tickets())
    add_buyer(View::orders_by_buyer, state.buyer);
  else if (state.gift_card && !state.has_ended())
    add_buyer(View::orders_by_buyer, unpaid_cards_of(state.gift_card->seller));
  else
    add_buyer(View::orders_by_buyer, UserId{"-"});
  if (state.status != Order::Status::complete) {
    if (const UserId* pool = state.pool()) add_buyer(View::orders_by_pool, *pool);
  } else if (state.guest && state.show && state.show->counting && !state.is_free()) {
    add_buyer(View::orders_by_pool, state.show->counting->visitor);
  }
  for (const auto& payment : state.payments) {
    const auto references = references_of(payment);
    for (const std::string& reference : references)
      rows.push_back(
          {View::orders_by_reference, ByteWriter{}.text(reference).raw(references.front()).take()});
  }
  add_money_rows(id, state, rows);
  const bool is_paid = state.status == Order::Status::complete;
  if (state.show && is_paid)
    rows.push_back({View::orders_by_show, raw_key(state.show->id) + raw_key(id)});
  if ((state.show || !state.has_tickets()) && (is_paid || state.pay_later()))
    add_seller_rows(id, state, rows);
  if (!is_paid || !state.has_tickets()) return rows;
  const TicketReturn* returned = state.find_return(state.ticket.id);
  if (const UserId* payee = state.payee()) {
    ByteWriter by_payee;
    by_payee.text(payee->text);
    write_creation(by_payee, state.placed_at, id);
    rows.push_back({View::orders_by_payee, by_payee.take()});
  } else if ((returned && returned->relisted) || !state.resold.empty()) {
    ByteWriter by_ticket;
    by_ticket.text(state.ticket.id.hex());
    write_creation(by_ticket, state.placed_at, id);
    rows.push_back({View::relisted_orders, by_ticket.take()});
  }
  return rows;
}

}  // namespace usher
