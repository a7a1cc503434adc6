// Everything that the shop stores under one user id.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/shows/show_summary.hpp"

namespace usher {

// A page of each list. The lists of orders and shows also bound their pages by size.
struct Holdings {
  static constexpr std::size_t rows_max = 10'000;  // of each list

  std::vector<OrderRow> orders;
  std::vector<TicketRow> listings;
  std::vector<TicketRow> received;  // by transfer
  std::vector<ShowSummary> shows;
  std::vector<OrderRow> gift_cards;
  std::optional<std::string> next;  // a cursor, if any list has more
};

// `page.after` is Holdings::next of the page before.
Task<Holdings> holdings_of(Invocation call, UserId user, PageRequest page);

}  // namespace usher
