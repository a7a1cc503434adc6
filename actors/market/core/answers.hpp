// What the shop's services answer with, in addition to actors/runtime/answers.hpp.
#pragma once

#include <string>
#include <utility>
#include <variant>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/rejection.hpp"
#include "actors/runtime/answers.hpp"

namespace usher {

struct Order;
struct Ticket;

// One aggregate in a list.
template <class A>
struct AggregateRow {
  using HasOwnFormat = void;  // in list_query.hpp
  typename A::Key id;
  Version version = 0;
  typename A::State state;
};
using OrderRow = AggregateRow<Order>;
using TicketRow = AggregateRow<Ticket>;

struct SellerPeriod {
  UserId seller;
  TimeMs from = 0;
  TimeMs until = 0;  // exclusive
};

[[nodiscard]] inline tl::unexpected<Refusal> rejected_as(Rejection why, std::string detail = {}) {
  return tl::unexpected(Refusal{why, 0, std::move(detail)});
}

[[nodiscard]] inline bool is(const Refusal& refusal, Rejection rejection) {
  const auto* why = std::get_if<Rejection>(&refusal.why);
  return why && *why == rejection;
}

}  // namespace usher
