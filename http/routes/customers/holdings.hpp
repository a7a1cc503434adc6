// Everything that the shop stores under one user id.
#pragma once

#include <cstddef>
#include <vector>

#include "actors/market/shows/show_service.hpp"
#include "http/routes/accounts/access.hpp"

namespace usher::http {

struct Holdings {
  static constexpr std::size_t rows_max = 10'000;  // of each list

  std::vector<OrderRow> orders;
  std::vector<TicketRow> listings;
  std::vector<TicketRow> received;  // by transfer
  std::vector<ShowRow> shows;
  bool is_truncated = false;
};

[[nodiscard]] asio::awaitable<Answered<Holdings>> holdings_of(
    Context& context, UserId user, std::size_t rows_max = Holdings::rows_max);
void write_holdings_fields(JsonWriter& json, const Context& context, const Holdings& holdings);

}  // namespace usher::http
