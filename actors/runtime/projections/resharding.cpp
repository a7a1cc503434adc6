#include "actors/runtime/projections/resharding.hpp"

#include <algorithm>
#include <format>
#include <functional>
#include <limits>
#include <memory>
#include <queue>
#include <utility>

#include "actors/runtime/shard_map.hpp"
#include "persistence/journal/after_restore.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/journal/verify.hpp"
#include "persistence/key_layout.hpp"

namespace usher {
namespace {

constexpr std::uint64_t progress_every = 10'000;  // records
constexpr std::uint32_t slots = 1 << 16;

// The first and the last of `others` shards that have slots of this one of `count`.
std::pair<ShardNumber, ShardNumber> sharing(ShardNumber shard, ShardNumber count,
                                            ShardNumber others) {
  const auto first_slot = [&](std::uint32_t of) { return (of * slots + count - 1) / count; };
  const ShardMap map{others};
  return {map.shard_of(static_cast<Slot>(first_slot(shard))),
          map.shard_of(static_cast<Slot>(first_slot(shard + 1U) - 1))};
}

// By time, shard and offset.
class AllRecords {
 public:
  explicit AllRecords(const Journal& journal) {
    for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
      lanes_.push_back(
          {journal.store().scan(Family::journal, keys::all_with(keys::shard_prefix(shard))),
           {},
           0,
           journal.shard_end(shard)});
      read_on(shard);
    }
  }
  // nullopt: there are no more, or none that can be read.
  std::optional<Record> take() {
    if (order_.empty()) return std::nullopt;
    const ShardNumber shard = order_.top().second;
    order_.pop();
    Record record = std::move(lanes_[shard].next);
    read_on(shard);
    return record;
  }

 private:
  struct Lane {
    std::unique_ptr<Cursor> cursor;
    Record next;
    Offset offset = 0;
    Offset end = 0;  // behind it may stand half of a copy
  };
  using Turn = std::pair<CommitStamp, ShardNumber>;

  void read_on(ShardNumber shard) {
    Lane& lane = lanes_[shard];
    if (lane.offset == lane.end || !lane.cursor->valid()) return;
    auto record = decode_record(lane.cursor->value(), shard, lane.offset++);
    if (!record) return;
    lane.next = *std::move(record);
    lane.cursor->next();
    order_.emplace(lane.next.time, shard);
  }

  std::vector<Lane> lanes_;
  std::priority_queue<Turn, std::vector<Turn>, std::greater<>> order_;
};

std::unexpected<std::string> failure(std::string why) { return std::unexpected(std::move(why)); }

// The first record of the shard that was written then or later; its end, if there is none.
std::expected<Offset, StorageError> first_since(const Journal& journal, ShardNumber shard,
                                                CommitStamp time) {
  Offset low = 0, high = journal.shard_end(shard);
  while (low < high) {
    const Offset middle = low + (high - low) / 2;
    const auto record = journal.read_shard(shard, middle, 1);
    if (!record) return std::unexpected(record.error());
    if (record->empty()) return std::unexpected(StorageError::corrupt);
    if (record->front().time >= time)
      high = middle;
    else
      low = middle + 1;
  }
  return low;
}

}  // namespace

std::expected<NewPlaces::Place, StorageError> NewPlaces::of(Place record) const {
  const auto known = from_.read_shard(record.shard, record.offset, 1);
  if (!known) return std::unexpected(known.error());
  if (known->empty()) return std::unexpected(StorageError::corrupt);
  const auto [first, last] = sharing(record.shard, from_.shard_count(), to_.shard_count());
  for (ShardNumber shard = first; shard <= last; ++shard) {
    const auto found = to_.read_stream(shard, known->front().stream, known->front().version - 1, 1);
    if (!found) return std::unexpected(found.error());
    if (!found->empty()) return Place{shard, found->front().offset};
  }
  return std::unexpected(StorageError::corrupt);
}

bool NewPlaces::is_lost(Place record) const {
  if (record.offset >= from_.shard_end(record.shard)) return true;
  const auto there = from_.read_shard(record.shard, record.offset, 1);
  return there && !there->empty() && is_after_restore(there->front().epoch) && !of(record);
}

std::expected<std::vector<Offset>, StorageError> NewPlaces::seen(std::vector<Offset> below) const {
  below.resize(from_.shard_count(), 0);
  constexpr auto never = std::numeric_limits<CommitStamp>::max();
  std::vector<CommitStamp> unseen;  // since when
  for (ShardNumber shard = 0; shard < from_.shard_count(); ++shard) {
    const auto next = from_.read_shard(shard, below[shard], 1);
    if (!next) return std::unexpected(next.error());
    unseen.push_back(next->empty() ? never : next->front().time);
  }
  std::vector<Offset> seen;
  for (ShardNumber shard = 0; shard < to_.shard_count(); ++shard) {
    const auto [first, last] = sharing(shard, to_.shard_count(), from_.shard_count());
    const auto since = *std::min_element(unseen.begin() + first, unseen.begin() + last + 1);
    const auto offset = first_since(to_, shard, since);
    if (!offset) return std::unexpected(offset.error());
    seen.push_back(*offset);
  }
  return seen;
}

std::expected<void, std::string> reshard(const Journal& from, Store& into,
                                         const Resharding& wanted) {
  auto label = Journal::stored_label(from.store());
  if (!label) return failure(std::move(label.error()));
  CommitStamp time = 0;
  JournalOptions options;
  options.shard_count = wanted.shards;
  options.clock_us = [&time] { return time; };
  options.application = wanted.application;
  options.label = *std::move(label);
  const auto opened = Journal::open(into, options);
  if (!opened) return failure(opened.error());
  Journal& to = **opened;
  if (!begin_after_restore(to)) return failure("a write failed");

  const NewPlaces places{from, to};
  const ShardMap map{wanted.shards};
  std::vector<Append> batch;
  const auto write = [&]() -> std::expected<void, std::string> {
    const auto written = to.write(batch);
    batch.clear();
    for (const auto& each : written) {
      if (each) continue;
      if (each.error() == StorageError::wrong_version)
        return failure("an earlier event of the same stream can't be read");
      return failure(into.failure().value_or("a write failed"));
    }
    return {};
  };
  std::uint64_t done = 0;
  AllRecords records{from};
  for (; auto record = records.take(); ++done) {
    if (done % progress_every == 0) wanted.progress(done);
    const auto fail = [shard = record->shard, offset = record->offset](const std::string& why) {
      return failure(text_of({shard, offset, why}));
    };
    if (wanted.rewrite)
      if (const auto rewritten = wanted.rewrite(*record); !rewritten)
        return fail(rewritten.error());
    const auto slot = wanted.slot_in(record->stream);
    if (!slot) return fail("a stream has an unknown aggregate type");
    const ShardNumber shard = map.shard_of(*slot);
    if (!batch.empty() && (record->time != time || shard < batch.back().shard))
      if (auto written = write(); !written) return written;
    time = record->time;
    auto event = wanted.moved(*record, places);
    if (!event) return fail(event.error());
    Append append;
    append.shard = shard;
    append.epoch = epochs_after_restore;
    append.streams.push_back(
        {std::move(record->stream), record->version - 1, {*std::move(event)}, {}});
    batch.push_back(std::move(append));
  }
  if (auto written = write(); !written) return written;
  if (done != from.feed_end())
    return failure(std::format("only {} of {} events can be read", done, from.feed_end()));
  return {};
}

}  // namespace usher
