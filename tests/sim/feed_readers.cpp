#include "tests/sim/feed_readers.hpp"

#include <algorithm>
#include <numeric>

#include "tests/sim/describe.hpp"

namespace usher::sim {
namespace {

constexpr std::uint32_t history_of_feed = 7;
constexpr std::size_t records_per_ask_max = 6;

}  // namespace

FeedReaders::FeedReaders(Findings& findings, Seed seed, ShardNumber shard_count, Mutation mutation)
    : findings_(findings), dice_(seed), mutation_(mutation), told_(shard_count) {
  poller_ = streamer_ = newcomer();
}

FeedReaders::Reader FeedReaders::newcomer() const {
  const ShardPlaces nothing(told_.size());
  return {usher::name_of(history_of_feed, nothing), nothing};
}

void FeedReaders::begin(const Member& member) {
  names_[member.number] =
      std::make_unique<FeedNames>(member.node->runtime(), [] { return history_of_feed; });
}

void FeedReaders::see(const Member& member, const std::vector<FeedRecord>& records) {
  FeedNames& names = names_at(member);
  const FeedSeq one = dice_.any_of(records).seq;
  if (names.of_next(records, {&one, 1}) != names.of({&one, 1}))
    findings_.report("reads", name_of(member) + ": record " + std::to_string(one) +
                                  " of its feed has another id in a replay than when it came");
  names.see(records);
  for (const auto& [seq, record] : records)
    told_[record.shard] = std::max(told_[record.shard], record.offset + 1);
}

void FeedReaders::ask(const Member& member) {
  const bool polls = dice_.one_in(2);
  Reader& reader = polls ? poller_ : streamer_;
  if (std::exchange(reader.waits, true)) return;
  polls ? poll(member, reader) : stream(member, reader);
}

ShardPlaces FeedReaders::understood(const Member& member, const Reader& reader) {
  FeedNames& names = names_at(member);
  ShardPlaces places = names.places_in(reader.cursor).value();
  if (mutation_ != Mutation::cursor_without_shards) return places;
  const FeedSeq number = std::accumulate(places.begin(), places.end(), FeedSeq{0});
  if (number > member.journal->feed_end()) return places;
  return places_behind(*member.journal, number).value();
}

void FeedReaders::poll(const Member& member, Reader& reader) {
  const std::size_t limit = 1 + dice_.below(records_per_ask_max);
  const ShardPlaces seen = understood(member, reader);
  names_at(member).unread(
      seen, limit, "poller", [=, this, &member, &reader, told = told_](const auto& answer) {
        if (!is_answer(member, reader, answer)) return;
        ShardPlaces places = seen;
        for (const auto& [seq, shard] : **answer) {
          take(member, reader, member.journal->read_feed(seq - 1, 1).value().at(0));
          ++places[shard];
        }
        reader.cursor = names_at(member).name_of(places);
        if ((*answer)->size() < limit) come_to_end(member, reader, told);
      });
}

void FeedReaders::stream(const Member& member, Reader& reader) {
  const std::size_t limit = 1 + dice_.below(4 * records_per_ask_max);  // then it breaks
  const ShardPlaces seen = understood(member, reader);
  names_at(member).gaps_in(
      seen, "streamer", [=, this, &member, &reader, told = told_](const auto& answer) {
        if (!is_answer(member, reader, answer)) return;
        const FeedNames::Gaps gaps = **answer;
        if (gaps.from < gaps.until) return fill_gaps(member, reader, seen, gaps);
        const auto records = member.journal->read_feed(gaps.from, limit).value();
        for (const FeedRecord& fed : records) take(member, reader, fed);
        if (!records.empty()) reader.cursor = names_at(member).of({&records.back().seq, 1}).at(0);
        if (records.size() < limit) come_to_end(member, reader, told);
      });
}

void FeedReaders::fill_gaps(const Member& member, Reader& reader, const ShardPlaces& seen,
                            FeedNames::Gaps gaps) {
  reader.waits = true;
  names_at(member).missed(
      seen, gaps, 1 + dice_.below(records_per_ask_max), "streamer",
      [=, this, &member, &reader](const Answered<FeedNames::Missed>& missed) {
        reader.waits = false;
        if (!missed) return;
        for (const FeedRecord& fed : missed->records) take(member, reader, fed);
        reader.cursor = missed->names.back();
        if (missed->through < gaps.until) {
          if (!dice_.one_in(3)) fill_gaps(member, reader, seen, {missed->through, gaps.until});
        } else if (names_at(member).of({&gaps.until, 1}) != std::vector{reader.cursor}) {
          findings_.report("reads", name_of(member) + " leaves a stream with gaps behind it");
        }
      });
}

template <class T>
bool FeedReaders::is_answer(const Member& member, Reader& reader,
                            const Answered<std::optional<T>>& answer) {
  reader.waits = false;
  if (answer && !*answer)
    findings_.report("reads", name_of(member) + " takes a cursor for one of another history");
  return answer && *answer;
}

void FeedReaders::take(const Member& member, Reader& reader, const FeedRecord& fed) {
  Offset& next = reader.got[fed.record.shard];
  const Offset offset = fed.record.offset;
  if (offset != next)
    findings_.report("reads", name_of(member) + " goes on behind a cursor with " + describe(fed) +
                                  ", which is record " + std::to_string(offset) +
                                  " of its shard; the reader has " + std::to_string(next));
  next = std::max(next, offset + 1);
  ++followed_;
}

void FeedReaders::come_to_end(const Member& member, Reader& reader, const ShardPlaces& told) {
  if (!std::ranges::equal(told, reader.got, std::less_equal<>{}))
    findings_.report("reads", name_of(member) + " has no more behind a cursor, though a feed had");
  if (dice_.one_in(3)) reader = newcomer();
}

}  // namespace usher::sim
