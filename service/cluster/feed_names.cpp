#include "service/cluster/feed_names.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "actors/runtime/door.hpp"
#include "base/bytes.hpp"
#include "base/hex.hpp"
#include "http/front/base64.hpp"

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

FeedNames::FeedNames(const Runtime& runtime, std::function<std::uint32_t()> history)
    : door_(std::make_shared<Door>(runtime, 0)),
      places_(runtime.journal),
      history_(std::move(history)) {}

std::optional<ShardPlaces> FeedNames::places_in(std::string_view name) const {
  auto place = parse_place(name);
  if (!place || place->history != history_()) return std::nullopt;
  return std::move(place->places);
}

std::vector<std::string> FeedNames::of(std::span<const FeedSeq> seqs) {
  std::vector<std::string> names;
  if (const auto all = places_.at(seqs))
    for (const ShardPlaces& places : *all) names.push_back(name_of(places));
  return names;
}

std::vector<std::string> FeedNames::of_next(const std::vector<FeedRecord>& records,
                                            std::span<const FeedSeq> seqs) const {
  std::vector<std::string> names;
  for (const ShardPlaces& places : places_.at_next(records, seqs)) names.push_back(name_of(places));
  return names;
}

void FeedNames::places_at(FeedSeq seq, std::string client,
                          Callback<std::optional<ShardPlaces>> done) {
  door_->run(door_->runtime().lists, client, std::move(done),
             [this, seq]() -> Answered<std::optional<ShardPlaces>> {
               if (seq > door_->runtime().journal.feed_end()) return std::optional<ShardPlaces>{};
               auto places = places_.at({&seq, 1});
               if (!places) return failed_with(Failure::unavailable);
               return std::optional<ShardPlaces>{std::move(places->front())};
             });
}

void FeedNames::last_within(ShardPlaces seen, std::string client,
                            Callback<std::optional<FeedSeq>> done) {
  door_->run(door_->runtime().lists, client, std::move(done),
             [this, seen = std::move(seen)]() -> Answered<std::optional<FeedSeq>> {
               if (!places_.has(seen)) return std::optional<FeedSeq>{};
               const auto last = places_.last_within(seen);
               if (!last) return failed_with(Failure::unavailable);
               return last;
             });
}

void FeedNames::unread(ShardPlaces seen, std::size_t limit, std::string client,
                       Callback<std::optional<Unread>> done) {
  door_->run(door_->runtime().lists, client, std::move(done),
             [this, seen = std::move(seen), limit]() -> Answered<std::optional<Unread>> {
               if (!places_.has(seen)) return std::optional<Unread>{};
               auto next = places_.unread(seen, limit);
               if (!next) return failed_with(Failure::unavailable);
               return next;
             });
}

void FeedNames::gaps_in(ShardPlaces seen, std::string client, Callback<std::optional<Gaps>> done) {
  door_->run(door_->runtime().lists, client, std::move(done),
             [this, seen = std::move(seen)]() -> Answered<std::optional<Gaps>> {
               if (!places_.has(seen)) return std::optional<Gaps>{};
               const auto from = places_.last_within(seen);
               const auto until = from ? places_.first_behind(seen, *from) : std::nullopt;
               if (!until) return failed_with(Failure::unavailable);
               return std::optional{Gaps{*from, *until}};
             });
}

void FeedNames::missed(ShardPlaces seen, Gaps gaps, std::size_t limit, std::string client,
                       Callback<Missed> done) {
  door_->run(door_->runtime().lists, client, std::move(done),
             [this, seen = std::move(seen), gaps, limit]() -> Answered<Missed> {
               auto found = read_missed(seen, gaps, limit);
               if (!found) return failed_with(Failure::unavailable);
               return *std::move(found);
             });
}

std::optional<FeedNames::Missed> FeedNames::read_missed(ShardPlaces seen, Gaps gaps,
                                                        std::size_t limit) {
  const auto before = places_.at({&gaps.from, 1});
  if (!before) return std::nullopt;
  std::ranges::transform(seen, before->front(), seen.begin(), std::ranges::max);
  const auto next = places_.unread(seen, limit);
  if (!next) return std::nullopt;
  Missed missed{{}, {name_of(seen)}, gaps.until};
  for (const auto& [seq, shard] : *next) {
    if (seq > gaps.until) return missed;
    auto record = door_->runtime().journal.read_shard(shard, seen[shard]++, 1);
    if (!record || record->empty()) return std::nullopt;
    missed.records.push_back({seq, std::move(record->front())});
    missed.names.push_back(name_of(seen));
  }
  if (next->size() == limit) missed.through = next->back().seq;
  return missed;
}

}  // namespace usher
