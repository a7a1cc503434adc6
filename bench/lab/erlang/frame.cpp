// Translates calls and answers. No rule of the ticket runs here.
#include "bench/lab/erlang/frame.hpp"

#include <utility>

#include "base/invariant.hpp"

namespace usher::lab::erlang {
namespace {

using Kind = Frame::Kind;

Frame frame_of(const Ticket::Command& command, TimeMs now) {
  if (const auto* edit = std::get_if<Ticket::Edit>(&command))
    return {.kind = Kind::edit, .price = edit->price};
  if (const auto* hold = std::get_if<Ticket::Reserve>(&command))
    return {
        .kind = Kind::reserve, .order = hold->order, .at = now, .deadline = now + hold->hold_ms};
  if (const auto* release = std::get_if<Ticket::Release>(&command))
    return {.kind = Kind::release, .order = release->order, .at = release->ended_at};
  const auto& sell = std::get<Ticket::Sell>(command);
  return {.kind = Kind::sell, .order = sell.order, .at = sell.ended_at};
}

Ticket::Event event_in(const Frame& reply, const Call& call, Ticket::Listing listing) {
  listing.price = reply.price;
  if (reply.kind == Kind::edited) return Ticket::Edited{std::move(listing)};
  if (reply.kind == Kind::sold) return Ticket::Sold{std::move(listing), reply.order, reply.at};
  if (reply.kind == Kind::released)
    return Ticket::Released{std::move(listing), reply.order, reply.at};
  INVARIANT(reply.kind == Kind::reserved);
  const UserId& buyer = std::get<Ticket::Reserve>(call.command.value()).buyer;
  return Ticket::Reserved{std::move(listing), reply.order, buyer, reply.at, reply.deadline};
}

}  // namespace

Frame request_for(const Call& call) {
  Frame frame = call.is_read() ? Frame{Kind::read} : frame_of(*call.command, call.now);
  frame.client = static_cast<std::uint16_t>(call.client);
  frame.ticket = static_cast<std::uint32_t>(call.ticket);
  return frame;
}

Answer answer_in(const Frame& reply, const Call& call, const Ticket::State& initial) {
  Answer answer;
  answer.is_aborted = reply.kind == Kind::echo;
  if (answer.is_aborted) return answer;
  answer.version = reply.version;
  answer.messages = 2;  // from the router to the ticket, and back
  if (call.is_read()) {
    answer.price = reply.price;
    if (reply.kind != Kind::is_free) answer.holder = reply.order;
    return answer;
  }
  answer.decides = 1;
  if (reply.kind == Kind::ticket_locked)
    answer.rejection = Rejection::ticket_locked;
  else if (reply.kind == Kind::ticket_reserved)
    answer.rejection = Rejection::ticket_reserved;
  else if (reply.kind != Kind::unchanged)
    answer.events.push_back(event_in(reply, call, initial.listing));
  return answer;
}

VersionedTicket ticket_in(const Frame& reply, Ticket::State initial) {
  initial.listing.price = reply.price;
  if (reply.kind != Kind::is_free)
    initial.hold = Ticket::Hold{reply.order, reply.deadline, reply.kind == Kind::is_sold};
  return {std::move(initial), reply.version};
}

}  // namespace usher::lab::erlang
