// The composition root: settings -> store -> cluster -> shop, then wait for a signal, then the
// other way.
#include "server/serve.hpp"

#include <openssl/rand.h>
#include <sched.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <fstream>
#include <memory>
#include <random>
#include <string>
#include <system_error>
#include <utility>

#include "actors/cluster/membership/small_file.hpp"
#include "actors/market/wiring/restored_shop.hpp"
#include "actors/market/wiring/ticket_shop.hpp"
#include "base/hex.hpp"
#include "base/log/log.hpp"
#include "config/facts.hpp"
#include "http/page/page.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"
#include "persistence/rocksdb/unfinished_directory.hpp"
#include "server/archive_options.hpp"
#include "server/data_directory.hpp"
#include "server/key_fingerprints.hpp"
#include "server/label.hpp"
#include "server/service_probes.hpp"
#include "server/settings.hpp"
#include "server/settings_check.hpp"
#include "server/shop.hpp"
#include "server/told_settings.hpp"
#include "service/cluster/forcing.hpp"
#include "service/process/output.hpp"
#include "service/process/service_manager.hpp"
#include "service/serving.hpp"

namespace usher::cli {
namespace {

// Without JWT_KEY a development key is made once and kept in the data directory, for its owner
// only.
std::expected<std::string, std::string> signing_key(const Secrets& secrets,
                                                    const std::filesystem::path& data,
                                                    UnfinishedDirectory& unfinished) {
  if (secrets.jwt_key) return *secrets.jwt_key;
  const auto file = data / "jwt_key";
  std::string key;
  std::ifstream in{file};
  if (std::getline(in, key) && !key.empty()) {
    log::warn("JWT_KEY is not set: using a development key", {{"file", file.string()}});
    return key;
  }
  // Another one in its place would sign everybody out.
  if (std::error_code ignored; !in.is_open() && std::filesystem::exists(file, ignored))
    return std::unexpected{"can't read " + file.string() + ", the session signing key"};
  unsigned char random[32];
  if (RAND_bytes(random, sizeof random) != 1)
    return std::unexpected{std::string{"the random number generator failed"}};
  key = to_hex({reinterpret_cast<const char*>(random), sizeof random});
  unfinished.add(file);
  // Before anybody is signed in by it: without it all would be signed out after a power cut.
  if (const auto written = replace_file(file, key); !written)
    return std::unexpected{written.error()};
  log::warn("JWT_KEY is not set: generated a development key", {{"file", file.string()}});
  return key;
}

// Our threads wake each other for every message. As SCHED_BATCH (sched(7)) a thread that is woken
// lets the one on its core go on to a pause, instead of taking the core for one message; an idle
// core runs it at once, and its share of the processors stays the same. Threads inherit it. Where a
// sandbox forbids it the node is only slower.
void let_each_other_finish() {
  const sched_param no_priority{};
  ::sched_setscheduler(0, SCHED_BATCH, &no_priority);
}

// What nobody caught ends the process, as ever; but it is said where everything else is said.
[[noreturn]] void end_by_exception() {
  std::string why = "unknown";
  try {
    if (const auto error = std::current_exception()) std::rethrow_exception(error);
  } catch (const std::system_error& error) {
    why = error.code().value() == EAGAIN  // asio has a category of its own
              ? "can't start a thread: raise the limit (ulimit -u, systemd's TasksMax or the "
                "container's pids limit)"
              : error.what();
  } catch (const std::exception& error) {
    why = error.what();
  } catch (...) {
  }
  log::error("exiting after an uncaught exception", {{"why", why}});
  log::stop();
  std::abort();
}

void greet(const std::string& address) {
  log::flush();  // so that the start's lines do not follow what the demo prints next
  // Nothing that a shop has to close for, or to wait for.
  if (!print_if_room("Usher serves " + address + "\n\nTry:  curl -s " + address + "/api/tickets\n"))
    log::warn("can't write to standard output", {{"address", address}});
}

// Why there is no start, and the program's exit status.
struct Fault {
  std::string why;
  int status = 1;
};

// What can be known before anything is made or opened.
struct Checked {
  Sized sized;
  Secrets secrets;
  std::shared_ptr<const http::StaticFiles> page;  // null: none
};

std::expected<Checked, Fault> check(const ServeArguments& arguments, const Machine& machine) {
  auto sized = size_to(arguments.config, machine);
  if (!sized) return std::unexpected{Fault{sized.error()}};
  const Config& config = sized->config;
  auto secrets = secrets_from_environment();
  if (!secrets) return std::unexpected{Fault{to_text(secrets.error()), exit_usage}};
  auto wrong = apply_facts(sized->config, *secrets, arguments.production);
  if (wrong.empty()) wrong = check_here(config, arguments.data, arguments.backups);
  if (!wrong.empty()) return std::unexpected{Fault{to_text(wrong), exit_usage}};
  if (!config.archive.url.empty())
    if (const auto bucket = archive::open_bucket(bucket_options(config.archive.url, *secrets));
        !bucket)
      return std::unexpected{Fault{"archive.url: " + bucket.error(), exit_usage}};
  const bool has_card_form =
      config.payments.uses_stripe() && !config.payments.stripe_publishable_key.empty();
  auto page = http::load_page(page_folder(config.web.folder), has_card_form);
  if (!page)
    return std::unexpected{
        Fault{"the page in " + config.web.folder + ": " + page.error(), exit_usage}};
  return Checked{*std::move(sized), *std::move(secrets), *std::move(page)};
}

void log_start(const ServeArguments& arguments, const Sized& sized) {
  log::info("starting", {{"version", USHER_VERSION},
                         {"pid", ::getpid()},
                         {"data", arguments.data.string()},
                         {"settings", digest_of(sized.config)},
                         {"file", arguments.config_file},
                         {"listen", sized.config.server.listen}});
  for (const auto& remark : sized.remarks) log::info(remark);
  for (const auto& warning : payment_warnings(sized.config)) log::warn(warning);
}

// Whether the directory is the one that was meant, and one that a node may serve by itself.
std::expected<void, std::string> check_directory(const ServeArguments& arguments) {
  if (auto why =
          why_not_to_serve(arguments.data, arguments.expect_data, arguments.config.cluster.is_on());
      !why.empty())
    return std::unexpected{std::move(why)};
  if (!arguments.config.cluster.is_on())
    if (const auto why = why_not_alone(arguments.data)) return std::unexpected{*why};
  return {};
}

// Neither opens the store nor generates a development key, so a refusal leaves nothing behind.
std::string changed_keys(const std::filesystem::path& data, const Secrets& secrets) {
  std::string development_key;
  std::getline(std::ifstream{data / "jwt_key"}, development_key);
  const KeyFingerprints fingerprints{data, secrets, secrets.jwt_key.value_or(development_key)};
  return fingerprints.unannounced_changes(nullptr);
}

// A shop must be able to open its doors while Stripe is down, so only a refusal stops the start.
bool is_stripe_key_refused(const Config& config, const Secrets& secrets) {
  if (!config.payments.uses_stripe()) return false;
  const ProbeAnswer answer = ServiceProbes{config, secrets}.try_stripe_key();
  if (answer && answer->status == 401) return true;
  if (!answer || answer->status != 200)
    log::warn("could not confirm STRIPE_KEY with Stripe", {{"why", outcome_of(answer)}});
  return false;
}

// Nodes of a cluster write the same. With logs of one length all would flush and compact at the
// same moments, when a write can't find a majority that has time for it.
RocksdbOptions store_options_of(const Sized& sized) {
  constexpr std::size_t shorter_by_at_most = 4;  // a quarter
  RocksdbOptions options = rocksdb_options(sized);
  if (sized.config.cluster.is_on())
    options.wal_bytes_max -= std::random_device{}() % (options.wal_bytes_max / shorter_by_at_most);
  return options;
}

struct OpenShop {
  std::unique_ptr<RocksdbStore> store;
  std::string key;  // signs sessions
  std::unique_ptr<Journal> journal;
};

// Turns payments.hundredths on if the store needs it.
std::expected<OpenShop, std::string> open_shop(Checked& checked, const Clock& clock,
                                               const std::filesystem::path& data,
                                               UnfinishedDirectory& unfinished) {
  Config& config = checked.sized.config;
  const RocksdbOptions store_options = store_options_of(checked.sized);
  if (const auto forced = finish_forcing(data, store_options, begin_restored_shop); !forced)
    return std::unexpected{forced.error()};
  auto store = RocksdbStore::open(data, store_options);
  if (!store) return std::unexpected{store.error()};
  // Until somebody can be answered nothing in it is promised.
  if ((*store)->is_new()) unfinished.remove_unless_completed();
  auto key = signing_key(checked.secrets, data, unfinished);
  if (!key) return std::unexpected{key.error()};
  const auto hundredths = needs_hundredths(**store, currency_of(config));
  if (!hundredths) return std::unexpected{hundredths.error()};
  if (*hundredths && !std::exchange(config.payments.hundredths, true))
    log::warn(
        "this data directory stores prices in hundredths, as release 0.1.0 did; continuing with "
        "payments.hundredths = true (see docs/operating/upgrading.md)",
        {{"currency", config.payments.currency}});
  JournalOptions options;
  options.shard_count = static_cast<ShardNumber>(config.journal.shard_count);
  options.clock_us = [&clock] { return clock.now_us(); };
  options.application = TicketShop::application();
  options.label = label_of(currency_of(config));
  auto journal = Journal::open(**store, options);
  if (!journal) return std::unexpected{journal.error()};
  return OpenShop{*std::move(store), *std::move(key), *std::move(journal)};
}

// A reservation from when the clock was ahead lasts until the clock is there again.
void look_at_clock(const Clock& clock, const Journal& journal) {
  constexpr std::int64_t us_per_minute = 60'000'000;
  const auto minutes = (journal.newest_stamp() - clock.now_us()) / us_per_minute;
  if (minutes > 0)
    log::warn(
        "this machine's clock is behind the newest event: it is wrong now, or was when the event "
        "was written",
        {{"minutes", minutes}});
}

void log_stop(int status, const Shop& shop, const NodePlace& place, const RocksdbStore& store,
              const Config& config) {
  if (status != exit_needs_restart)
    return log::info("stopping", {{"time_ms", config.server.shutdown_time_ms}});
  if (place.cluster && place.cluster->is_forced())
    return log::warn(
        "stopping after `usher cluster force`; restart to run as a single-node cluster");
  if (place.cluster && place.cluster->needs_restart() && !store.failure())
    return log::error(
        "stopping: this node can't continue in its cluster; see the preceding log lines");
  if (shop.journal_has_failed())
    return log::error("the journal failed: stopping; restart to recover from disk",
                      {{"why", why_failed(store)}});
  log::error("an essential actor failed: stopping; restart to recover from the journal");
}

}  // namespace

int serve(const ServeArguments& arguments) {
  const Machine machine = this_machine();
  let_each_other_finish();
  Signals signals{arguments.config.server.shutdown_time_ms};  // the first thread
  const LogSettings& logged = arguments.config.log;
  const bool is_json = logged.format == "json" && logged.level != "off" && !arguments.only_checks;
  log::start(logged.level, is_json ? log::Format::json : log::Format::text);
  std::set_terminate(end_by_exception);
  // A collector of JSON reads nothing else. A person looks at the last line.
  const auto fail = [is_json](const std::string& why, int status = 1) {
    if (is_json) log::error("the start failed", {{"why", why}});
    log::stop();
    if (!is_json) std::fprintf(stderr, "usher: %s\n", why.c_str());
    return status;
  };

  auto checked = check(arguments, machine);
  if (!checked) return fail(checked.error().why, checked.error().status);
  const Config& config = checked->sized.config;
  if (is_stripe_key_refused(config, checked->secrets))
    return fail("Stripe refuses STRIPE_KEY: set it to the secret key from Stripe's dashboard",
                exit_usage);
  if (!arguments.only_checks) log_start(arguments, checked->sized);
  if (const auto warning = jwt_key_warning(checked->secrets)) log::warn(*warning);
  if (!config.archive.url.empty() && checked->secrets.data_keys.empty())
    log::warn("USHER_DATA_KEY is not set: whoever gets a backup or the archive can forge tickets");
  if (const auto usable = check_directory(arguments); !usable) return fail(usable.error());
  if (const auto changed = changed_keys(arguments.data, checked->secrets); !changed.empty())
    return fail(changed, exit_usage);
  if (arguments.only_checks) {
    log::stop();
    return print_only("The settings and secrets are complete.\n");
  }

  const bool is_alone = !config.cluster.is_on();
  const WallClock wall_clock;
  CommonClock common_clock{wall_clock, steady_us_of_machine};
  const Clock& clock = is_alone ? static_cast<const Clock&>(wall_clock) : common_clock;
  UnfinishedDirectory unfinished{arguments.data};
  const auto open = open_shop(*checked, clock, arguments.data, unfinished);
  if (!open) return fail(open.error());
  const KeyFingerprints fingerprints{arguments.data, checked->secrets, open->key};
  if (const auto changed = fingerprints.unannounced_changes(open->journal.get()); !changed.empty())
    return fail(changed, exit_usage);
  look_at_clock(clock, *open->journal);
  const auto gateway = make_gateway(config, checked->secrets);
  if (const auto fault = fault_of_prices(config, gateway->limits()))
    return fail(*fault, exit_usage);

  if (!is_alone) {
    unfinished.add(arguments.data / "cluster");
    unfinished.add(arguments.data / "past");
  }
  ClusterOptions in_cluster = cluster_options(config, open->key);
  in_cluster.backups = arguments.backups;
  in_cluster.processors = machine.processors;
  in_cluster.clock = &common_clock;
  in_cluster.settings = settings_of(config);
  std::unique_ptr<http::Front> waiting_room;
  in_cluster.is_over = [&signals, &config, &waiting_room](auto pause) {
    if (!waiting_room) waiting_room = open_waiting_room(config);
    return signals.wait(pause) == Signals::Event::stop;
  };
  // Those that it waits for now may be started behind it, by an operator who waits for each.
  if (!is_alone) tell_ready();
  // An operator adds this very store.
  if (!in_cluster.join.empty()) unfinished.completed();
  const auto place =
      take_place<TicketShop>(in_cluster, runtime_options(config).scheduler_threads, arguments.data,
                             *open->journal, agreements_of(config, checked->secrets));
  waiting_room.reset();
  if (!place && signals.stop_requested()) return log::stop(), 0;  // while it waited to be added
  if (!place) return fail(place.error());
  if (!is_alone) unfinished.completed();  // the others may rely on this store from now on

  Shop shop{{.config = config,
             .secrets = checked->secrets,
             .key = open->key,
             .data = arguments.data,
             .backups = arguments.backups,
             .clock = clock,
             .store = *open->store,
             .journal = *open->journal,
             .gateway = *gateway,
             .place = *place,
             .signals = signals},
            std::move(checked->page)};
  if (const auto started = shop.start(); !started) {
    (void)shop.stop();
    return fail(started.error());
  }
  unfinished.completed();
  if (const auto kept = fingerprints.remember(); !kept) {
    (void)shop.stop();
    return fail(kept.error());
  }
  if (const auto not_remembered = remember_store(arguments.data); !not_remembered.empty())
    log::warn(not_remembered);
  log::info(is_alone ? "ready" : "listening, and ready when this node has joined its cluster",
            {{"address", shop.address()}});
  tell_ready();
  greet(shop.address());

  const int status = shop.wait_until_over();
  signals.begin_stop(status);
  tell_stopping(config.server.shutdown_time_ms);
  log_stop(status, shop, *place, *open->store, config);
  const bool finished = shop.stop();
  if (!finished) log::warn("some in-flight work did not finish before shutdown");
  log::info("stopped", {{"status", status}});
  log::stop(signals.left_ms());
  if (!finished) std::_Exit(status);  // actors still use what would be freed now
  return status;
}

}  // namespace usher::cli
