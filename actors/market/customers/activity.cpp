#include "actors/market/customers/activity.hpp"

#include <functional>
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher::activity {
namespace {

constexpr std::size_t rows_per_page = 200;

template <class Row>
using Read = std::function<Task<Page<Row>>(const PageRequest&)>;

template <class Row>
Step each_row(Invocation call, UserId user, Read<Row> read, Visit<Row> visit) {
  PageRequest wanted{rows_per_page, {}, user.text};
  do {
    auto page = co_await read(wanted);
    for (Row& row : page.rows) co_await visit(call, user, std::move(row));
    wanted.after = page.next;
  } while (wanted.after);
  co_return {};
}

Step each_sold(const Invocation& call, const TicketSelection& selection, Visit<TicketRow> visit) {
  const auto read = [call, selection](const PageRequest& page) {
    return call.market.admission.tickets(selection, page);
  };
  return each_row<TicketRow>(call, selection.user, read, visit);
}

Step leave_list(Invocation call, UserId user, ShowId show) {
  const Allocator::Command leave = Allocator::LeaveList{std::move(user)};
  co_await call.market.allocation.allocate(show, leave, call.deadline());
  co_return {};
}

}  // namespace

Step each_order(Invocation call, UserId user, Visit<OrderRow> visit) {
  const auto read = [call, user](const PageRequest& page) {
    return call.market.orders.orders_of(user, page);
  };
  co_await each_row<OrderRow>(call, user, read, visit);
  const auto read_cards = [call, user](const PageRequest& page) {
    return call.market.ledger.orders_in(MoneyList::bought_gift_cards, user, page);
  };
  co_return co_await each_row<OrderRow>(call, user, read_cards, visit);
}

Step each_listing(Invocation call, UserId user, Visit<TicketRow> visit) {
  const auto read = [call, user](const PageRequest& page) {
    return call.market.tickets.tickets_of(user, page);
  };
  return each_row<TicketRow>(call, std::move(user), read, visit);
}

Step each_held_ticket(Invocation call, UserId user, Visit<TicketRow> visit) {
  TicketSelection selection{TicketSelection::Kind::bought_by, std::move(user)};
  co_await each_sold(call, selection, visit);
  selection.kind = TicketSelection::Kind::received_by;
  co_return co_await each_sold(call, selection, visit);
}

Step each_show(Invocation call, UserId user, Visit<ShowSummary> visit) {
  const auto read = [call, user](const PageRequest& page) {
    return show_summaries_of(call, user, page);
  };
  return each_row<ShowSummary>(call, std::move(user), read, visit);
}

Step leave_waiting_lists(Invocation call, UserId user) {
  const auto read = [call, user](const PageRequest& page) {
    return call.market.allocation.shows_awaited_by(user, page);
  };
  return each_row<ShowId>(call, std::move(user), read, leave_list);
}

Step change_ticket(Invocation call, TicketId id, Ticket::Command command) {
  co_await call.market.tickets.ask(id, command, call.ask_options());
  co_return {};
}

}  // namespace usher::activity
