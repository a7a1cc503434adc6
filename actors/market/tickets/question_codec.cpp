// Questions travel as commands do, so a new one goes to the end of the variant.
#include "actors/market/tickets/question_codec.hpp"

#include "actors/runtime/codec/versioned.hpp"

namespace usher {

std::string encode_question(const BuyerQuestion& question) {
  return write_versioned_command(question);
}
std::expected<BuyerQuestion, CodecError> decode_question(std::string_view bytes) {
  return read_versioned_command<BuyerQuestion>(bytes);
}

}  // namespace usher
