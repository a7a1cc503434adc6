#include "persistence/journal/shard_sources.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "persistence/journal/kept_copies.hpp"
#include "persistence/journal/kept_rows.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/key_layout.hpp"

namespace usher {
namespace {

constexpr std::size_t source_piece_bytes = 128 << 10;  // buffered per shard
constexpr std::size_t merged_page_bytes = 1 << 20;

tl::unexpected<std::string> shard_fault(ShardNumber shard, std::string_view what) {
  return tl::unexpected("shard " + std::to_string(shard) + ": " + std::string{what});
}

tl::expected<void, std::string> write_collected(Store& store, const WriteBatch& batch) {
  if (store.write(batch)) return {};
  return tl::unexpected("a write failed: " + store.failure().value_or("no reason is known"));
}

// Adds the records with everything that an append would have written for them.
tl::expected<void, std::string> put_page(std::vector<MergedRecords::Item> page,
                                         const Journal& journal, const DeriveRecords& derive,
                                         FeedSeq& seq, WriteBatch& batch) {
  std::map<ShardNumber, std::vector<std::string>> by_shard;
  std::map<ShardNumber, const Record*> last;
  std::vector<keys::FeedRun> runs;
  for (auto& [record, bytes] : page) {
    const ShardNumber shard = record.shard;
    batch.put(Family::journal, keys::journal(shard, record.offset), bytes);
    batch.put(Family::streams,
              keys::with_version(keys::stream_prefix(shard, record.stream), record.version),
              keys::stream_value(record.offset));
    if (runs.empty() || runs.back().shard != shard) runs.push_back({shard, record.offset, 0});
    ++runs.back().count;
    batch.newest = {++seq, shard, record.offset};
    by_shard[shard].push_back(std::move(bytes));
    last[shard] = &record;
  }
  batch.put(Family::feed, keys::feed(seq), keys::feed_value(runs));
  for (const auto& [shard, records] : by_shard) {
    const Record& newest = *last.at(shard);
    const keys::ShardTail tail{newest.offset + 1, newest.epoch, newest.time,
                               hash_of(records.back()), 0};
    batch.put(Family::meta, keys::tail(shard), keys::tail_value(tail));
    auto derived = derive(journal, shard, tail.next - records.size(), records);
    if (!derived) return shard_fault(shard, "a record can't be decoded by this version");
    for (auto& change : derived->puts) batch.puts.push_back(std::move(change));
  }
  return {};
}

tl::expected<void, std::string> put_source_rows(const Store& store, const ShardSources& sources,
                                                WriteBatch& batch) {
  const auto old = store.scan(Family::views, {keys::row_prefix(kept_views_from, {}), {}});
  for (; old->valid(); old->next()) batch.erase(Family::views, std::string{old->key()});
  if (old->error()) return tl::unexpected<std::string>("the collected rows can't be read");
  for (std::size_t i = 0; i < sources.size(); ++i) {
    const auto shard = static_cast<ShardNumber>(i);
    const auto rows = sources[shard]->kept_rows();
    if (!rows) return tl::unexpected(rows.error());
    if (!put_kept_rows(shard, *rows, batch)) return shard_fault(shard, "its rows are malformed");
  }
  return {};
}

// The members tell a later bootstrap that the data comes from a cluster.
tl::expected<void, std::string> put_identity(const Journal& model, WriteBatch& batch) {
  std::vector<std::string> names{keys::application(), keys::label()};
  for (const ShardNumber shard : model.held_shards()) names.push_back(keys::members(shard));
  for (const std::string& name : names) {
    const auto value = model.store().get(Family::meta, name);
    if (!value) return tl::unexpected<std::string>("the local store can't be read");
    if (*value) batch.put(Family::meta, name, **value);
  }
  return {};
}

}  // namespace

ShardSource::Strings read_logged(const Journal& journal, ShardNumber shard, Offset from,
                                 Offset until) {
  auto image = journal.log_image(shard);
  if (from >= until || until > image.logged.next) return shard_fault(shard, "no such records");
  if (from < image.applied.next) {
    auto records =
        journal.read_bytes(shard, from, std::min(until, image.applied.next), source_piece_bytes);
    if (!records) return shard_fault(shard, name_of(records.error()));
    return *std::move(records);
  }
  std::vector<std::string> records;
  for (std::size_t bytes = 0; from < until && bytes <= source_piece_bytes; ++from)
    bytes += records.emplace_back(std::move(image.pending.at(from - image.applied.next))).size();
  return records;
}

ShardSource local_source(const Journal& journal, ShardNumber shard) {
  ShardSource source;
  source.end = journal.log_image(shard).logged;
  source.read = [&journal, shard, until = source.end.next](Offset from) {
    return read_logged(journal, shard, from, until);
  };
  source.kept_rows = [&journal, shard]() -> ShardSource::Strings {
    auto rows = read_kept_rows(journal.store(), shard);
    if (!journal.holds(shard)) return shard_fault(shard, name_of(StorageError::not_held));
    if (!rows) return shard_fault(shard, name_of(rows.error()));
    return *std::move(rows);
  };
  return source;
}

void keep_most_advanced(std::optional<ShardSource>& best, ShardSource candidate) {
  const auto rank = [](const keys::ShardTail& end) { return std::tuple{end.epoch, end.index}; };
  if (!best || rank(candidate.end) > rank(best->end)) best = std::move(candidate);
}

tl::expected<ShardSource, std::string> cut_after(CommitStamp last, ShardNumber shard,
                                                 ShardSource source,
                                                 const keys::ShardTail& earlier) {
  if (source.end.stamp <= last) return source;
  keys::ShardTail end{earlier.next, source.end.epoch, earlier.stamp, earlier.last_hash,
                      source.end.index};
  for (bool is_found = false; !is_found;) {
    const auto records = source.read(end.next);
    if (!records) return tl::unexpected(records.error());
    if (records->empty()) return shard_fault(shard, "records are missing");
    for (const std::string& bytes : *records) {
      const auto record = decode_record(bytes, shard, end.next);
      if (!record || record->previous_hash != end.last_hash)
        return shard_fault(shard, "a record is damaged at offset " + std::to_string(end.next));
      is_found = record->time > last;
      if (is_found) break;
      end = {end.next + 1, end.epoch, record->time, hash_of(bytes), end.index};
    }
  }
  source.end = end;
  source.read = [read = std::move(source.read), until = end.next](Offset from) {
    auto records = read(from);
    if (records && from + records->size() > until) records->resize(until - std::min(from, until));
    return records;
  };
  return source;
}

ShardSet missing_shards(const ShardSources& sources) {
  ShardSet missing;
  for (std::size_t shard = 0; shard < sources.size(); ++shard)
    if (!sources[shard]) missing.push_back(static_cast<ShardNumber>(shard));
  return missing;
}

MergedRecords::MergedRecords(const ShardSources& sources, std::vector<keys::ShardTail> begins)
    : sources_(sources), read_(std::move(begins)), buffers_(sources.size()) {
  read_.resize(sources.size());
}

tl::expected<void, std::string> MergedRecords::refill(ShardNumber shard) {
  const ShardSource& source = *sources_[shard];
  keys::ShardTail& at = read_[shard];
  auto& buffer = buffers_[shard];
  if (buffer.empty() && at.next < source.end.next) {
    auto records = source.read(at.next);
    if (!records) return tl::unexpected(records.error());
    for (std::string& bytes : *records) {
      auto record = decode_record(bytes, shard, at.next);
      if (!record || record->previous_hash != at.last_hash) break;
      at.last_hash = hash_of(bytes);
      ++at.next;
      buffer.push_back({*std::move(record), std::move(bytes)});
    }
  }
  if (!buffer.empty())
    heads_.emplace(buffer.front().record.time, shard);
  else if (at.next != source.end.next || at.last_hash != source.end.last_hash)
    return shard_fault(shard,
                       "the records are damaged or missing at offset " + std::to_string(at.next));
  return {};
}

tl::expected<std::vector<MergedRecords::Item>, std::string> MergedRecords::next_page() {
  if (!std::exchange(has_begun_, true))
    for (std::size_t shard = 0; shard < sources_.size(); ++shard)
      if (auto filled = refill(static_cast<ShardNumber>(shard)); !filled)
        return tl::unexpected(filled.error());
  std::vector<Item> page;
  for (std::size_t bytes = 0; bytes < merged_page_bytes && !heads_.empty();) {
    const ShardNumber shard = heads_.begin()->second;
    heads_.erase(heads_.begin());
    bytes += page.emplace_back(std::move(buffers_[shard].front())).bytes.size();
    buffers_[shard].pop_front();
    if (auto filled = refill(shard); !filled) return tl::unexpected(filled.error());
  }
  return page;
}

tl::expected<bool, std::string> is_continued_by(const Store& store, const ShardSources& sources) {
  const auto count = Journal::stored_shard_count(store);
  if (!count || (*count && **count != sources.size())) return false;
  for (ShardNumber shard = 0; shard < count->value_or(0); ++shard) {
    const auto stored = store.get(Family::meta, keys::tail(shard));
    if (!stored) return false;
    const auto tail = *stored ? keys::read_tail_value(**stored) : keys::ShardTail{};
    if (!tail || tail->next > sources[shard]->end.next) return false;
    if (tail->next == 0) continue;
    const auto theirs = sources[shard]->read(tail->next - 1);
    if (!theirs) return tl::unexpected(theirs.error());
    if (theirs->empty() || hash_of(theirs->front()) != tail->last_hash) return false;
  }
  return true;
}

tl::expected<void, std::string> collect_shards(Store& into, const ShardSources& sources,
                                               const Journal& model, const DeriveRecords& derive,
                                               const std::function<std::string()>& obstacle) {
  JournalOptions options;
  options.shard_count = model.shard_count();
  options.version_cache_entries = 0;
  options.clock_us = [] { return CommitStamp{0}; };
  // Only for reading streams and snapshots: it does not learn of the batches below.
  const auto opened = Journal::open(into, options);
  if (!opened) return tl::unexpected(opened.error());
  const Journal& journal = **opened;

  // Kept rows keep changing, so they are read as soon as possible after the ends were fixed.
  WriteBatch last;
  if (auto rows = put_source_rows(into, sources, last); !rows) return rows;
  if (auto identity = put_identity(model, last); !identity) return identity;
  std::vector<keys::ShardTail> begins;
  for (ShardNumber shard = 0; shard < options.shard_count; ++shard) {
    const keys::ShardTail& end = sources[shard]->end;
    begins.push_back(journal.applied_tail(shard));
    last.put(Family::meta, keys::tail(shard), keys::tail_value(end));
    last.put(Family::meta, keys::promise(shard),
             keys::promise_value({shard, end.epoch, 0, end.index}));
  }

  MergedRecords merged{sources, std::move(begins)};
  for (FeedSeq seq = journal.feed_end();;) {
    if (std::string why = obstacle(); !why.empty()) return tl::unexpected(std::move(why));
    auto page = merged.next_page();
    if (!page) return tl::unexpected(page.error());
    if (page->empty()) return write_collected(into, last);
    WriteBatch batch;
    if (auto added = put_page(*std::move(page), journal, derive, seq, batch); !added) return added;
    if (auto written = write_collected(into, batch); !written) return written;
  }
}

}  // namespace usher
