#include "actors/market/baskets/gift_card_code.hpp"

#include <cctype>

#include "actors/market/core/sealing.hpp"

namespace usher {
namespace gift_cards {
namespace {

constexpr std::string_view alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";  // Crockford's Base32
constexpr std::size_t code_length = 16;
constexpr std::size_t group_length = 4;

}  // namespace
}  // namespace gift_cards

std::string gift_card_code(std::string_view secret) {
  const std::string bytes = hmac_of(secret, "gift card");
  std::string code;
  for (std::size_t i = 0; i < gift_cards::code_length; ++i) {
    if (i > 0 && i % gift_cards::group_length == 0) code += '-';
    code +=
        gift_cards::alphabet[static_cast<unsigned char>(bytes.at(i)) % gift_cards::alphabet.size()];
  }
  return code;
}

// Whatever is no letter or digit separates the groups, also a dash or blank outside ASCII.
std::optional<OrderId> gift_card_id(std::string_view typed) {
  std::string plain;
  for (const char each : typed) {
    const auto byte = static_cast<unsigned char>(each);
    if (byte >= 0x80 || std::isalnum(byte) == 0) continue;
    const char upper = static_cast<char>(std::toupper(byte));
    plain += upper == 'O' ? '0' : upper == 'I' || upper == 'L' ? '1' : upper;
  }
  if (plain.size() != gift_cards::code_length) return std::nullopt;
  return id_from_hash<OrderId>(plain, "gift card");
}

}  // namespace usher
