// The stored form of the shop's identity and its files.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/identity/identity.hpp"

namespace usher {

USHER_CODEC(ShopIdentity)
USHER_CODEC(ShopFile)

}  // namespace usher
