// How the id of a show relates to the ids of its tickets.
#pragma once

#include <cstdint>
#include <optional>

#include "actors/market/domain/ids.hpp"

namespace usher {

// A show's id ends in 20 zero bits, where the ids of its tickets have their place plus one.
[[nodiscard]] ShowId aligned_show_id(const ShowId::Bytes& drawn);
[[nodiscard]] TicketId ticket_at(const ShowId& show, std::uint64_t place);
// nullopt if the id cannot belong to this show. The place may be beyond the show's last.
[[nodiscard]] std::optional<std::uint64_t> place_of(const ShowId& show, const TicketId& ticket);
// The only show that the ticket can belong to. For a standalone ticket it does not exist.
[[nodiscard]] ShowId show_of(const TicketId& ticket);

}  // namespace usher
