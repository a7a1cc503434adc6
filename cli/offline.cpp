// What operators do to a data directory while no node serves it.
#include "service/offline.hpp"

#include <algorithm>
#include <chrono>
#include <ctime>
#include <format>
#include <fstream>
#include <memory>
#include <nlohmann/json.hpp>
#include <vector>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/membership/membership.hpp"
#include "actors/cluster/membership/small_file.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/ledger/totals/running_totals.hpp"
#include "actors/market/wiring/other_shards.hpp"
#include "actors/market/wiring/restored_shop.hpp"
#include "actors/market/wiring/ticket_shop.hpp"
#include "base/hex.hpp"
#include "cli/commands.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"
#include "persistence/rocksdb/unfinished_directory.hpp"
#include "server/data_directory.hpp"
#include "service/cluster.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace {

using Json = nlohmann::json;

std::string grouped(std::uint64_t number) {  // 1,234,567
  std::string text = std::to_string(number);
  for (auto at = static_cast<std::ptrdiff_t>(text.size()) - 3; at > 0; at -= 3)
    text.insert(static_cast<std::size_t>(at), ",");
  return text;
}

std::string utc(std::int64_t seconds) {
  const auto time = static_cast<std::time_t>(seconds);
  std::tm parts{};
  gmtime_r(&time, &parts);
  char text[sizeof "2024-01-13T02:24:06Z"];
  std::strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &parts);
  return text;
}

std::string text_of(const BackupInfo& info) {
  return std::format("backup {} of {}, {} events", info.number, utc(info.taken_s),
                     grouped(info.records));
}

// Tells whose backups lie in one folder.
std::string shop_of(const BackupInfo& info) { return info.origin == 0 ? "-" : to_hex(info.origin); }

Json to_json(const Finding& finding) {
  Json json{{"what", finding.what}};
  if (finding.shard) json["shard"] = *finding.shard;
  if (finding.offset) json["offset"] = *finding.offset;
  return json;
}

std::string as_json(const VerifyReport& report, const Replay::Tally& counts,
                    std::size_t unknown_buyers) {
  Json findings = Json::array();
  for (const auto& finding : report.findings) findings.push_back(to_json(finding));
  Json json{{"clean", report.is_clean()},
            {"records", report.records},
            {"shards", report.shard_count},
            {"tickets", counts.tickets},
            {"orders",
             {{"live", counts.live_orders},
              {"complete", counts.complete_orders},
              {"cancelled", counts.cancelled_orders}}},
            {"accounts", counts.accounts},
            {"requestKeys", counts.request_keys},
            {"rows", counts.rows},
            {"reminders", counts.reminders},
            {"snapshots", counts.snapshots},
            {"findings", findings}};
  if (counts.unerasable_accounts > 0) json["unerasableAccounts"] = counts.unerasable_accounts;
  if (unknown_buyers > 0) json["buyersWithoutAccount"] = unknown_buyers;
  if (report.held.size() < report.shard_count) json["heldShards"] = report.held;
  if (const auto& replicas = report.replicas)
    json["against"] = {{"alike", replicas->alike},
                       {"onlyHere", replicas->only_here},
                       {"onlyThere", replicas->only_there}};
  // A path may be of any bytes.
  return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string as_text(const VerifyReport& report, const Replay::Tally& counts,
                    std::size_t unknown_buyers) {
  std::string notes;
  if (counts.unerasable_accounts > 0)
    notes += std::format(", {} of them not erasable", counts.unerasable_accounts);
  if (unknown_buyers > 0) notes += std::format(", {} buyers without one", unknown_buyers);
  return text_of(
      report, counts,
      std::format("{} tickets, {} orders ({} live, {} complete, {} cancelled), {} accounts{}",
                  counts.tickets, counts.orders, counts.live_orders, counts.complete_orders,
                  counts.cancelled_orders, counts.accounts, notes));
}

// About what a copy of the store takes; what is in its log is little beside it.
std::uint64_t bytes_of_tables(const std::filesystem::path& data) {
  std::uint64_t bytes = 0;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::recursive_directory_iterator{data, ignored})
    if (entry.path().extension() == ".sst") bytes += entry.file_size(ignored);
  return bytes;
}

// In an empty folder; and looks through all of it, as it is on the disk then.
std::expected<void, std::string> make_in_shards(const Journal& from, ShardNumber shards,
                                                const std::filesystem::path& folder) {
  Progress progress{"rebuild"};
  const auto at = [&](std::uint64_t done) { progress.at(done, 3 * from.feed_end()); };
  {
    RocksdbOptions options;
    options.syncs = false;
    const auto store = RocksdbStore::open(folder, options);
    if (!store) return std::unexpected(store.error());
    if (auto copied = copy_in_shards(from, **store, shards, at); !copied) return copied;
  }
  const auto store = RocksdbStore::open(folder);
  if (!store) return std::unexpected(store.error());
  Replay replay;
  const auto report = verify_all(
      **store, replay, [&](std::uint64_t done, std::uint64_t) { at(2 * from.feed_end() + done); });
  if (!report.is_clean()) return std::unexpected(text_of(report.findings.front()));
  return {};
}

// Payouts rely on the stored totals, so these must agree with the events.
std::vector<Finding> check_stored_totals(const std::filesystem::path& data) {
  if (std::error_code ignored; !std::filesystem::exists(totals_folder(data), ignored)) return {};
  const auto store = open_to_look<TicketShop>(data);
  if (!store) return {{{}, {}, "the stored totals can't be checked"}};
  const auto journal = open_journal_of<TicketShop>(*store);
  if (!journal) return {{{}, {}, journal.error()}};
  if (!*journal) return {};
  RunningTotals totals{**journal, /*counts_tests=*/true, totals_folder(data)};
  std::vector<Finding> findings;
  for (const ShardNumber shard : (*journal)->held_shards())
    if (totals.has_wrong_checkpoint(shard))
      findings.push_back({shard, {}, "P6: the stored totals or names differ from the replay"});
  return findings;
}

}  // namespace

int verify(const std::filesystem::path& data, const std::filesystem::path& against, bool json) {
  bool is_clean = true;
  const auto text = [&](VerifyReport report, const Replay::Tally& counts) {
    if (report.is_clean()) report.findings = check_stored_totals(data);
    std::size_t unknown_buyers = 0;
    for (const auto& orphan : counts.orphans.found(report.shard_count, report.held)) {
      ++unknown_buyers;
      if (!orphan.is_recent) continue;
      report.findings.push_back({{},
                                 {},
                                 "order " + orphan.order.hex() + " is paid, but the account " +
                                     orphan.buyer.text + " of its buyer is missing"});
    }
    for (std::string& fault : counts.baskets.missing_orders(report.shard_count, report.held))
      report.findings.push_back({{}, {}, std::move(fault)});
    is_clean = report.is_clean();
    return json ? as_json(report, counts, unknown_buyers) : as_text(report, counts, unknown_buyers);
  };
  const int status = verify_directory<TicketShop>(data, against, text);
  return is_clean ? status : 1;
}

int rebuild(const std::filesystem::path& data) {
  // Snapshots are sent to other nodes, which may still run the previous release.
  if (const auto membership = read_membership(data).value_or(std::nullopt))
    cluster_version = std::max(membership->standing.version, link_version_min);
  if (const int status = rebuild_directory<TicketShop>(data); status != 0) return status;
  std::error_code failed;
  std::filesystem::remove_all(totals_folder(data), failed);
  return failed ? fail("can't delete " + totals_folder(data).string() + ": " + failed.message())
                : 0;
}

int rebuild_in_shards(const std::filesystem::path& data, std::uint16_t shards,
                      const std::filesystem::path& to) {
  if (is_in(to, data))
    return fail("--to " + to.string() + ": must not be inside the data directory");
  if (why_not_alone(data))
    return fail(data.string() +
                " belongs to a cluster; all nodes must be resharded together (see "
                "docs/operating/cluster.md)");
  const auto store = open_to_change<TicketShop>(data);  // so that no node starts on it meanwhile
  if (!store) return 1;
  JournalOptions of_shards;
  of_shards.checks_feed = false;  // it is made anew
  const auto journal = open_journal_of<TicketShop>(*store, of_shards);
  if (!journal) return fail(journal.error());
  if (!*journal) return fail("nothing was ever written to " + data.string());
  if (!(*journal)->holds_all())
    return fail(data.string() + " holds only some shards: restore a backup and reshard that");
  // What waits for other nodes to agree counts for who is alone, as at a start.
  std::vector<LogPlace> ends;
  for (ShardNumber shard = 0; shard < (*journal)->shard_count(); ++shard)
    ends.push_back((*journal)->log_end(shard));
  (*journal)->apply(ends);

  const auto place = PlaceAside::make(to, bytes_of_tables(data));
  if (!place) return fail(place.error());
  const auto made = make_in_shards(**journal, shards, (*place)->path());
  if (!made) return fail(made.error() + ". " + data.string() + " is unchanged");
  // Who has JWT_KEY needs no such file. Without it a start makes a new key: everybody is signed
  // out, and no webhook's secret can be read.
  const auto key = data / "jwt_key";
  std::error_code ignored;
  if (std::filesystem::exists(key, ignored) && !std::filesystem::exists(to / "jwt_key", ignored)) {
    std::string bytes;
    if (std::ifstream in{key}; !std::getline(in, bytes)) return fail("can't read " + key.string());
    if (const auto copied = replace_file((*place)->path() / "jwt_key", bytes); !copied)
      return fail(copied.error());
  }
  if (const auto moved = (*place)->move_up(); !moved) return fail(moved.error());
  return print_only(
      std::format("wrote {} events in {} shards to {}, and verified them; start a node there with "
                  "journal.shard_count = {}\n",
                  grouped((*journal)->feed_end()), shards, to.string(), shards));
}

int backup(const std::filesystem::path& data, const std::filesystem::path& backups,
           std::size_t kept_max) {
  if (const auto why = why_not_there(data, backups); !why.empty())
    return fail("--to " + backups.string() + ": " + why);
  const auto store = open_to_change<TicketShop>(data);
  if (!store) return 1;
  // A node that holds every shard again gets its feed back when its journal is opened.
  if (why_not_alone(data)) (void)open_journal_of<TicketShop>(*store);
  const auto done = store->backup(backups, static_cast<unsigned>(kept_max));
  if (!done) return fail(done.error());
  std::string text = "backed up " + data.string() + " to " + backups.string() + ": " +
                     text_of(done->backup) + "\n";
  if (why_not_alone(data))
    text +=
        "this is one node of a cluster: the backup lacks writes acknowledged while the node was "
        "stopped or lagging. For a complete backup, use `usher backup --node` on a running node\n";
  for (const auto& table : done->renewed)
    text +=
        table +
        " of the earlier backups was damaged and has been copied again: check the backup disk\n";
  if (std::error_code ignored; std::filesystem::exists(data / "jwt_key", ignored))
    text += "backups do not contain the session key: save " + (data / "jwt_key").string() +
            " separately, or a restore invalidates all sessions\n";
  for (const auto number : done->removed)
    text += std::format("removed backup {}: {} newer ones are kept\n", number, kept_max);
  for (const auto& spared : done->spared)
    text += "kept " + text_of(spared) +
            ": it holds more events than any newer backup. Delete it with `usher backup remove`\n";
  return print_only(text);
}

int list_backups(const std::filesystem::path& backups, bool json) {
  const auto found = RocksdbStore::backups_in(backups);
  if (!found) return fail(found.error());
  if (json) {
    Json all = Json::array();
    for (const auto& info : *found)
      all.push_back(info.is_whole ? Json{{"number", info.number},
                                         {"taken", utc(info.taken_s)},
                                         {"shop", shop_of(info)},
                                         {"bytes", info.bytes},
                                         {"events", info.records},
                                         {"shardEnds", info.shard_ends}}
                                  : Json{{"number", info.number}, {"isDamaged", true}});
    return print_only(all.dump(2) + "\n");
  }
  if (found->empty()) return print_only("no backups in " + backups.string() + "\n");
  constexpr std::string_view row = "{:>6}  {:<20}  {:<8}  {:>16}  {:>16}\n";
  std::string text = std::format(row, "number", "taken", "shop", "events", "bytes");
  for (const auto& info : *found) {
    if (info.is_whole)
      text += std::format(row, info.number, utc(info.taken_s), shop_of(info), grouped(info.records),
                          grouped(info.bytes));
    else
      text += std::format("{:>6}  damaged: a file is missing or truncated\n", info.number);
  }
  return print_only(text);
}

int remove_backup(const std::filesystem::path& backups, std::uint32_t number) {
  const auto found = RocksdbStore::backups_in(backups);
  if (!found) return fail(found.error());
  if (std::none_of(found->begin(), found->end(),
                   [number](const BackupInfo& info) { return info.number == number; }))
    return fail(
        std::format("there is no backup {} in {}; `usher backup list` shows the available backups",
                    number, backups.string()));
  const auto removed = RocksdbStore::remove_backup(backups, number);
  if (!removed) return fail(removed.error());
  return print_only(std::format("removed backup {} of {}\n", number, backups.string()));
}

int restore(const std::filesystem::path& backups, const std::filesystem::path& data,
            std::optional<std::uint32_t> number) {
  if (const auto why = why_no_backups(backups); !why.empty())
    return fail(backups.string() + ": " + why);
  if (const auto why = why_not_there(data, backups); !why.empty())
    return fail(data.string() + ": " + why);
  const auto done = RocksdbStore::restore(backups, data, number, begin_restored_shop);
  if (!done) return fail(done.error());
  std::string text = "restored " + text_of(*done) + " to " + data.string() +
                     "; check it with: usher verify " + data.string() + "\n";
  if (number) return print_only(text);
  // Of nodes that were backed up one after the other the last may have been behind.
  const auto all = RocksdbStore::backups_in(backups);
  for (const auto& each : all.value_or(std::vector<BackupInfo>{}))
    if (each.origin == done->origin && each.records > done->records)
      text += std::format("{}, holds more events: --backup {} restores that one\n", text_of(each),
                          each.number);
  return print_only(text);
}

}  // namespace usher::cli
