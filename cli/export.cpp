// `usher export`: the events of one stopped node, or of several that together hold every shard.
#include <vector>

#include "actors/market/tickets/hidden_listings.hpp"
#include "cli/commands.hpp"
#include "cli/stopped_nodes.hpp"
#include "http/events/export_view.hpp"
#include "persistence/journal/shard_sources.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace {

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
    for (const ShardNumber shard : each.journal->held_shards())
      if (each.journal->log_end(shard).index > 0)  // else its first transfer had not finished
        keep_most_advanced(sources[shard], local_source(*each.journal, shard));
  }
  if (const ShardSet missing = missing_shards(sources); !missing.empty())
    return fail_for_missing(missing);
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

}  // namespace

int export_events(const std::vector<std::string>& paths) {
  const auto nodes = open_stopped_nodes(paths);
  if (!nodes) return 1;
  const auto& directories = nodes->directories;
  if (directories.empty()) return 0;
  const Journal& first = *directories.front().journal;
  for (const auto& each : directories)
    if (!load_takedowns(*each.journal)) return fail("the lists cannot be read; run `usher verify`");
  http::ExportView view{nodes->currency};
  return directories.size() == 1 && first.has_feed() ? export_feed(first, view)
                                                     : export_merged(directories, view);
}

}  // namespace usher::cli
