// What a user's PDF shows, for downloads and for mail.
#pragma once

#include <variant>
#include <vector>

#include "actors/market/domain/money.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/language/language.hpp"
#include "actors/market/mail/printing/ticket_pdf.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Only the tickets for which the caller has a valid code now.
Task<std::vector<PrintedTicket>> printable_tickets(Invocation call,
                                                   std::variant<OrderId, TicketId> id,
                                                   Currency currency, Language language);

// One page, for a paid card. The caller has checked who asks.
Task<std::vector<PrintedTicket>> printable_gift_card(Invocation call, Order::State card,
                                                     Currency currency, Language language,
                                                     std::string shop_url);

[[nodiscard]] std::string seat_text(const Ticket::Seat& seat, const Language& language);

}  // namespace usher
