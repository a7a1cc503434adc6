// What the doors of the shop's nodes ask each other: who leads a buyer's slot counts the orders
// that he has live, so whoever reserves for him asks there
// (actors/market/tickets/live_reservations.hpp).
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/codec/codec.hpp"

namespace usher {

// Answered as the ticket answers.
struct ReserveFor {
  TicketId ticket;
  Ticket::Reserve reservation;
  std::optional<Version> if_version;
  bool operator==(const ReserveFor&) const = default;
};
// Answered when it does not count any more.
struct OrderEnded {
  OrderId order;
  bool operator==(const OrderEnded&) const = default;
};
using BuyerQuestion = std::variant<ReserveFor, OrderEnded>;

[[nodiscard]] std::string encode_question(const BuyerQuestion& question);
[[nodiscard]] std::expected<BuyerQuestion, CodecError> decode_question(std::string_view bytes);

}  // namespace usher
