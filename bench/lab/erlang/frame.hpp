// The one message format between the lab and Erlang, in the machine's byte order.
// lab_frame.erl is its other side.
#pragma once

#include <cstdint>
#include <type_traits>

#include "bench/lab/ticket_work.hpp"

namespace usher::lab::erlang {

struct Frame {
  enum class Kind : std::uint16_t {
    // Requests. An echo comes back without visiting a ticket.
    echo = 0,
    create = 1,
    read = 2,
    edit = 3,
    reserve = 4,
    release = 5,
    sell = 6,
    // The state of a ticket, in reply to `create` and `read`.
    is_free = 10,
    is_held = 11,
    is_sold = 12,
    // The outcome of a command: no event, an event or a rejection.
    unchanged = 20,
    edited = 21,
    reserved = 22,
    released = 23,
    sold = 24,
    ticket_locked = 25,
    ticket_reserved = 26,
  };

  Kind kind = Kind::echo;
  std::uint16_t client = 0;
  std::uint32_t ticket = 0;
  std::uint32_t version = 0;
  OrderId order{};
  Money price{};
  TimeMs at = 0;
  TimeMs deadline = 0;
};
static_assert(sizeof(Frame) == 48 && std::has_unique_object_representations_v<Frame>);

[[nodiscard]] Frame request_for(const Call& call);

// No workload changes a title or an owner, so frames omit them and `initial` supplies them.
[[nodiscard]] Answer answer_in(const Frame& reply, const Call& call, const Ticket::State& initial);
[[nodiscard]] VersionedTicket ticket_in(const Frame& reply, Ticket::State initial);

}  // namespace usher::lab::erlang
