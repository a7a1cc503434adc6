#include "actors/market/admission/own_answers.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "actors/runtime/tasks/task_group.hpp"

namespace usher {
namespace own_answers {
namespace {

enum class Reader { seller, door };
using Line = std::pair<OrderId, TicketId>;

bool needs_tickets(const Order::State& order, Reader reader) {
  const bool has_name = reader == Reader::door && order.contact && !order.contact->name.empty();
  return order.show && order.status == Order::Status::complete && (order.answers || has_name);
}

// The ticket knows of a resale before the reseller's order does. The door's list has just been
// read, so this node's copy is current, and reading it wakes no actor.
Task<bool> was_passed_on(Invocation call, Line line, Reader reader) {
  TicketService& tickets = call.market.tickets;
  auto reading = reader == Reader::door ? tickets.get_stale(line.second, call.deadline())
                                        : tickets.get(line.second, call.deadline());
  const auto ticket = co_await std::move(reading);
  const Ticket::Hold* sale = ticket.state->sale();
  if (sale != nullptr && sale->order == line.first) co_return sale->transferred;
  co_return std::ranges::contains(ticket.state->resales, line.first, &Ticket::Resold::from);
}

Task<std::set<Line>> passed_on_among(Invocation call, std::vector<Line> lines, Reader reader) {
  constexpr std::size_t reads_at_once = 16;
  std::set<Line> found;
  for (std::size_t first = 0; first < lines.size(); first += reads_at_once) {
    std::vector<Task<bool>> reads;
    for (std::size_t i = first; i < std::min(first + reads_at_once, lines.size()); ++i)
      reads.push_back(was_passed_on(call, lines[i], reader));
    const auto answers = co_await values_of(std::move(reads));
    for (std::size_t i = 0; i < answers.size(); ++i)
      if (answers[i]) found.insert(lines[first + i]);
  }
  co_return found;
}

void drop_former(OrderRow& row, const std::set<Line>& passed_on, Reader reader) {
  Order::State& order = row.state;
  const OrderedShow& show = order.show.value();
  const auto is_gone = [&](const OrderedSeat& seat) {
    return passed_on.contains({row.id, seat.ticket}) || order.find_resale(seat.ticket) != nullptr ||
           (reader == Reader::door && order.find_return(seat.ticket) != nullptr);
  };
  const bool are_all_gone = std::ranges::all_of(show.tickets(), is_gone);
  if (order.answers) {
    Answers& answers = *order.answers;
    std::erase_if(answers.given, [&](const GivenAnswer& answer) {
      if (answers.find_question(answer.question)->kind == Question::Kind::consent && !answer.ticket)
        return false;
      return answer.ticket ? is_gone(show.seats.at(*answer.ticket)) : are_all_gone;
    });
  }
  const auto is_to_collect = [&](const OrderedSeat& line) {
    return !line.extra.value().is_donation && !is_gone(line);
  };
  if (reader == Reader::door && are_all_gone && std::ranges::none_of(show.extras(), is_to_collect))
    order.contact.reset();
}

Task<std::vector<OrderRow>> for_reader(Invocation call, std::vector<OrderRow> orders,
                                       Reader reader) {
  std::vector<Line> lines;
  for (const OrderRow& row : orders)
    if (needs_tickets(row.state, reader))
      for (const OrderedSeat& seat : row.state.show.value().tickets())
        lines.emplace_back(row.id, seat.ticket);
  const auto passed_on = co_await passed_on_among(call, std::move(lines), reader);
  for (OrderRow& row : orders)
    if (needs_tickets(row.state, reader)) drop_former(row, passed_on, reader);
  co_return orders;
}

}  // namespace
}  // namespace own_answers

Task<std::vector<OrderRow>> with_own_answers(Invocation call, std::vector<OrderRow> orders) {
  return own_answers::for_reader(std::move(call), std::move(orders), own_answers::Reader::seller);
}

Task<std::vector<OrderRow>> as_seen_at_door(Invocation call, std::vector<OrderRow> orders) {
  return own_answers::for_reader(std::move(call), std::move(orders), own_answers::Reader::door);
}

}  // namespace usher
