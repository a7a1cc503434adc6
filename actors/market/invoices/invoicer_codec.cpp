// The stored form of invoicers.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/invoices/invoicer.hpp"

namespace usher {

USHER_CODEC(Invoicer)

}  // namespace usher
