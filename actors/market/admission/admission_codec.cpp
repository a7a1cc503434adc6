// The stored form of signing keys and staff links.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/tickets/door_staff.hpp"
#include "actors/market/domain/tickets/ticket_keys.hpp"

namespace usher {

USHER_CODEC(TicketKeys)

USHER_CODEC(DoorStaff)

}  // namespace usher
