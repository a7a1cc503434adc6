#include "service/cluster/feed_names.hpp"

#include <algorithm>
#include <utility>

#include "actors/runtime/door.hpp"

namespace usher {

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
