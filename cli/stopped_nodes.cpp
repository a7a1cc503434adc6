#include "cli/stopped_nodes.hpp"

#include "actors/cluster/membership/membership.hpp"
#include "actors/market/wiring/ticket_shop.hpp"
#include "persistence/wal/dropped_shards.hpp"
#include "server/label.hpp"
#include "service/offline.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace {

// 0: the directory belongs to no cluster.
StoreId cluster_of_directory(const std::filesystem::path& data) {
  const auto membership = read_membership(data).value_or(std::nullopt);
  return membership && !membership->standing.stores.empty() ? membership->standing.stores.front()
                                                            : 0;
}

}  // namespace

std::optional<StoppedNodes> open_stopped_nodes(const std::vector<std::string>& paths) {
  const auto refuse = [](const std::string& why) {
    fail(why);
    return std::nullopt;
  };
  StoppedNodes nodes;
  for (const std::string& path : paths) {
    auto store = open_to_look<TicketShop>(path);
    if (!store) return std::nullopt;
    const StoreId cluster = cluster_of_directory(path);
    if (&path != &paths.front() && (cluster == 0 || cluster != cluster_of_directory(paths.front())))
      return refuse(paths.front() + " and " + path + " are not nodes of the same cluster");
    auto journal = open_journal_of<TicketShop>(*store);
    if (!journal) return refuse(journal.error());
    if (*journal) nodes.directories.push_back({std::move(store), *std::move(journal)});
  }
  if (nodes.directories.empty()) return nodes;
  const Journal& first = *nodes.directories.front().journal;
  for (const ExportedDirectory& each : nodes.directories)
    if (each.journal->shard_count() != first.shard_count())
      return refuse("the directories have different shard counts");
  const auto label = Journal::stored_label(first.store());
  if (!label) return refuse(label.error());
  const Currency* currency = currency_of_label(*label);
  if (!currency) return refuse("the data uses a currency that this version does not support");
  nodes.currency = *currency;
  return nodes;
}

int fail_for_missing(const ShardSet& shards) {
  return fail("shards " + shard_ranges(shards) +
              " are stored on other nodes. Name their data directories too, or restore a backup "
              "into a new directory and export that");
}

}  // namespace usher::cli
