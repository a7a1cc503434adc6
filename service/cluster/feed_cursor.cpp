// The text form of a position in a cluster's feed. It is declared in feed_names.hpp.
#include <algorithm>
#include <bit>
#include <utility>

#include "base/bytes.hpp"
#include "base/hex.hpp"
#include "http/front/base64.hpp"
#include "service/cluster/feed_names.hpp"

namespace usher {
namespace {

constexpr std::size_t history_digits = 8;
constexpr unsigned byte_bits = 8;

// All shards get about as much, so what they have above the least of them is written with as many
// bits as the most needs. Offsets end far below 2^56.
constexpr unsigned width_max = 56;

std::string packed(const ShardPlaces& places) {
  const auto [least, most] = std::minmax_element(places.begin(), places.end());
  const auto width = static_cast<unsigned>(std::bit_width(*most - *least));
  ByteWriter out;
  out.u16(static_cast<std::uint16_t>(places.size())).varint(*least);
  out.u8(static_cast<std::uint8_t>(width));
  std::uint64_t bits = 0;
  unsigned waiting = 0;
  for (const Offset place : places) {
    bits = (bits << width) | (place - *least);
    for (waiting += width; waiting >= byte_bits; waiting -= byte_bits)
      out.u8(static_cast<std::uint8_t>(bits >> (waiting - byte_bits)));
  }
  if (waiting > 0) out.u8(static_cast<std::uint8_t>(bits << (byte_bits - waiting)));
  return out.take();
}

std::optional<ShardPlaces> unpacked(std::string_view bytes) {
  ByteReader in{bytes};
  const std::size_t shards = in.u16();
  const Offset least = in.varint();
  const unsigned width = in.u8();
  if (!in.ok() || shards == 0 || width > width_max ||
      in.rest().size() != (shards * width + byte_bits - 1) / byte_bits)
    return std::nullopt;
  ShardPlaces places;
  std::uint64_t bits = 0;
  unsigned waiting = 0;
  for (std::size_t shard = 0; shard < shards; ++shard) {
    for (; waiting < width; waiting += byte_bits) bits = (bits << byte_bits) | in.u8();
    waiting -= width;
    places.push_back(least + ((bits >> waiting) & ((std::uint64_t{1} << width) - 1)));
    if (places.back() < least) return std::nullopt;  // the sum overflowed
  }
  return places;
}

}  // namespace

std::string name_of(std::uint32_t history, const ShardPlaces& places) {
  return to_hex(history) + "." + http::base64_url(packed(places));
}

std::optional<NamedPlace> parse_place(std::string_view name) {
  if (name.size() <= history_digits || name[history_digits] != '.') return std::nullopt;
  const auto history = from_hex(name.substr(0, history_digits));
  const auto bytes = http::from_base64(name.substr(history_digits + 1));
  auto places = bytes ? unpacked(*bytes) : std::nullopt;
  if (!history || !places) return std::nullopt;
  return NamedPlace{ByteReader{*history}.u32(), *std::move(places)};
}

}  // namespace usher
