// The stored form of venues.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/venues/venue.hpp"

namespace usher {

USHER_CODEC(Venue)

}  // namespace usher
