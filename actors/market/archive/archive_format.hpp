// The objects of an archive, as bytes. docs/operating/archive.md specifies them. Pure.
//
// A chain holds one history of a shop from its first record, in numbered segments that are written
// once. Its head says how far it has come.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.hpp"
#include "persistence/journal/store_filler.hpp"

namespace usher::archive {

struct ChainName {
  TimeMs created_at = 0;
  std::uint32_t history = 0;  // changes with a restore, a forced recovery and resharding
  auto operator<=>(const ChainName&) const = default;

  [[nodiscard]] static std::optional<ChainName> parse(std::string_view text);
  [[nodiscard]] std::string text() const;
  [[nodiscard]] std::string head() const { return text() + "/head"; }
  // Segments count from 1. Number 0 is a copy of the chain's first head, in case the head is lost.
  [[nodiscard]] std::string segment(std::uint64_t number) const;
};

struct Head {
  std::uint64_t segments = 0;
  TimeMs complete_at = 0;  // it has every write that was acknowledged until then
  TimeMs written_at = 0;
  bool has_caught_up = false;    // with its shop, at least once
  std::int64_t first_stamp = 0;  // of its first record, which tells shops apart; 0: it has none
  std::vector<keys::ShardTail> ends = {};
  StoreExtras extras = {};

  [[nodiscard]] std::uint64_t records() const;
  [[nodiscard]] bool is_of_another_shop(const Head& other) const {
    return first_stamp != 0 && other.first_stamp != 0 && first_stamp != other.first_stamp;
  }
};

// It never ends within a commit.
struct Segment {
  struct Entry {
    ShardNumber shard = 0;
    std::string record;  // as it is stored
  };
  TimeMs complete_at = 0;  // as in Head, together with the segments before it
  std::vector<Entry> entries = {};
};

[[nodiscard]] std::string encode(const Head& head);
[[nodiscard]] std::string encode(const Segment& segment);
[[nodiscard]] std::optional<Head> parse_head(std::string_view bytes);
[[nodiscard]] std::optional<Segment> parse_segment(std::string_view bytes);

// Moves a shard's end past its next record.
void pass_record(keys::ShardTail& end, const MergedRecords::Item& item);
// Decodes the records, and moves `ends` past them. nullopt: they do not continue these ends.
[[nodiscard]] std::optional<std::vector<MergedRecords::Item>> follow(
    Segment segment, std::vector<keys::ShardTail>& ends);

}  // namespace usher::archive
