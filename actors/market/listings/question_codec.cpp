#include "actors/market/listings/question_codec.hpp"

#include "actors/market/core/shared_fields.hpp"
#include "actors/runtime/codec/forms.hpp"

namespace usher {

static auto fields(As<ReserveFor> auto& x) {
  return std::tie(x.ticket, x.reservation, x.if_version);
}
static auto fields(As<OrderEnded> auto& x) { return std::tie(x.order); }

// They travel as commands do: never use a number again.
template <>
struct RecordForm<ReserveFor> : CommandNumber<1> {};
template <>
struct RecordForm<OrderEnded> : CommandNumber<2> {};

std::string encode_question(const BuyerQuestion& question) {
  return encode_command_fields(question);
}
tl::expected<BuyerQuestion, CodecError> decode_question(std::string_view bytes) {
  return decode_command_fields<BuyerQuestion>(bytes);
}

}  // namespace usher
