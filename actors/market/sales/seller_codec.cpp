// The stored form of sellers and of the treasury.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/domain/ledger/treasury.hpp"

namespace usher {

USHER_CODEC(Seller)
USHER_CODEC(Treasury)

}  // namespace usher
