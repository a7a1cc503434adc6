// What the shop's services answer with, in addition to actors/runtime/answers.hpp.
#pragma once

#include <string>
#include <utility>
#include <variant>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/questions.hpp"
#include "actors/market/domain/rejection.hpp"
#include "actors/runtime/answers.hpp"
#include "base/phrase.hpp"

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

// Gives a rejection its message for the user, in place of any detail. The phrase travels in `code`.
inline void set_message(Refusal& refusal, const Phrase& message) {
  refusal.detail.clear();
  refusal.code = message.bytes();
}

// Empty if the refusal has none.
[[nodiscard]] inline Phrase message_of(const Refusal& refusal) {
  return Phrase::from_bytes(refusal.code);
}

[[nodiscard]] inline std::unexpected<Refusal> rejected_as(Rejection why,
                                                          const Phrase& message = {}) {
  Refusal refusal{why, 0, {}};
  if (!message.empty()) set_message(refusal, message);
  return std::unexpected(std::move(refusal));
}

[[nodiscard]] inline std::unexpected<Refusal> refusal_of(const AnswerFault& fault) {
  auto refused = rejected_as(Rejection::invalid_answer, fault.message);
  refused.error().detail = fault.field;
  return refused;
}

// Names the field of the request that a rejection is about.
inline constexpr char field_mark = '\x1f';
[[nodiscard]] inline std::unexpected<Refusal> at_field(Refusal refusal, const std::string& field) {
  if (std::holds_alternative<Rejection>(refusal.why)) refusal.detail = field_mark + field;
  return std::unexpected(std::move(refusal));
}

[[nodiscard]] inline bool is(const Refusal& refusal, Rejection rejection) {
  const auto* why = std::get_if<Rejection>(&refusal.why);
  return why && *why == rejection;
}

[[nodiscard]] inline bool is(const Refusal& refusal, Failure failure) {
  const auto* why = std::get_if<Failure>(&refusal.why);
  return why && *why == failure;
}

}  // namespace usher
