#include "cli/command_set.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <format>
#include <optional>
#include <string>

#include "actors/market/shows/local_time.hpp"
#include "base/host_port.hpp"
#include "base/text.hpp"
#include "cli/commands.hpp"
#include "cli/setup/setup.hpp"
#include "config/formats.hpp"
#include "config/settings.hpp"
#include "config/units.hpp"
#include "server/data_directory.hpp"
#include "service/process/output.hpp"

namespace usher::cli {

int wrong_usage(const std::string& why) {
  std::fprintf(stderr, "usher: %s\n", why.c_str());
  return exit_usage;
}

namespace {

constexpr const char* version_text = "usher " USHER_VERSION;

// ---- what several commands take

// An empty name is a variable of a script that is not set, not a folder. Without quotes the next
// option stands in its place.
const CLI::Validator is_named{[](const std::string& name) -> std::string {
                                if (name.starts_with("--"))
                                  return "must not be empty, and " + name + " is an option";
                                return name.empty() ? "must not be empty" : "";
                              },
                              ""};

// CLI11 reads 010 as eight and 0x10 as sixteen, and then another backup is removed, or another
// node, than the one that was meant.
const CLI::Validator as_decimal{
    [](std::string& number) {
      if (number.empty() || number.find_first_not_of("0123456789") != std::string::npos)
        return number + ": must be a whole number";
      number.erase(0, std::min(number.find_first_not_of('0'), number.size() - 1));
      return std::string{};
    },
    ""};

// 'ticket:*, order:*', as people type lists.
const CLI::Validator without_blanks{[](std::string& item) {
                                      item = std::string{trimmed(item)};
                                      return std::string{};
                                    },
                                    ""};

const CLI::Validator is_node{
    [](const std::string& address) {
      return base_url(completed_url(address))
                 ? std::string{}
                 : address + ": must be the address of a node, such as http://127.0.0.1:3000";
    },
    ""};

void take_path(CLI::App* command, const char* name, std::string& path, const char* which) {
  command->add_option(name, path, which)->required()->check(is_named);
}

constexpr const char* running_node =
    "Node URL, such as http://127.0.0.1:3000; USHER_OPERATOR_TOKEN must be set";
constexpr const char* any_node =
    "URL of any node, such as http://127.0.0.1:3000; USHER_OPERATOR_TOKEN must be set";

void take_node(CLI::App* command, std::string& node, const char* which) {
  command->add_option("--node", node, which)
      ->option_text("URL")
      ->required()
      ->check(is_named)
      ->check(is_node);
}

// ---- a node

struct Flag {
  const char* name;
  const char* key;
  const char* value;
  const char* help;
};
// The settings that have a flag of their own; every other one is reached by --set KEY=VALUE.
constexpr Flag flags[] = {
    {"--listen", "server.listen", "HOST:PORT", "HTTP listen address; port 0 picks a free port"},
    {"--order-ttl", "orders.lifetime", "DURATION", "Reservation lifetime, such as 15m or 30s"},
    {"--tls-cert", "tls.cert", "FILE", "Certificate chain (PEM); enables HTTPS"},
    {"--tls-key", "tls.key", "FILE", "Private key of the certificate (PEM)"},
    {"--web", "web.folder", "FOLDER", "Web client directory; empty serves the API only"},
};

// Variables of a script that are not set: the node would serve without TLS, or a shop of its own.
constexpr std::string_view slips[] = {
    "tls.cert=", "tls.key=", "cluster.first_nodes=", "cluster.join="};

struct ToldServe {
  std::string config_file, data = "data", backups;
  std::vector<Override> flags;
  std::vector<std::string> sets;
  bool production = false, expect_data = false, only_checks = false;
};

// Throws nothing: a node says in its log what ends it.
int run_serve(const ToldServe& told) noexcept {
  std::vector<Override> overrides = told.flags;
  for (const auto& set : told.sets) {
    const auto equals = set.find('=');
    if (equals == std::string::npos) return wrong_usage("--set " + set + ": must be KEY=VALUE");
    if (std::ranges::find(slips, set) != std::end(slips))
      return wrong_usage("--set " + set + ": must not be empty");
    overrides.push_back({"--set", set.substr(0, equals), set.substr(equals + 1)});
  }
  const auto config = told.config_file.empty() ? parse_config("", "defaults", overrides)
                                               : load_config(told.config_file, overrides);
  if (!config) {
    std::fprintf(stderr, "%s\n", to_text(config.error()).c_str());
    return exit_usage;
  }
  return cli::serve(
      {*config, told.config_file, told.data,
       told.backups.empty() ? beside(told.data, ".backups") : std::filesystem::path{told.backups},
       told.production, told.expect_data, told.only_checks});
}

void add_serve(CommandSet& all) {
  auto [serve, told] = all.add<ToldServe>(&all.app(), "serve", "Run a node", run_serve);
  serve
      ->add_option("--config", told.config_file,
                   "Settings file (TOML); config/usher.toml lists all settings")
      ->check(is_named)
      ->option_text("FILE");
  serve->add_option("--data", told.data, "Data directory; created if missing")
      ->capture_default_str()
      ->check(is_named)
      ->option_text("FOLDER [data]");
  serve->add_option("--backups", told.backups, "Where `usher backup --node` puts its backups")
      ->check(is_named)
      ->option_text("FOLDER [DATA.backups]");
  for (const Flag& flag : flags) {
    const auto override_it = [&flag, &overrides = told.flags](const std::string& value) {
      overrides.push_back({flag.name, flag.key, value});
    };
    auto* const option = serve->add_option_function<std::string>(flag.name, override_it, flag.help);
    option->option_text(flag.value);
    // A certificate whose variable is not set would mean: without TLS.
    if (flag.value == std::string_view{"FILE"}) option->check(is_named);
  }
  serve->add_option("--set", told.sets, "Override a setting of the file; repeatable")
      ->option_text("KEY=VALUE")
      ->expected(1)
      ->take_all();
  serve->add_flag("--expect-data", told.expect_data,
                  "Refuse to start unless the data directory already holds a store");
  serve->add_flag("--production", told.production,
                  "Start only as a live shop; a live STRIPE_KEY implies this");
  serve->add_flag("--check", told.only_checks,
                  "Check the settings and secrets, and exit; the node may be running");
  serve->add_flag_callback(
      "--demo",
      [&overrides = told.flags] { overrides.push_back({"--demo", "server.profile", "demo"}); },
      "Let a shop with test cards listen beyond loopback");
}

// ---- the data of a stopped one

void add_verify(CommandSet& all) {
  struct Told {
    std::string data, against;
    bool json = false;
  };
  auto [verify, told] =
      all.add<Told>(&all.app(), "verify", "Check a stopped node's data directory",
                    [](const Told& it) { return cli::verify(it.data, it.against, it.json); });
  take_path(verify, "data", told.data, "Data directory (opened read-only)");
  verify
      ->add_option("--against", told.against,
                   "Compare records with another stopped node's data directory")
      ->check(is_named)
      ->option_text("FOLDER");
  verify->add_flag("--json", told.json, "Report as JSON");
}

void add_export(CommandSet& all) {
  struct Told {
    std::vector<std::string> data;
  };
  auto [exports, told] =
      all.add<Told>(&all.app(), "export", "Write a stopped node's public events as JSON lines",
                    [](const Told& it) { return export_events(it.data); });
  exports
      ->add_option("data", told.data,
                   "Data directory (opened read-only), or several that together hold every shard")
      ->required()
      ->check(is_named);
}

int run_ledger_export(const LedgerExport& told) {
  if (told.data.empty() && told.node.empty())
    return wrong_usage("specify a data directory or --node URL");
  if (!told.time_zone.empty() && !is_time_zone(told.time_zone))
    return wrong_usage("--time-zone must be an IANA name such as Europe/Berlin");
  return export_ledger(told);
}

void add_ledger(CommandSet& all) {
  auto* const ledger = all.app().add_subcommand("ledger", "Export the shop's books");
  ledger->require_subcommand(1);
  auto [exports, told] = all.add<LedgerExport>(
      ledger, "export", "Write every entry of the ledger as CSV or as an hledger journal",
      run_ledger_export);
  auto* const stopped =
      exports
          ->add_option(
              "data", told.data,
              "Data directory (opened read-only), or several that together hold every shard")
          ->check(is_named);
  exports->add_option("--node", told.node, running_node)
      ->option_text("URL")
      ->check(is_named)
      ->check(is_node)
      ->excludes(stopped);
  exports->add_option("--format", told.format, "Output format")
      ->option_text("csv|hledger")
      ->required()
      ->check(CLI::IsMember({"csv", "hledger"}));
  exports->add_flag("--venue", told.is_for_venue,
                    "Write income, tax and bank, as is the default with accounts.single_venue");
  exports
      ->add_option("--time-zone", told.time_zone,
                   "The time zone of the dates (default: the shop's)")
      ->option_text("ZONE");
}

void add_rebuild(CommandSet& all) {
  struct Told {
    std::string data, to;
    std::uint16_t shards = 0;
  };
  auto [rebuild, told] =
      all.add<Told>(&all.app(), "rebuild", "Rebuild a stopped node's derived data from its events",
                    [](const Told& it) {
                      return it.shards == 0 ? cli::rebuild(it.data)
                                            : rebuild_in_shards(it.data, it.shards, it.to);
                    });
  take_path(rebuild, "data", told.data, "The data directory");
  auto* const count =
      rebuild
          ->add_option("--shards", told.shards,
                       "Copy into a new directory (--to) with this many shards, and make the "
                       "accounts of earlier releases erasable")
          ->option_text("COUNT")
          ->check(CLI::Range(std::int64_t{1}, find_setting("journal.shard_count")->max))
          ->transform(as_decimal);
  count->needs(rebuild->add_option("--to", told.to, "Directory to create; must be missing or empty")
                   ->check(is_named)
                   ->option_text("FOLDER")
                   ->needs(count));
}

// ---- backups

CLI::App* add_backup(CommandSet& all) {
  struct Told {
    std::string data = "data", backups = "backups", node;
    std::size_t kept_max = BackupSettings{}.kept_max;
  };
  auto [backup, told] = all.add<Told>(
      &all.app(), "backup", "Back up a node, list its backups, or remove one", [](const Told& it) {
        return it.node.empty() ? cli::backup(it.data, it.backups, it.kept_max)
                               : backup_node(it.node);
      });
  backup->require_subcommand(0, 1);
  auto* const stopped =
      backup->add_option("data", told.data, "Data directory of a stopped node [data]")
          ->check(is_named);
  auto* const to = backup->add_option("--to", told.backups, "Backup directory; created if missing")
                       ->check(is_named)
                       ->option_text("FOLDER [backups]");
  auto* const keep =
      backup->add_option("--keep", told.kept_max, "Backups to retain; the oldest are deleted")
          ->option_text(std::format("COUNT [{}]", told.kept_max))
          ->check(CLI::Range(1, 10'000))
          ->transform(as_decimal);
  backup
      ->add_option("--node", told.node,
                   "Back up a running node, such as http://127.0.0.1:3000, using its --backups and "
                   "backup.kept_max; USHER_OPERATOR_TOKEN must be set")
      ->check(is_named)
      ->check(is_node)
      ->option_text("URL")
      ->excludes(stopped)
      ->excludes(to)
      ->excludes(keep);
  return backup;
}

void add_list_backups(CommandSet& all, CLI::App* backup) {
  struct Told {
    std::string backups;
    bool json = false;
  };
  auto [list, told] =
      all.add<Told>(backup, "list", "List the backups of a folder, oldest first",
                    [](const Told& it) { return list_backups(it.backups, it.json); });
  take_path(list, "backups", told.backups, "Backup directory");
  list->add_flag("--json", told.json, "As JSON");
}

void add_remove_backup(CommandSet& all, CLI::App* backup) {
  struct Told {
    std::string backups;
    std::uint32_t number = 0;
  };
  auto [remove, told] =
      all.add<Told>(backup, "remove", "Delete a backup permanently",
                    [](const Told& it) { return remove_backup(it.backups, it.number); });
  take_path(remove, "backups", told.backups, "Backup directory");
  remove->add_option("number", told.number, "Backup number, from `usher backup list`")
      ->required()
      ->transform(as_decimal);
}

struct ToldRestore {
  std::string backups, data, until;
  std::optional<std::uint32_t> number;
  ArchiveChoice from;
};

int execute_restore(const ToldRestore& told) {
  if (told.from.url.empty()) {
    if (told.data.empty())
      return wrong_usage(told.backups.empty() ? "backups is required" : "data is required");
    if (is_archive_url(told.backups))
      return wrong_usage("an archive is restored with: usher restore --from URL DIR");
    return cli::restore(told.backups, told.data, told.number);
  }
  if (told.backups.empty() || !told.data.empty())
    return wrong_usage("with --from, name only the data directory to create");
  const auto until = parse_instant(told.until);
  if (!told.until.empty() && !until)
    return wrong_usage("--until " + told.until +
                       ": must be a time with its zone, such as 2027-06-14T19:30:00Z or "
                       "2027-06-14T21:30+02:00");
  return restore_archive(told.from, until, told.backups);  // the only directory that is named
}

std::string fault_of_archive_url(const std::string& url) {
  if (!url.empty() && is_archive_url(url)) return {};
  return "must be file:///FOLDER, s3://BUCKET/PREFIX or https://HOST/BUCKET/PREFIX";
}

CLI::Option* take_chain(CLI::App* command, std::string& chain) {
  return command->add_option("--chain", chain, "Chain of the archive, from `usher archive check`")
      ->option_text("NAME [the newest]")
      ->check(is_named);
}

void add_archive(CommandSet& all) {
  auto* const group = all.app().add_subcommand("archive", "Work with the continuous archive");
  group->require_subcommand(1);
  auto [check, told] = all.add<ArchiveChoice>(
      group, "check", "List the chains of an archive, and verify the newest", check_archive);
  check->add_option("url", told.url, "The archive, as in archive.url")
      ->required()
      ->check(fault_of_archive_url);
  take_chain(check, told.chain);
  check->add_option("--max-age", told.max_age, "Fail if the archive is further behind than this")
      ->type_name("DURATION")
      ->check([](const std::string& text) {
        return parse_duration_ms(text) ? "" : "must be a duration such as 5m or 2h";
      });
}

void add_restore(CommandSet& all) {
  auto [restore, told] = all.add<ToldRestore>(
      &all.app(), "restore", "Restore a backup or an archive into a new data directory",
      execute_restore);
  restore->add_option("backups", told.backups, "Backup directory; leave it out with --from")
      ->check(is_named);
  restore->add_option("data", told.data, "Data directory to create; must be missing or empty")
      ->check(is_named);
  auto* const from = restore->add_option("--from", told.from.url, "The archive, as in archive.url")
                         ->option_text("URL")
                         ->check(fault_of_archive_url);
  restore->add_option("--until", told.until, "Leave out later events, such as 2027-06-14T19:30:00Z")
      ->option_text("TIME")
      ->check(is_named)
      ->needs(from);
  take_chain(restore, told.from.chain)->needs(from);
  restore->add_option("--backup", told.number, "Backup number, from `usher backup list`")
      ->option_text("NUMBER [the newest]")
      ->transform(as_decimal)
      ->excludes(from);
}

// ---- payments in doubt

void add_payments(CommandSet& all) {
  struct Told {
    std::string node;
    bool is_original_stopped = false;
  };
  auto [payments, told] = all.add<Told>(
      &all.app(), "payments", "List unresolved payments and refunds, oldest first, as JSON lines",
      [](const Told& it) { return list_unsettled(it.node); });
  take_node(payments, told.node, running_node);
  payments->require_subcommand(0, 1);
  auto [reconcile, target] = all.add<Told>(
      payments, "reconcile",
      "Compare the gateway's records with the journal and list every difference",
      [](const Told& it) { return reconcile_payments(it.node, it.is_original_stopped); });
  take_node(reconcile, target.node, running_node);
  reconcile->add_flag("--original-stopped", target.is_original_stopped,
                      "After a restore: no other copy runs, so refund the lost payments");
  // The subcommand has its own --node.
  reconcile->preparse_callback(
      [node = payments->get_option("--node")](std::size_t) { node->required(false); });
}

void add_settle(CommandSet& all) {
  auto [settle, told] = all.add<Settlement>(
      &all.app(), "settle", "Record the outcome of an unresolved payment", cli::settle);
  take_node(settle, told.node, running_node);
  settle->add_option("--order", told.order, "The orderId from `usher payments`")
      ->option_text("ID")
      ->required();
  settle->add_option("--payment", told.payment, "The paymentId from `usher payments`")
      ->option_text("ID")
      ->required();
  settle
      ->add_option("--verdict", told.verdict,
                   "Outcome in the gateway's records: captured, not_charged or refunded")
      ->option_text("VERDICT")
      ->required()
      ->check(CLI::IsMember({"captured", "not_charged", "refunded"}));
  settle->add_option("--charge", told.charge, "The gateway's charge ID, for the verdict captured")
      ->option_text("ID");
  settle->add_flag("--despite-dispute", told.despite_dispute,
                   "Record the verdict refunded although a dispute is undecided");
  settle->add_option("--note", told.note, "Evidence for the verdict; stored in the order's history")
      ->option_text("TEXT")
      ->required();
}

// ---- tokens

struct ToldToken {
  TokenRequest request;
  std::string expires = "90d";
};

int run_create_token(const ToldToken& told) {
  constexpr std::int64_t second_ms = 1'000,
                         longest_ms = 3'650LL * 86'400'000;  // as the node has it
  const auto expires_in_ms = parse_duration_ms(told.expires);
  if (!expires_in_ms || *expires_in_ms < second_ms || *expires_in_ms > longest_ms)
    return wrong_usage("--expires " + told.expires +
                       ": must be a duration such as 12h or 90d, and at most 3650d");
  auto request = told.request;
  request.expires_in_ms = *expires_in_ms;
  return create_token(request);
}

void add_create_token(CommandSet& all, CLI::App* tokens) {
  auto [create, told] = all.add<ToldToken>(
      tokens, "create", "Create a token; it is printed only once, as `token`", run_create_token);
  take_node(create, told.request.node, running_node);
  create
      ->add_option("--service", told.request.service,
                   "Service name; tokens of one service share its subscriptions")
      ->option_text("NAME")
      ->required();
  create
      ->add_option("--subjects", told.request.subjects,
                   "Event subjects the token may read, such as 'ticket:*'")
      ->option_text("SUBJECT... [*]")
      ->delimiter(',')
      ->transform(without_blanks)
      ->take_all();
  create->add_option("--scopes", told.request.scopes, "Scopes to grant")
      ->option_text("SCOPE... [subscriptions]")
      ->delimiter(',')
      ->transform(without_blanks)
      ->take_all();
  create->add_option("--expires", told.expires, "Token lifetime")->option_text("DURATION [90d]");
}

void add_tokens(CommandSet& all) {
  struct Told {
    std::string node, id;
  };
  auto* const tokens =
      all.app().add_subcommand("token", "Manage the tokens that services use to read events");
  tokens->require_subcommand(1);
  add_create_token(all, tokens);
  auto [list, listed] = all.add<Told>(tokens, "list", "List unrevoked tokens as JSON lines",
                                      [](const Told& it) { return list_tokens(it.node); });
  take_node(list, listed.node, running_node);
  auto [revoke, revoked] =
      all.add<Told>(tokens, "revoke", "Revoke a token and close its streams",
                    [](const Told& it) { return revoke_token(it.node, it.id); });
  take_node(revoke, revoked.node, running_node);
  revoke->add_option("id", revoked.id, "Token ID from `usher token list`, or the token itself")
      ->required()
      ->check(is_named);
}

// ---- a cluster

void add_status(CommandSet& all, CLI::App* cluster) {
  struct Told {
    std::string node;
    bool json = false;
  };
  auto [status, told] =
      all.add<Told>(cluster, "status", "Show nodes, shard leaders and replication lag",
                    [](const Told& it) { return cluster_status(it.node, it.json); });
  take_node(status, told.node, any_node);
  status->add_flag("--json", told.json, "As JSON");
}

void add_explain(CommandSet& all, CLI::App* cluster) {
  struct Told {
    std::string node, request;
    bool json = false;
  };
  auto [explain, told] =
      all.add<Told>(cluster, "explain", "Show what all nodes have logged about one request",
                    [](const Told& it) { return explain_request(it.node, it.request, it.json); });
  take_node(explain, told.node, any_node);
  explain->add_option("request", told.request, "Request ID, from the X-Request-Id response header")
      ->option_text("ID")
      ->required()
      ->check(is_named);
  explain->add_flag("--json", told.json, "As JSON");
}

CLI::Option* take_wait(CLI::App* command, std::int64_t& wait_ms, const char* what_for) {
  const auto read = [&wait_ms](const std::string& text) {
    constexpr std::int64_t day_ms =
        86'400'000;  // far more would be no moment of the clock any more
    const auto ms = parse_duration_ms(text);
    if (!ms || *ms > day_ms)
      throw CLI::ValidationError{"--wait " + text,
                                 "must be a duration such as 90s or 10m, and at most 1d"};
    wait_ms = *ms;
  };
  return command->add_option_function<std::string>("--wait", read, what_for)
      ->option_text("DURATION");
}

CLI::Option* take_number(CLI::App* command, const char* name, std::uint16_t& number,
                         const char* which) {
  return command->add_option(name, number, which)
      ->option_text("NUMBER")
      ->check(CLI::Range(1, 65'535))
      ->transform(as_decimal);
}

// Of all commands that change a cluster; each takes some of it.
struct ToldChange : Changing {
  std::string name;  // an address, or a shard
  std::uint16_t number = 0;
  bool accepts_loss = false;
};

std::pair<CLI::App*, ToldChange&> add_change(CommandSet& all, CLI::App* cluster, const char* name,
                                             const char* help, int (*run)(const ToldChange&)) {
  auto [command, told] = all.add<ToldChange>(cluster, name, help, run);
  take_node(command, told.node, any_node);
  take_wait(command, told.wait_ms_max, "Wait up to this long, showing progress");
  command->add_flag("--json", told.json, "As JSON");
  return {command, told};
}

void add_changes_of_nodes(CommandSet& all, CLI::App* cluster) {
  auto [add, added] =
      add_change(all, cluster, "add", "Add a node that was started with cluster.join",
                 [](const ToldChange& it) { return add_node(it, it.name); });
  add->add_option("address", added.name, "Peer address of the joining node (see its log)")
      ->option_text("HOST:PORT")
      ->required()
      ->check(is_named);
  auto [drain, drained] =
      add_change(all, cluster, "drain", "Move leadership and, if possible, replicas off a node",
                 [](const ToldChange& it) { return drain_node(it, it.number); });
  take_number(drain, "number", drained.number, "Node number")->required();
  drain->add_flag("--undo", drained.undo, "Allow the node to lead shards again");
  auto [remove, removed] =
      add_change(all, cluster, "remove", "Remove a node permanently, even if it is down",
                 [](const ToldChange& it) { return remove_node(it, it.number); });
  take_number(remove, "number", removed.number, "Node number")->required();
  auto [replace, replaced] = add_change(
      all, cluster, "replace", "Readmit a node that lost its disk and restarted with an empty one",
      [](const ToldChange& it) { return replace_node(it, it.number); });
  take_number(replace, "number", replaced.number,
              "Node number (its position in cluster.first_nodes)")
      ->required();
}

int run_move(const ToldChange& told) {
  if (told.number == 0 && !told.undo) return wrong_usage("specify --to NUMBER or --undo");
  return move_shard(told, told.name, told.number);
}

void add_changes_of_leads(CommandSet& all, CLI::App* cluster) {
  auto [balance, balanced] =
      add_change(all, cluster, "balance", "Spread shard leadership evenly and undo all moves",
                 [](const ToldChange& it) { return balance_leads(it); });
  balance->add_flag("--undo", balanced.undo, "Let one node lead all shards again until it is busy");
  auto [move, moved] =
      add_change(all, cluster, "move", "Set the preferred leader of a shard", run_move);
  move->add_option("shard", moved.name, "Shard number (from 0), or the ID of a ticket in the shard")
      ->option_text("SHARD")
      ->required()
      ->check(is_named);
  take_number(move, "--to", moved.number, "Number of the preferred leader node")
      ->excludes(move->add_flag("--undo", moved.undo, "Return the shard to automatic placement"));
}

void add_replicas(CommandSet& all, CLI::App* cluster) {
  auto [command, told] = add_change(all, cluster, "replicas", "Set how many nodes hold each shard",
                                    [](const ToldChange& it) { return set_replicas(it, it.name); });
  command->add_option("count", told.name, "3 tolerates one failed node, 5 two, and all a minority")
      ->option_text("3|5|all")
      ->check(CLI::IsMember({"3", "5", "all"}))
      ->required();
}

void add_force(CommandSet& all, CLI::App* cluster) {
  auto [force, told] = all.add<ToldChange>(
      cluster, "force", "Force a single-node cluster after permanent loss of quorum",
      [](const ToldChange& it) { return force_node(it, it.accepts_loss); });
  take_node(force, told.node,
            "Surviving node, such as http://127.0.0.1:3000; USHER_OPERATOR_TOKEN must be set");
  force->add_flag("--accept-loss", told.accepts_loss,
                  "Proceed; without this flag, only report what may be lost");
  force->add_flag("--json", told.json, "As JSON");
}

int run_roll(const Rolling& rolling) {
  const auto names_node = [](const std::string& word) {
    return word.find("{node}") != std::string::npos || word.find("{host}") != std::string::npos;
  };
  const auto& command = rolling.command;
  if (std::none_of(command.begin(), command.end(), names_node))
    return wrong_usage(
        "the command has neither {host} nor {node}: it would always restart the same node");
  return roll(rolling);
}

void add_roll(CommandSet& all, CLI::App* cluster) {
  auto [roll, told] = all.add<Rolling>(
      cluster, "roll", "Restart or upgrade all nodes, one at a time, without downtime", run_roll);
  take_node(roll, told.node, any_node);
  roll->add_option("command", told.command,
                   "Restart command: ssh {host} systemctl restart usher; {node} is the node number")
      ->transform([](const std::string& word) { return word.substr(0, word.find(verbatim_mark)); })
      ->option_text("-- COMMAND...")
      ->required()
      ->take_all();
  take_number(roll, "--from", told.from, "First node to restart, to resume an interrupted roll")
      ->option_text("NUMBER [1]");
  take_wait(roll, told.wait_ms_max, "Time allowed for each node to restart and catch up")
      ->option_text("DURATION [10m]");
  roll->add_flag("--json", told.json, "Report as JSON; other output goes to standard error");
}

void add_verify_nodes(CommandSet& all, CLI::App* cluster) {
  struct Told {
    std::vector<std::string> nodes;
    bool json = false;
  };
  auto [verify, told] =
      all.add<Told>(cluster, "verify", "Compare records across nodes while the cluster is running",
                    [](const Told& it) { return verify_nodes(it.nodes, it.json); });
  verify
      ->add_option("--node", told.nodes,
                   "All node URLs; one is enough if the nodes use one port on separate hosts")
      ->option_text("URL,...")
      ->required()
      ->delimiter(',')
      ->take_all()
      ->check(is_node);
  verify->add_flag("--json", told.json, "Report as JSON");
}

void add_cluster(CommandSet& all) {
  auto* const cluster =
      all.app().add_subcommand("cluster", "Inspect a running cluster or change its membership");
  cluster->require_subcommand(1);
  add_status(all, cluster);
  add_explain(all, cluster);
  add_changes_of_nodes(all, cluster);
  add_changes_of_leads(all, cluster);
  add_replicas(all, cluster);
  add_force(all, cluster);
  add_roll(all, cluster);
  add_verify_nodes(all, cluster);
}

}  // namespace

CommandSet::CommandSet()
    : app_(std::make_unique<CLI::App>("Usher: an actor-based ticket marketplace")) {
  app_->name("usher");
  app_->require_subcommand(1);
  app_->option_defaults()->multi_option_policy(CLI::MultiOptionPolicy::TakeLast);
  app_->set_version_flag("-V,--version", version_text, "Print the version and exit");
  app_->set_help_flag("-h,--help", "Print this help and exit");
  app_->footer("Run `usher COMMAND --help` for a command's options. See also: man usher.");
  add_setup_commands(*this);
  add_serve(*this);
  add_announce(*this);
  add_verify(*this);
  add_export(*this);
  add_ledger(*this);
  add_rebuild(*this);
  auto* const backup = add_backup(*this);
  add_list_backups(*this, backup);
  add_remove_backup(*this, backup);
  add_restore(*this);
  add_archive(*this);
  add_payments(*this);
  add_settle(*this);
  add_tokens(*this);
  add_cluster(*this);
  struct Nothing {};
  add<Nothing>(app_.get(), "version", "Print the version",
               [](const Nothing&) { return print_only(std::string{version_text} + "\n"); });
}

CommandSet::~CommandSet() = default;

CLI::App* CommandSet::add_command(CLI::App* group, const char* name, const char* help,
                                  std::function<int()> execute) {
  commands_.push_back({group->add_subcommand(name, help), std::move(execute)});
  return group->get_subcommand(name);
}

int CommandSet::run() const {
  const auto is_it = [](const Command& command) {
    return command.words->parsed() && command.words->get_subcommands().empty();
  };
  return std::find_if(commands_.begin(), commands_.end(), is_it)->execute();
}

}  // namespace usher::cli
