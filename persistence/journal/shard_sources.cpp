#include "persistence/journal/shard_sources.hpp"

#include <algorithm>
#include <format>
#include <tuple>

#include "persistence/journal/erasure.hpp"
#include "persistence/journal/kept_copies.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/key_layout.hpp"

namespace usher {
namespace {

constexpr std::size_t source_piece_bytes = 128 << 10;  // buffered per shard
constexpr std::size_t merged_page_bytes = 1 << 20;

}  // namespace

std::unexpected<std::string> shard_fault(ShardNumber shard, std::string_view what) {
  return std::unexpected(std::format("shard {}: {}", shard, what));
}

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

std::expected<ShardSource, std::string> cut_after(CommitStamp last, ShardNumber shard,
                                                  ShardSource source,
                                                  const keys::ShardTail& earlier) {
  if (source.end.stamp <= last) return source;
  keys::ShardTail end{earlier.next, source.end.epoch, earlier.stamp, earlier.last_hash,
                      source.end.index};
  for (bool is_found = false; !is_found;) {
    const auto records = source.read(end.next);
    if (!records) return std::unexpected(records.error());
    if (records->empty()) return shard_fault(shard, "records are missing");
    for (const std::string& bytes : *records) {
      const auto record = decode_record(bytes, shard, end.next);
      if (!record || record->previous_hash != end.last_hash)
        return shard_fault(shard, std::format("a record is damaged at offset {}", end.next));
      is_found = record->time > last;
      if (is_found) break;
      end = {end.next + 1, end.epoch, record->time, chain_hash_of(bytes), end.index};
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

std::expected<void, std::string> MergedRecords::refill(ShardNumber shard) {
  const ShardSource& source = *sources_[shard];
  keys::ShardTail& at = read_[shard];
  auto& buffer = buffers_[shard];
  if (buffer.empty() && at.next < source.end.next) {
    auto records = source.read(at.next);
    if (!records) return std::unexpected(records.error());
    for (std::string& bytes : *records) {
      auto record = decode_record(bytes, shard, at.next);
      if (!record || record->previous_hash != at.last_hash) break;
      at.last_hash = chain_hash_of(bytes);
      ++at.next;
      buffer.push_back({*std::move(record), std::move(bytes)});
    }
  }
  if (!buffer.empty())
    heads_.emplace(buffer.front().record.time, shard);
  else if (at.next != source.end.next || at.last_hash != source.end.last_hash)
    return shard_fault(shard,
                       std::format("the records are damaged or missing at offset {}", at.next));
  return {};
}

std::expected<std::vector<MergedRecords::Item>, std::string> MergedRecords::next_page() {
  if (!std::exchange(has_begun_, true))
    for (std::size_t shard = 0; shard < sources_.size(); ++shard)
      if (auto filled = refill(static_cast<ShardNumber>(shard)); !filled)
        return std::unexpected(filled.error());
  std::vector<Item> page;
  for (std::size_t bytes = 0; bytes < merged_page_bytes && !heads_.empty();) {
    const ShardNumber shard = heads_.begin()->second;
    heads_.erase(heads_.begin());
    bytes += page.emplace_back(std::move(buffers_[shard].front())).bytes.size();
    buffers_[shard].pop_front();
    if (auto filled = refill(shard); !filled) return std::unexpected(filled.error());
  }
  return page;
}

std::expected<bool, std::string> is_continued_by(const Store& store, const ShardSources& sources) {
  const auto count = Journal::stored_shard_count(store);
  if (!count || (*count && **count != sources.size())) return false;
  for (ShardNumber shard = 0; shard < count->value_or(0); ++shard) {
    const auto stored = store.get(Family::meta, keys::tail(shard));
    if (!stored) return false;
    const auto tail = *stored ? keys::read_tail_value(**stored) : keys::ShardTail{};
    if (!tail || tail->next > sources[shard]->end.next) return false;
    if (tail->next == 0) continue;
    const auto theirs = sources[shard]->read(tail->next - 1);
    if (!theirs) return std::unexpected(theirs.error());
    if (theirs->empty() || chain_hash_of(theirs->front()) != tail->last_hash) return false;
  }
  return true;
}

}  // namespace usher
