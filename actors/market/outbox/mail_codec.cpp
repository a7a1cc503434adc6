// The stored form of mail.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/outbox/mail.hpp"

namespace usher {

USHER_CODEC(Mail)

}  // namespace usher
