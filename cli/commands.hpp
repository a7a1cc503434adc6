// The commands of the binary beside `serve`: each reads its arguments from main and gives the exit
// status: 0 done, 1 found something wrong or failed, 2 wrong usage.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "config/config.hpp"
#include "server/serve.hpp"

namespace usher::cli {

// Checks a data directory offline against every promise that it can show. `json`: a report on
// standard output instead of text.
// `against`: another replica's directory, to be compared with; empty: none.
int verify(const std::filesystem::path& data, const std::filesystem::path& against, bool json);

// Writes each public event as a line of JSON, in feed order, to standard output.
// Several directories of one cluster are merged by time.
int export_events(const std::vector<std::string>& paths);

// Writes the ledger's entries to standard output, from stopped nodes or from a running one.
struct LedgerExport {
  std::vector<std::string> data;  // as for export_events
  std::string node;               // instead of `data`
  std::string format;             // csv or hledger
  bool is_for_venue = false;      // even if the shop is not set up as one
  std::string time_zone;          // empty: the shop's
};
int export_ledger(const LedgerExport& wanted);

// A running node's answer to a GET with USHER_OPERATOR_TOKEN. It waits while the node is busy.
struct NodeAnswer {
  std::string body;
  std::optional<std::string> next;  // the path of the next page
};
std::expected<NodeAnswer, std::string> read_from_node(const std::string& node,
                                                      const std::string& path);

// Payments in doubt of a running node, as JSON lines: asked over HTTP with USHER_OPERATOR_TOKEN.
int list_unsettled(const std::string& node);

// Compares the gateway with the journal on a running node. Exits with 1 if they differ.
int reconcile_payments(const std::string& node, bool is_original_stopped);
// The status of the node's reconciliation, as JSON.
std::expected<std::string, std::string> ask_reconciliation(const std::string& node, bool start,
                                                           bool is_original_stopped);

// What an operator has found out about one of them; recorded in the order's history.
struct Settlement {
  std::string node;  // its address
  std::string order;
  std::string payment;
  std::string verdict;  // captured, not_charged, refunded
  std::string charge;   // the gateway's name for the money that was captured
  std::string note;
  bool despite_dispute = false;
};
int settle(const Settlement& settlement);

// The tokens by which services reach subscriptions; of a running node, likewise.
struct TokenRequest {
  std::string node;
  std::string service;
  std::vector<std::string> subjects;  // patterns; empty: all
  std::vector<std::string> scopes;    // empty: subscriptions
  std::int64_t expires_in_ms = 0;
};
// Prints it: nobody can show it again.
int create_token(const TokenRequest& request);
int list_tokens(const std::string& node);
int revoke_token(const std::string& node, const std::string& id_or_token);
// The cluster of a running node: its nodes, who leads, and who lags. Or its answer as it is, JSON.
int cluster_status(const std::string& address, bool json);
// What its nodes have in their logs about one request, by time. Likewise.
int explain_request(const std::string& address, const std::string& id, bool json);
// What an operator wants of the nodes of a cluster (actors/cluster/membership/node_changes.hpp).
struct Changing {
  std::string node;  // its address: who is asked
  bool undo = false;
  bool json = false;
  std::int64_t wait_ms_max =
      0;  // until it is done, saying how far it is; 0: until it is agreed upon
};
int add_node(const Changing& changing, const std::string& added);
int replace_node(const Changing& changing, std::uint16_t number);
int drain_node(const Changing& changing, std::uint16_t number);
int remove_node(const Changing& changing, std::uint16_t number);
int balance_leads(const Changing& changing);
int set_replicas(const Changing& changing, const std::string& replicas);  // "3", "5" or "all"
// `shard`: its number, or the id of a ticket in it.
int move_shard(const Changing& changing, const std::string& shard, std::uint16_t to);
// The node that is asked goes on without the others (service/cluster/forcing.hpp).
int force_node(const Changing& changing, bool accepts_loss);
// Restarts its nodes one after the other, by number.
struct Rolling {
  std::string node;                    // its address: who says how the others are
  std::vector<std::string> command;    // restarts one: {node} is its number, {host} its machine
  std::uint16_t from = 1;              // the first
  std::int64_t wait_ms_max = 600'000;  // for each
  bool json = false;                   // a report at its end; all else goes to standard error then
};
int roll(const Rolling& rolling);
// Whether they hold the same records. Of one: all that are beside it.
int verify_nodes(const std::vector<std::string>& nodes, bool json);

// Drops and rebuilds what is derived: rows, reminders, snapshots.
int rebuild(const std::filesystem::path& data);
// Makes `to` (which must not exist, or be empty) of the events of `data`, in so many shards.
int rebuild_in_shards(const std::filesystem::path& data, std::uint16_t shards,
                      const std::filesystem::path& to);

// Adds an incremental backup of a stopped node's data directory to `backups`, and removes old ones
// beyond `kept_max`.
int backup(const std::filesystem::path& data, const std::filesystem::path& backups,
           std::size_t kept_max);
// Asks a running node for one, over HTTP with USHER_OPERATOR_TOKEN.
int backup_node(const std::string& address);
int list_backups(const std::filesystem::path& backups, bool json);
int remove_backup(const std::filesystem::path& backups, std::uint32_t number);

// Makes `data` (which must not exist, or be empty) of a backup; nullopt: the newest.
int restore(const std::filesystem::path& backups, const std::filesystem::path& data,
            std::optional<std::uint32_t> number);

struct ArchiveChoice {
  std::string url;
  std::string chain;    // empty: the one that was written last
  std::string max_age;  // for a check: a duration, or empty for any
};
// An ISO 8601 time with its zone, in milliseconds since 1970.
std::optional<std::int64_t> parse_instant(const std::string& text);
// Makes `data` from an archive. `until` is in milliseconds since 1970; nullopt: all that it has.
int restore_archive(const ArchiveChoice& choice, std::optional<std::int64_t> until,
                    const std::filesystem::path& data);
// Lists the chains, and reads all of the chosen one.
int check_archive(const ArchiveChoice& choice);

}  // namespace usher::cli
