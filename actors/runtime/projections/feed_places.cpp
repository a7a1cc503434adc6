#include "actors/runtime/projections/feed_places.hpp"

#include <algorithm>
#include <functional>
#include <numeric>

#include "persistence/key_layout.hpp"

namespace usher {
namespace {

constexpr FeedSeq stride = 1'024;              // records between two places that are remembered
constexpr std::size_t remembered_max = 4'096;  // half a kilobyte each with 64 shards
constexpr FeedSeq first_step_back = 64;

bool is_within(const ShardPlaces& places, const ShardPlaces& seen) {
  return std::equal(places.begin(), places.end(), seen.begin(), seen.end(), std::less_equal<>{});
}

// The records in (after, until], as runs of neighbours in their shards: visit(first seq, run),
// until that says no. False: they can't be read.
template <class Visit>
bool each_run(const Journal& journal, FeedSeq after, FeedSeq until, Visit visit) {
  if (after >= until) return true;
  // The first entry that ends behind `after` may begin before it.
  const auto cursor = journal.store().scan(Family::feed, {keys::feed(after + 1), {}});
  for (; cursor->valid(); cursor->next()) {
    const auto entry = keys::read_feed_entry(cursor->key(), cursor->value());
    if (!entry) return false;
    FeedSeq first = entry->first;
    for (const keys::FeedRun& run : entry->runs) {
      const FeedSeq begin = std::max(first, after + 1);
      const FeedSeq end = std::min(first + run.count, until + 1);
      if (begin < end &&
          !visit(begin, keys::FeedRun{run.shard, run.first + (begin - first), end - begin}))
        return true;
      first += run.count;
    }
    if (entry->last >= until) return true;
  }
  return false;
}

}  // namespace

std::optional<ShardPlaces> places_behind(const Journal& journal, FeedSeq seq) {
  // A shard stands where its next record begins; one without another, where it ended before the
  // feed was looked at: that has all until then.
  ShardPlaces places;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard)
    places.push_back(journal.shard_end(shard));
  std::vector<bool> has_come(places.size());
  std::size_t left = places.size();
  const bool is_read =
      each_run(journal, seq, journal.feed_end(), [&](FeedSeq, const keys::FeedRun& run) {
        if (has_come[run.shard]) return true;
        places[run.shard] = run.first;
        has_come[run.shard] = true;
        return --left > 0;
      });
  return is_read ? std::optional{std::move(places)} : std::nullopt;
}

FeedPlaces::FeedPlaces(const Journal& journal)
    : journal_(journal), newest_seq_(journal.feed_end()) {
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard)
    newest_.push_back(journal.shard_end(shard));
  known_.emplace(0, ShardPlaces(journal.shard_count()));
}

// From a later one, however far, only so much is read until each shard has come.
std::pair<FeedSeq, ShardPlaces> FeedPlaces::best_for(FeedSeq seq) {
  const std::lock_guard lock{mutex_};
  const auto above = known_.upper_bound(seq);
  if (const auto& below = *std::prev(above); seq - below.first <= stride) return below;
  if (above != known_.end()) return *above;
  return {newest_seq_, newest_};
}

void FeedPlaces::remember(FeedSeq seq, const ShardPlaces& places) {
  if (!known_.try_emplace(seq, places).second) return;
  in_turn_.push_back(seq);
  if (in_turn_.size() <= remembered_max) return;
  known_.erase(in_turn_.front());
  in_turn_.pop_front();
}

std::optional<std::vector<ShardPlaces>> FeedPlaces::at(std::span<const FeedSeq> seqs) {
  std::vector<ShardPlaces> all;
  if (seqs.empty()) return all;
  auto nearest = best_for(seqs.front());
  FeedSeq from = nearest.first;
  ShardPlaces& places = nearest.second;
  // Before a place that is known a shard stood where its next record begins.
  std::vector<bool> has_moved(places.size());
  auto left = std::count_if(places.begin(), places.end(), [](Offset end) { return end > 0; });
  bool is_read = each_run(journal_, seqs.front(), from, [&](FeedSeq, const keys::FeedRun& run) {
    if (has_moved[run.shard]) return true;
    places[run.shard] = run.first;
    has_moved[run.shard] = true;
    return --left > 0;
  });
  from = std::min(from, seqs.front());
  for (const FeedSeq seq : seqs) {
    is_read = is_read && each_run(journal_, from, seq, [&](FeedSeq, const keys::FeedRun& run) {
                places[run.shard] = run.first + run.count;
                return true;
              });
    if (!is_read) return std::nullopt;
    all.push_back(places);
    from = seq;
  }
  const std::lock_guard lock{mutex_};
  remember(from, places);  // who asks goes on there
  return all;
}

bool FeedPlaces::has(const ShardPlaces& seen) const {
  if (seen.size() != journal_.shard_count()) return false;
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard)
    if (seen[shard] > journal_.shard_end(shard)) return false;
  return true;
}

std::optional<FeedSeq> FeedPlaces::last_within(const ShardPlaces& seen) {
  // As many records as were seen: there, unless another node has applied them in another order.
  const FeedSeq number = std::accumulate(seen.begin(), seen.end(), FeedSeq{0});
  const FeedSeq high = std::min(number, journal_.feed_end());
  FeedSeq low = high;
  FeedSeq beyond = high;  // the first place that is known not to be within it
  for (FeedSeq step = first_step_back;; step *= 4) {
    const auto places = at({&low, 1});
    if (!places) return std::nullopt;
    if (is_within(places->front(), seen)) break;
    beyond = low;
    low -= std::min(low, step);
  }
  while (beyond - low > stride) {
    const FeedSeq middle = std::midpoint(low, beyond);
    const auto places = at({&middle, 1});
    if (!places) return std::nullopt;
    (is_within(places->front(), seen) ? low : beyond) = middle;
  }
  FeedSeq last = high;
  const bool is_read = each_run(journal_, low, high, [&](FeedSeq first, const keys::FeedRun& run) {
    const Offset unseen = std::max(run.first, seen[run.shard]);
    if (unseen >= run.first + run.count) return true;
    last = first + (unseen - run.first) - 1;
    return false;
  });
  return is_read ? std::optional{last} : std::nullopt;
}

std::optional<FeedSeq> FeedPlaces::first_behind(const ShardPlaces& seen, FeedSeq last) const {
  FeedSeq left = std::accumulate(seen.begin(), seen.end(), FeedSeq{0}) - last;
  if (left == 0) return last;
  const bool is_read =
      each_run(journal_, last, journal_.feed_end(), [&](FeedSeq first, const keys::FeedRun& run) {
        if (run.first >= seen[run.shard]) return true;
        const Offset count = std::min<Offset>(run.count, seen[run.shard] - run.first);
        last = first + count - 1;
        return (left -= count) > 0;
      });
  return is_read && left == 0 ? std::optional{last} : std::nullopt;
}

std::optional<std::vector<FeedPlaces::Unread>> FeedPlaces::unread(const ShardPlaces& seen,
                                                                  std::size_t limit) {
  const auto last = last_within(seen);
  if (!last) return std::nullopt;
  // Behind the last of them there is nothing to look for.
  const FeedSeq end = journal_.feed_end();
  Offset all = 0;
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard)
    all += journal_.shard_end(shard) - seen[shard];
  limit = std::min<std::size_t>(limit, all);
  std::vector<Unread> next;
  const bool is_read = each_run(journal_, *last, end, [&](FeedSeq first, const keys::FeedRun& run) {
    for (Offset offset = std::max(run.first, seen[run.shard]);
         offset < run.first + run.count && next.size() < limit; ++offset)
      next.push_back({first + (offset - run.first), run.shard});
    return next.size() < limit;
  });
  return is_read ? std::optional{std::move(next)} : std::nullopt;
}

void FeedPlaces::see(const std::vector<FeedRecord>& records) {
  const std::lock_guard lock{mutex_};
  for (const FeedRecord& each : records) {
    newest_[each.record.shard] = each.record.offset + 1;
    newest_seq_ = each.seq;
    if (each.seq % stride == 0) remember(each.seq, newest_);
  }
}

ShardPlaces FeedPlaces::seen() {
  const std::lock_guard lock{mutex_};
  return newest_;
}

std::vector<ShardPlaces> FeedPlaces::at_next(const std::vector<FeedRecord>& records,
                                             std::span<const FeedSeq> seqs) const {
  std::vector<ShardPlaces> all;
  ShardPlaces places = newest_;
  auto next = records.begin();
  for (const FeedSeq seq : seqs) {
    for (; next != records.end() && next->seq <= seq; ++next)
      places[next->record.shard] = next->record.offset + 1;
    all.push_back(places);
  }
  return all;
}

}  // namespace usher
