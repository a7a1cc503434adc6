// `usher export`: the events of one stopped node, or of several that together hold every shard.
#include <memory>
#include <vector>

#include "actors/cluster/membership/membership.hpp"
#include "actors/market/listings/hidden_listings.hpp"
#include "actors/market/wiring/ticket_shop.hpp"
#include "cli/commands.hpp"
#include "http/views/export_view.hpp"
#include "persistence/journal/shard_sources.hpp"
#include "persistence/wal/dropped_shards.hpp"
#include "server/label.hpp"
#include "service/offline.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace {

struct ExportedDirectory {
  std::unique_ptr<RocksdbStore> store;
  std::unique_ptr<Journal> journal;
};

int export_feed(const Journal& journal, http::ExportView& view) {
  constexpr std::size_t page_records = 1'000;
  Output out;
  for (FeedSeq after = 0;;) {
    const auto records = journal.read_feed(after, page_records);
    if (!records) return out.finish(fail("the feed cannot be read; run `usher verify`"));
    for (const auto& record : *records) {
      after = record.seq;
      out.print(view.lines_of(feed_entry(record)));
    }
    if (out.failed() || records->size() < page_records) return out.finish(0);
  }
}

int export_merged(const std::vector<ExportedDirectory>& directories, http::ExportView& view) {
  ShardSources sources(directories.front().journal->shard_count());
  for (const auto& each : directories) {
    if (each.journal->shard_count() != sources.size())
      return fail("the directories have different shard counts");
    for (const ShardNumber shard : each.journal->held_shards())
      if (each.journal->log_end(shard).index > 0)  // else its first transfer had not finished
        keep_most_advanced(sources[shard], local_source(*each.journal, shard));
  }
  if (const ShardSet missing = missing_shards(sources); !missing.empty())
    return fail("shards " + shard_ranges(missing) +
                " are stored on other nodes. Name their data directories too, or restore a backup "
                "into a new directory and export that");
  Output out;
  MergedRecords merged{sources};
  for (FeedSeq seq = 0;;) {
    auto page = merged.next_page();
    if (!page) return out.finish(fail(page.error() + "; run `usher verify`"));
    for (auto& item : *page)
      out.print(view.lines_of(feed_entry(FeedRecord{++seq, std::move(item.record)})));
    if (out.failed() || page->empty()) return out.finish(0);
  }
}

// 0: the directory belongs to no cluster.
StoreId cluster_of_directory(const std::filesystem::path& data) {
  const auto membership = read_membership(data).value_or(std::nullopt);
  return membership && !membership->standing.stores.empty() ? membership->standing.stores.front()
                                                            : 0;
}

}  // namespace

int export_events(const std::vector<std::string>& paths) {
  std::vector<ExportedDirectory> directories;
  for (const std::string& path : paths) {
    auto store = open_to_look<TicketShop>(path);
    if (!store) return 1;
    const StoreId cluster = cluster_of_directory(path);
    if (&path != &paths.front() && (cluster == 0 || cluster != cluster_of_directory(paths.front())))
      return fail(paths.front() + " and " + path + " are not nodes of the same cluster");
    auto journal = open_journal_of<TicketShop>(*store);
    if (!journal) return fail(journal.error());
    if (*journal) directories.push_back({std::move(store), *std::move(journal)});
  }
  if (directories.empty()) return 0;
  const Journal& first = *directories.front().journal;
  const auto label = Journal::stored_label(first.store());
  if (!label) return fail(label.error());
  const Currency* currency = currency_of_label(*label);
  if (!currency) return fail("the data uses a currency that this version does not support");
  for (const auto& each : directories)
    if (!load_takedowns(*each.journal)) return fail("the lists cannot be read; run `usher verify`");
  http::ExportView view{*currency};
  return directories.size() == 1 && first.has_feed() ? export_feed(first, view)
                                                     : export_merged(directories, view);
}

}  // namespace usher::cli
