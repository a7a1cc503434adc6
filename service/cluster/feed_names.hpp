// Cursors of the feed that hold on every node of a cluster, and in its history alone. A node that
// is alone needs none: its numbers are its cursors.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "actors/runtime/answers.hpp"
#include "actors/runtime/projections/feed_places.hpp"

namespace usher {

class Door;
struct Runtime;

// "1c9a07f3.AEA4kCBx...": the history, and how much of each shard. At most 400 bytes with 64
// shards, longer in proportion with more of them.
[[nodiscard]] std::string name_of(std::uint32_t history, const ShardPlaces& places);
struct NamedPlace {
  std::uint32_t history = 0;
  ShardPlaces places;
  bool operator==(const NamedPlace&) const = default;
};
[[nodiscard]] std::optional<NamedPlace> parse_place(std::string_view name);

class FeedNames {
 public:
  // Before the node starts. `history`: 0 as long as there is none; any thread calls it.
  FeedNames(const Runtime& runtime, std::function<std::uint32_t()> history);

  [[nodiscard]] std::string name_of(const ShardPlaces& places) const {
    return usher::name_of(history_(), places);
  }
  // nullopt: it is none, or of another history.
  [[nodiscard]] std::optional<ShardPlaces> places_in(std::string_view name) const;

  // Of the places behind these records of the feed, by increasing seq; none if they can't be read.
  // May wait for the disk.
  [[nodiscard]] std::vector<std::string> of(std::span<const FeedSeq> seqs);
  // The same of the records that see() hears next, by its thread, without the disk.
  [[nodiscard]] std::vector<std::string> of_next(const std::vector<FeedRecord>& records,
                                                 std::span<const FeedSeq> seqs) const;
  void see(const std::vector<FeedRecord>& records) { places_.see(records); }
  // Of the place behind what see() has heard; without the disk.
  [[nodiscard]] std::string of_end() { return name_of(places_.seen()); }

  // FeedPlaces::at, last_within and unread, by one of the runtime's readers, when everything is
  // here that anybody was told until then. nullopt: this history has no such place.
  void places_at(FeedSeq seq, std::string client, Callback<std::optional<ShardPlaces>> done);
  void last_within(ShardPlaces seen, std::string client, Callback<std::optional<FeedSeq>> done);
  using Unread = std::vector<FeedPlaces::Unread>;
  void unread(ShardPlaces seen, std::size_t limit, std::string client,
              Callback<std::optional<Unread>> done);

  // Likewise: the stretch of this node's feed of which somebody has seen some, and lacks the rest.
  // He has all up to `from`, and nothing behind `until`.
  struct Gaps {
    FeedSeq from = 0, until = 0;
  };
  void gaps_in(ShardPlaces seen, std::string client, Callback<std::optional<Gaps>> done);
  // What he lacks there, or the first `limit` of it.
  struct Missed {
    std::vector<FeedRecord> records;
    std::vector<std::string> names;  // of his place before the first, and behind each
    FeedSeq through = 0;             // then he has all up to here
  };
  void missed(ShardPlaces seen, Gaps gaps, std::size_t limit, std::string client,
              Callback<Missed> done);

 private:
  [[nodiscard]] std::optional<Missed> read_missed(ShardPlaces seen, Gaps gaps, std::size_t limit);

  const std::shared_ptr<Door> door_;  // a pointer, so that routes do not compile CAF
  FeedPlaces places_;
  const std::function<std::uint32_t()> history_;
};

}  // namespace usher
