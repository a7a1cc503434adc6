// The signature of a text: a Bloom filter of the byte 1-, 2- and 3-grams of its words. If a text
// contains a word, its signature contains the word's. Never stored on disk. Pure.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace usher::search {

// A long text would set most bits of a narrow signature.
enum class Width : std::uint8_t { narrow, wide };
inline constexpr std::array all_widths{Width::narrow, Width::wide};

[[nodiscard]] constexpr Width width_for(std::string_view text) {
  constexpr std::size_t narrow_bytes_max = 80;
  return text.size() <= narrow_bytes_max ? Width::narrow : Width::wide;
}
[[nodiscard]] constexpr std::uint32_t bit_count(Width width) {
  return width == Width::narrow ? 512 : 1'536;
}

// Calls `visit` with each bit of the signature, some more than once.
template <class Visit>
void for_each_signature_bit(std::string_view folded_text, Width width, Visit visit) {
  // These come first, so that each ASCII letter and digit has a bit that no hash can set.
  constexpr std::uint32_t ascii_bits = 64;
  const std::uint64_t hashed_bits = bit_count(width) - ascii_bits;
  // Several bits per n-gram, because a rare one may share a bit with a frequent one.
  constexpr int bits_per_bigram = 3, bits_per_trigram = 2;
  const auto visit_hashed = [&](std::uint64_t gram, int bits) {
    std::uint64_t hash = gram * 0x9E3779B97F4A7C15ULL;
    hash = (hash ^ (hash >> 32)) * 0xBF58476D1CE4E5B9ULL;
    for (; bits > 0; --bits, hash <<= 16)
      visit(ascii_bits + static_cast<std::uint32_t>(((hash >> 48) * hashed_bits) >> 16));
  };
  std::uint32_t recent = 0;  // the last bytes read
  std::size_t length = 0;    // of the current word
  for (const char each : folded_text) {
    const std::uint32_t byte = static_cast<unsigned char>(each);
    recent = recent << 8 | byte;
    length = each == ' ' ? 0 : length + 1;
    if (length >= 1 && byte < 0x80) visit(byte >= 0x60 ? byte - 0x60 : byte % ascii_bits);
    if (length >= 2) visit_hashed(recent & 0xFFFFU, bits_per_bigram);
    if (length >= 3) visit_hashed(recent & 0xFFFFFFU, bits_per_trigram);
  }
}

}  // namespace usher::search
