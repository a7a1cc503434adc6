#include "persistence/journal/store_filler.hpp"

#include <map>
#include <utility>

#include "persistence/journal/erasure.hpp"
#include "persistence/journal/kept_copies.hpp"
#include "persistence/journal/kept_rows.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/key_layout.hpp"

namespace usher {
namespace {

std::expected<void, std::string> write_collected(Store& store, const WriteBatch& batch) {
  if (store.write(batch)) return {};
  return std::unexpected("a write failed: " + store.failure().value_or("no reason is known"));
}

// Adds the records with everything that an append would have written for them.
std::expected<void, std::string> put_page(std::vector<MergedRecords::Item> page,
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
                               chain_hash_of(records.back()), 0};
    batch.put(Family::meta, keys::tail(shard), keys::tail_value(tail));
    auto derived = derive(journal, shard, tail.next - records.size(), records);
    if (!derived) return shard_fault(shard, "a record can't be decoded by this version");
    for (auto& change : derived->puts) batch.puts.push_back(std::move(change));
  }
  return {};
}

}  // namespace

std::expected<void, std::string> read_extras(const Journal& model, const ShardSources& sources,
                                             StoreExtras& extras) {
  extras.kept_rows.resize(sources.size());
  for (std::size_t shard = 0; shard < sources.size(); ++shard) {
    const auto& source = sources[shard];
    if (!source) continue;
    auto rows = source->kept_rows();
    if (!rows) return std::unexpected(rows.error());
    extras.kept_rows[shard] = *std::move(rows);
  }
  std::vector<std::string> names{keys::application(), keys::label()};
  for (const ShardNumber shard : model.held_shards()) names.push_back(keys::members(shard));
  std::vector<std::string> identity;
  for (const std::string& name : names) {
    const auto value = model.store().get(Family::meta, name);
    if (!value) return std::unexpected<std::string>("the local store can't be read");
    if (const auto& stored = *value) identity.insert(identity.end(), {name, *stored});
  }
  extras.identity = std::move(identity);
  return {};
}

StoreFiller::StoreFiller(Store& store, std::unique_ptr<Journal> journal, DeriveRecords derive)
    : store_(store),
      journal_(std::move(journal)),
      derive_(std::move(derive)),
      seq_(journal_->feed_end()) {}

std::expected<StoreFiller, std::string> StoreFiller::open(Store& store, ShardNumber shard_count,
                                                          DeriveRecords derive) {
  JournalOptions options;
  options.shard_count = shard_count;
  options.version_cache_entries = 0;
  options.clock_us = [] { return CommitStamp{0}; };
  auto journal = Journal::open(store, options);
  if (!journal) return std::unexpected(journal.error());
  return StoreFiller{store, *std::move(journal), std::move(derive)};
}

std::vector<keys::ShardTail> StoreFiller::begins() const {
  std::vector<keys::ShardTail> tails;
  tails.reserve(journal_->shard_count());
  for (ShardNumber shard = 0; shard < journal_->shard_count(); ++shard)
    tails.push_back(journal_->applied_tail(shard));
  return tails;
}

std::expected<void, std::string> StoreFiller::add(std::vector<MergedRecords::Item> page) {
  if (page.empty()) return {};
  WriteBatch batch;
  return put_page(std::move(page), *journal_, derive_, seq_, batch).and_then([&] {
    return write_collected(store_, batch);
  });
}

std::expected<void, std::string> StoreFiller::finish(const std::vector<keys::ShardTail>& ends,
                                                     const StoreExtras& extras) {
  WriteBatch batch;
  const auto old = store_.scan(Family::views, {keys::row_prefix(kept_views_from, {}), {}});
  for (; old->valid(); old->next()) batch.erase(Family::views, std::string{old->key()});
  if (old->error()) return std::unexpected<std::string>("the collected rows can't be read");
  for (std::size_t i = 0; i + 1 < extras.identity.size(); i += 2)
    batch.put(Family::meta, extras.identity[i], extras.identity[i + 1]);
  for (ShardNumber shard = 0; shard < journal_->shard_count(); ++shard) {
    if (!put_kept_rows(shard, extras.kept_rows.at(shard), batch))
      return shard_fault(shard, "its rows are malformed");
    const keys::ShardTail& end = ends.at(shard);
    batch.put(Family::meta, keys::tail(shard), keys::tail_value(end));
    batch.put(Family::meta, keys::promise(shard),
              keys::promise_value({shard, end.epoch, 0, end.index}));
  }
  return write_collected(store_, batch);
}

std::expected<void, std::string> collect_shards(Store& into, const ShardSources& sources,
                                                const Journal& model, const DeriveRecords& derive,
                                                const std::function<std::string()>& obstacle) {
  auto filler = StoreFiller::open(into, model.shard_count(), derive);
  if (!filler) return std::unexpected(filler.error());
  // Kept rows keep changing, so they are read as soon as possible after the ends were fixed.
  StoreExtras extras;
  if (auto read = read_extras(model, sources, extras); !read) return read;
  std::vector<keys::ShardTail> ends;
  ends.reserve(sources.size());
  for (const auto& source : sources) ends.push_back(source.value().end);
  for (MergedRecords merged{sources, filler->begins()};;) {
    if (std::string why = obstacle(); !why.empty()) return std::unexpected(std::move(why));
    auto page = merged.next_page();
    if (!page) return std::unexpected(page.error());
    if (page->empty()) return filler->finish(ends, extras);
    if (auto added = filler->add(*std::move(page)); !added) return added;
  }
}

}  // namespace usher
