// The stored form of sellers.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/sales/seller.hpp"

namespace usher {

USHER_CODEC(Seller)

}  // namespace usher
