#include <algorithm>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/admission/resale.hpp"
#include "actors/market/ledger/books.hpp"
#include "actors/market/sales/order_service.hpp"

namespace usher {

namespace {

// Leaves out those that are already returned. The order checks that the rest may go back.
Answered<std::vector<TicketId>> tickets_to_give_back(const std::vector<Pass>& passes,
                                                     const std::vector<TicketId>& named) {
  std::vector<TicketId> tickets;
  std::size_t known = 0;
  for (const Pass& pass : passes) {
    if (!named.empty() && !std::ranges::contains(named, pass.id)) continue;
    if (pass.status == Pass::Status::transferred || pass.status == Pass::Status::resold) continue;
    ++known;
    if (pass.status == Pass::Status::refunded) continue;
    if (pass.status == Pass::Status::unconfirmed)
      return rejected_as(Rejection::address_unconfirmed);
    if (pass.status == Pass::Status::admitted) return rejected_as(Rejection::ticket_used);
    if (pass.ticket.is_being_resold()) return rejected_as(Rejection::resale_in_progress);
    tickets.push_back(pass.id);
  }
  if (known == 0 || known < named.size()) return rejected_as(Rejection::not_owner);
  return tickets;
}

}  // namespace

Task<Seen<Order>> give_back(Invocation call, OrderId id, RefundRequest request) {
  Market& market = call.market;
  const auto order = co_await market.orders.get(id, call.deadline());
  const Order::Payment* payment = order.state->captured_payment();
  if (payment && payment->find_refund(request.id)) co_return order;  // a repeat
  const auto passes = co_await market.admission.passes_of(id, call.user(), call.deadline());
  auto tickets = co_await tickets_to_give_back(passes, request.tickets);
  if (tickets.empty()) co_return order;
  const auto costs_money = [&](const LineItem& item) {
    return item.price != Money{} && std::ranges::contains(tickets, item.ticket);
  };
  const bool is_paid = std::ranges::any_of(order.state->items(), costs_money);
  if (is_paid && call.user() != order.state->buyer) co_return rejected_as(Rejection::not_owner);
  const RefundRequest checked{request.id, call.user(), std::move(tickets), /*relist=*/true,
                              /*by_holder=*/true};
  if (is_paid) co_return co_await refund_order(call, id, checked);
  co_return co_await market.payments.refund(id, checked, call.deadline());
}

}  // namespace usher
