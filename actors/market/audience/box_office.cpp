#include "actors/market/audience/box_office.hpp"

#include <set>
#include <utility>

#include "actors/market/audience/order_search.hpp"
#include "actors/market/core/task_group.hpp"
#include "actors/market/listings/ticket_service.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "base/text.hpp"

namespace usher {
namespace box_office {
namespace {

CodeId new_code(const Invocation& call, const OrderId& order) {
  return CodeId{call.market.ids.new_payment_id(order.slot()).bytes()};
}

// A ticket that is used or void is rejected, and needs none.
Task<std::monostate> replace_code(Invocation call, TicketId ticket, Ticket::Command reissue) {
  const auto replaced = co_await task_of(call.market.tickets, &TicketService::ask, ticket, reissue,
                                         call.ask_options());
  if (!replaced && (std::holds_alternative<Failure>(replaced.error().why) ||
                    is(replaced.error(), Rejection::too_many_reissues)))
    co_return tl::unexpected{replaced.error()};
  co_return std::monostate{};
}

// All at once, so that they share commits.
Task<std::size_t> replace_codes(Invocation call, OrderId id, Seen<Order> order) {
  const UserId& buyer = order.state->buyer;
  const Ticket::Command reissue = Ticket::Reissue{{buyer}, buyer, new_code(call, id)};
  std::vector<Task<std::monostate>> each;
  for (const LineItem& item : order.state->items())
    each.push_back(replace_code(call, item.ticket, reissue));
  return usher::all_of(std::move(each));
}

// A closed account could not get its new ticket. One that closes after this look has a claim.
Task<std::monostate> check_holders(Invocation call, OrderId id, UserId buyer,
                                   std::vector<WantedMove> moves) {
  std::set<UserId> holders;
  for (const WantedMove& move : moves) {
    const auto ticket =
        co_await task_of(call.market.tickets, &TicketService::get, move.from, call.deadline());
    if (!ticket && !is(ticket.error(), Rejection::not_found))
      co_return tl::unexpected{ticket.error()};
    const Ticket::Hold* sale = ticket ? ticket->state->sale() : nullptr;
    if (sale && sale->order == id) holders.insert(sale->holder.value_or(buyer));
  }
  holders.erase(guest_of(id));
  const auto open = co_await addresses_of(call, holders);
  if (!open) co_return tl::unexpected{open.error()};
  if (open->size() == holders.size()) co_return std::monostate{};
  co_return rejected_as(Rejection::seat_not_movable,
                        "The holder's account is closed, so a new ticket could not be delivered");
}

}  // namespace
}  // namespace box_office

Task<Seen<Order>> move_buyer(Invocation call, OrderId id, std::vector<WantedMove> moves) {
  const auto sale = co_await read_sale(call.market, id, call.deadline());
  if (!sale) co_return tl::unexpected{sale.error()};
  const auto allowed = co_await authorise(call, Action::sell_at_counter, sale->first_seller());
  if (!allowed) co_return tl::unexpected{allowed.error()};
  const auto reachable =
      co_await box_office::check_holders(call, id, sale->order.state->buyer, moves);
  if (!reachable) co_return tl::unexpected{reachable.error()};
  const Allocator::Command move =
      Allocator::Move{id, std::move(moves), box_office::new_code(call, id)};
  const auto moved = co_await task_of(call.market.allocation, &AllocationService::allocate,
                                      sale->order.state->clearer(), move, call.deadline());
  if (!moved) co_return tl::unexpected{moved.error()};
  co_return Seen<Order>{moved->version, {moved->state, &moved->state->order.value()}};
}

Task<Seen<Order>> set_contact(Invocation call, OrderId id, Contact contact) {
  const auto sale = co_await read_sale(call.market, id, call.deadline());
  if (!sale) co_return tl::unexpected{sale.error()};
  const Order::State& order = *sale->order.state;
  const bool is_allowed = may(call.caller, Action::view_order, order.buyer) ||
                          (call.caller.is_operator && contact == Contact{});
  if (!is_allowed) {
    if (!order.counter()) co_return rejected_as(Rejection::not_owner);
    const auto allowed = co_await authorise(call, Action::sell_at_counter, sale->seller);
    if (!allowed) co_return tl::unexpected{allowed.error()};
  }
  const std::string former = order.contact.value_or(Contact{}).email;
  const bool is_corrected = !former.empty() && !contact.email.empty() &&
                            mailbox_name(former) != mailbox_name(contact.email);
  const Order::Command set = Order::SetContact{std::move(contact)};
  if (is_corrected && Order::decide(&order, set, call.market.now())) {
    const auto replaced = co_await box_office::replace_codes(call, id, sale->order);
    if (!replaced) co_return tl::unexpected{replaced.error()};
  }
  co_return co_await task_of(call.market.orders, &OrderService::ask, id, set, call.ask_options());
}

}  // namespace usher
