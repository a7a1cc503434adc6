// The stored form of signing keys and staff links.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/domain/admission/ticket_keys.hpp"

namespace usher {

USHER_CODEC(TicketKeys)

USHER_CODEC(DoorStaff)

}  // namespace usher
