// The stored form of organisations.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/organisations/organisation.hpp"

namespace usher {

static auto fields(As<Organisation::Remind> auto&) { return std::tie(); }
static auto unlisted(As<Organisation::Remind> auto& x) { return std::tie(x.name); }

USHER_CODEC(Organisation)

}  // namespace usher
