// Giving tickets by a link. Each ticket records the offer, so its actor decides between an
// acceptance and a withdrawal, and the giver can use it until then.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

inline constexpr std::size_t gift_tickets_max = 100;

// Offers nothing if one of the tickets cannot be given. Unless `email` is empty, the link is mailed
// there. A repeat finishes what a failure has left undone.
Task<> offer_gift(Invocation call, GiftId gift, std::vector<TicketId> tickets, std::string email);
// These two are for whoever has the link. Without a ticket to take, they are rejected as
// gift_not_open.
Task<std::vector<TicketRow>> tickets_of_gift(Invocation call, GiftId gift);
Task<std::size_t> accept_gift(Invocation call, GiftId gift);

}  // namespace usher
