// What a user's PDF shows, for downloads and for mail.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "http/routes/accounts/access.hpp"

namespace usher::http {

// Only the tickets for which the user has a valid code now.
[[nodiscard]] asio::awaitable<Answered<std::vector<PrintedTicket>>> printable_tickets(
    Context& context, std::variant<OrderId, TicketId> id, UserId user);

// "12.50 EUR"
[[nodiscard]] std::string amount_with_currency(Money amount, const Currency& currency);

}  // namespace usher::http
