// The stored form of vouchers.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/shows/voucher.hpp"

namespace usher {

static auto fields(As<Voucher::Remind> auto&) { return std::tie(); }
static auto unlisted(As<Voucher::Remind> auto& x) { return std::tie(x.name); }

USHER_CODEC(Voucher)

}  // namespace usher
