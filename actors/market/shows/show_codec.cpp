// The stored form of shows and productions.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/shows/production.hpp"
#include "actors/market/domain/shows/show.hpp"

namespace usher {

// All of a show's reminders have the same effect, so the name is not sent.
static auto fields(As<Show::Remind> auto&) { return std::tie(); }
static auto unlisted(As<Show::Remind> auto& x) { return std::tie(x.name); }

USHER_CODEC(Show)

static auto fields(As<Production::Remind> auto&) { return std::tie(); }
static auto unlisted(As<Production::Remind> auto& x) { return std::tie(x.name); }

USHER_CODEC(Production)

}  // namespace usher
