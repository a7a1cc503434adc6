#include "actors/market/admission/gifts.hpp"

#include <utility>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/admission/admission_service.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/outbox/mail_outbox.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "actors/runtime/tasks/task_group.hpp"

namespace usher {
namespace gift_steps {
namespace {

// This is a coroutine so that its deadline counts from when it is started.
Task<Seen<Ticket>> change(Invocation call, TicketId id, Ticket::Command command) {
  co_return co_await call.market.tickets.ask(id, command, call.ask_options());
}

// The ticket itself checks its holder, unless only its order knows who that is.
Task<Seen<Ticket>> read_for_giver(Invocation call, TicketId id) {
  auto ticket = co_await call.market.tickets.get(id, call.deadline());
  const Ticket::Hold* sale = ticket.state->sale();
  if (!sale) co_return rejected_as(Rejection::not_owner);
  if (!sale->holder) co_await read_own_order(call, sale->order);
  if (sale->transferred && sale->holder == call.user() && call.market.rules.can_prove) {
    const auto own = co_await call.market.accounts.account_of(call.user());
    if (!own.state.confirmed) co_return rejected_as(Rejection::address_unconfirmed);
  }
  co_return ticket;
}

}  // namespace
}  // namespace gift_steps

Task<> offer_gift(Invocation call, GiftId gift, std::vector<TicketId> tickets, std::string email) {
  Mail::Queue mail{{MailKind::gift, call.user(), gift.hex(), {}, {}, tickets.size()}, email};
  std::vector<Task<Seen<Ticket>>> offers;
  for (const TicketId& id : tickets) {
    const auto read = co_await gift_steps::read_for_giver(call, id);
    const Ticket::State& ticket = *read.state;
    const Ticket::Command offer = Ticket::OfferGift{{call.user(), ticket.sale()->order}, gift};
    if (const auto decided = Ticket::decide(&ticket, offer, call.market.now()); !decided)
      co_return rejected_as(decided.error());
    offers.push_back(gift_steps::change(call, id, offer));
    std::string& title = mail.request.title;
    if (title.empty()) title = ticket.listing.title;
    if (title != ticket.listing.title && !title.ends_with(", ...")) title += ", ...";
  }
  co_await usher::all_of(std::move(offers));
  if (email.empty()) co_return {};
  co_await call.market.outbox.ask(MailId{gift.bytes()}, mail, call.ask_options());
  co_return {};
}

Task<std::vector<TicketRow>> tickets_of_gift(Invocation call, GiftId gift) {
  const TicketSelection offered{TicketSelection::Kind::received_by, taker_of(gift)};
  const PageRequest all{gift_tickets_max, {}, gift.hex()};
  auto page = co_await call.market.admission.tickets(offered, all);
  std::erase_if(page.rows, [](const TicketRow& row) { return !row.state.is_offered_as_gift(); });
  if (page.rows.empty()) co_return rejected_as(Rejection::gift_not_open);
  // A blocked account can pass nothing on, not even by a link from before the block.
  const UserId holder = page.rows.front().state.sale()->holder.value();
  const auto giver = co_await attempt(call.market.accounts.account_of(holder));
  if (!giver && !is(giver.error(), Rejection::not_found)) co_return std::unexpected{giver.error()};
  if (giver && giver->state.blocked) co_return rejected_as(Rejection::gift_not_open);
  co_return std::move(page.rows);
}

Task<std::size_t> accept_gift(Invocation call, GiftId gift) {
  const auto tickets = co_await tickets_of_gift(call, gift);
  if (tickets.front().state.sale()->holder == call.user())
    co_return rejected_as(
        Rejection::gift_not_open,
        phrase("These tickets are already yours. Send the link to the person who is to get them"));
  const Ticket::Command accept =
      Ticket::AcceptGift{gift, call.user(), CodeId{call.market.ids.new_ticket_id().bytes()}};
  std::vector<Task<Seen<Ticket>>> each;
  for (const TicketRow& row : tickets) each.push_back(gift_steps::change(call, row.id, accept));
  co_return co_await usher::all_of(std::move(each));
}

}  // namespace usher
