#include "persistence/wal/redo_start.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "persistence/key_layout.hpp"

namespace usher {
namespace {

using ReadOne = std::function<std::optional<std::string>(Family, const std::string&)>;

// What is known of one shard's log.
struct Shard {
  LogIndex applied = 0;      // up to here
  LogIndex commit = 0;       // stored
  LogIndex replaced = 0;     // from here on by records that were looked at already; 0: nothing
  std::uint64_t copied = 0;  // CopiedPart::next: up to here there may be records of copies
  bool is_dropped = false;   // by one of the records; none after that one mentions the shard
};

class Plan {
 public:
  Plan(RedoNumber applied, std::uint64_t feed_end, std::vector<std::string> records,
       const ReadOne& read)
      : applied_(applied), feed_end_(feed_end), records_(std::move(records)), read_(read) {}

  RedoStart make() {
    look_back();
    if (const auto format = read_(Family::meta, keys::format())) note_format(*format);
    for (std::size_t i = 0; i < records_.size(); ++i) {
      const RedoNumber number = applied_ + 1 + i;
      if (is_proposal(records_[i]))
        take_proposal(number, i);
      else
        take_whole(i);
      start_.steps.back().done =
          start_.waiting.empty() ? number : start_.waiting.front().number - 1;
    }
    return std::move(start_);
  }

 private:
  Shard& shard(std::uint16_t number) {
    const auto [found, is_new] = shards_.try_emplace(number);
    if (!is_new) return found->second;
    if (const auto value = read_(Family::meta, keys::tail(number)))
      if (const auto tail = keys::read_tail_value(*value)) found->second.applied = tail->index;
    if (const auto value = read_(Family::meta, keys::promise(number)))
      if (const auto promise = keys::read_promise_value(number, *value))
        found->second.commit = promise->commit;
    const std::string key = keys::copied_part(number);
    if (const auto value = read_(Family::meta, key))
      if (const auto part = keys::read_copied_part(key, *value)) found->second.copied = part->next;
    return found->second;
  }

  void note_format(std::string_view value) {
    const auto format = keys::read_format_value(value);
    has_feed_ = !format || !format->is_partial();
  }

  // The values that a plain batch puts into `meta`.
  static std::vector<RedoChange> meta_puts(std::string_view record) {
    std::vector<RedoChange> changes;
    if (is_conditional(record) || !read_logged_entries(record).empty()) return changes;
    (void)read_redo_changes(record, changes);
    std::erase_if(changes,
                  [](const auto& one) { return one.family != Family::meta || !one.value; });
    return changes;
  }

  // From the last record to the first: which entries were replaced, and what is committed.
  void look_back() {
    cut_.resize(records_.size());
    for (std::size_t i = records_.size(); i-- > 0;) {
      for (const RedoChange& put : meta_puts(records_[i]))
        if (const auto dropped = keys::read_tombstone_key(put.key))
          shard(*dropped).is_dropped = true;
      for (const LoggedPromise& promise : read_logged_promises(records_[i]))
        shard(promise.shard).commit = std::max(shard(promise.shard).commit, promise.commit);
      const auto entries = read_logged_entries(records_[i]);
      // Changes that belong to no shard's log say nothing of what waits there.
      if (!is_proposal(records_[i]) && !entries.empty() && whole_ == 0) whole_ = i + 1;
      cut_[i].resize(entries.size());
      for (std::size_t k = entries.size(); k-- > 0;) {
        const LoggedEntry& entry = entries[k];
        LogIndex& replaced = shard(entry.shard).replaced;
        cut_[i][k] = replaced != 0 && entry.index >= replaced;
        const LogIndex first = entry.kind == LogKind::copied ? entry.since + 1 : entry.index;
        if (replaced == 0 || first < replaced) replaced = first;
      }
    }
  }

  // All of it: it says itself which place in the feed it has. But a part of a copy is for where the
  // shard ended then.
  void take_whole(std::size_t i) {
    const auto part = copied_part_in(records_[i]);
    if (part) {
      Shard& log = shard(part->shard);
      log.copied = std::max(log.copied, part->next);
      if (log.applied != part->since) return pass_over({part->shard, part->since, log.copied});
    } else if (!start_.waiting.empty()) {
      start_.waiting.back().holds_up_batch = true;
    }
    for (const RedoChange& put : meta_puts(records_[i]))
      if (put.key == keys::format()) note_format(*put.value);
    if (const auto newest = read_redo_newest(records_[i])) feed_end_ = newest->seq;
    for (const LoggedEntry& entry : read_logged_entries(records_[i]))
      shard(entry.shard).applied = std::max(shard(entry.shard).applied, entry.index);
    start_.steps.push_back({std::move(records_[i]), 0});
  }

  // It may have been of use in its time, and a flush may have come behind the first of its records.
  void pass_over(const CopiedPart& part) {
    WriteBatch batch;
    batch.put(Family::meta, keys::copied_part(part.shard), keys::copied_part_value(part));
    start_.steps.push_back({encode_redo(batch), 0});
  }

  void take_proposal(RedoNumber number, std::size_t i) {
    std::vector<LoggedEntry> committed;
    std::vector<LoggedEntry> waiting;
    std::optional<NewestRecord> newest;
    const auto entries = read_logged_entries(records_[i]);
    for (std::size_t k = 0; k < entries.size(); ++k) {
      const LoggedEntry& entry = entries[k];
      Shard& log = shard(entry.shard);
      if (cut_[i][k] || entry.index <= log.applied) continue;
      const bool is_committed =
          entry.index <= log.commit || i < whole_ || entry.kind == LogKind::copied;
      if (!is_committed) {
        if (!log.is_dropped) waiting.push_back(entry);
        continue;
      }
      log.applied = entry.index;
      committed.push_back(entry);
      feed_end_ += entry.records;
      if (entry.records > 0 && has_feed_) newest = {feed_end_, entry.shard, entry.next - 1};
    }
    start_.steps.push_back(
        {encode_committed(newest, committed, read_logged_promises(records_[i])), 0});
    if (!waiting.empty())
      start_.waiting.push_back({number, encode_committed(std::nullopt, waiting, {})});
  }

  const RedoNumber applied_;
  std::uint64_t feed_end_;
  std::vector<std::string> records_;
  const ReadOne& read_;
  std::map<std::uint16_t, Shard> shards_;
  std::vector<std::vector<bool>> cut_;  // by record, by entry
  std::size_t whole_ = 0;               // before this place nothing waits
  bool has_feed_ = true;
  RedoStart start_;
};

}  // namespace

RedoStart plan_start(RedoNumber applied, std::uint64_t feed_end, std::vector<std::string> records,
                     const ReadOne& read) {
  if (std::any_of(records.begin(), records.end(), is_conditional))
    return Plan{applied, feed_end, std::move(records), read}.make();
  RedoStart start;
  start.steps.reserve(records.size());
  for (std::string& record : records) start.steps.push_back({std::move(record), ++applied});
  return start;
}

std::expected<void, StorageError> write_before(std::vector<WaitingRecord>& waiting,
                                               const WriteBatch& batch, Store& store) {
  std::string record = encode_redo(batch);
  const auto logged = store.log(record, batch.newest);
  if (!logged) return std::unexpected(logged.error());
  if (!waiting.empty()) {
    std::vector<LoggedEntry> entries;
    for (const WaitingRecord& each : waiting)
      for (const LoggedEntry& entry : read_logged_entries(each.record)) entries.push_back(entry);
    std::string again = encode_committed(std::nullopt, entries, {});
    const auto number = store.log(again, std::nullopt);
    if (!number) return std::unexpected(number.error());
    waiting = {{*number, std::move(again)}};
  }
  store.apply(std::move(record), *logged);
  return {};
}

}  // namespace usher
