// The wire form of visits to a waiting room.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/shows/waiting_room.hpp"

namespace usher {

USHER_STATE_CODEC(WaitingRoom)
USHER_COMMAND_CODEC(WaitingRoom)

}  // namespace usher
