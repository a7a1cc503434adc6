#include "server/shop.hpp"

#include <optional>
#include <random>
#include <utility>

#include "actors/cluster/membership/small_file.hpp"
#include "actors/market/admission/admission_service.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/ledger/totals/running_totals.hpp"
#include "actors/market/sales/decline_limit.hpp"
#include "actors/market/tickets/hidden_listings.hpp"
#include "base/log/log.hpp"
#include "http/core/context.hpp"
#include "http/core/sessions.hpp"
#include "http/events/delivery_view.hpp"
#include "http/events/services.hpp"
#include "http/page/page.hpp"
#include "server/archive_options.hpp"
#include "server/bookkeeper.hpp"
#include "server/cluster_routes.hpp"
#include "server/data_directory.hpp"
#include "server/live_feed.hpp"
#include "server/node_figures.hpp"
#include "server/settings.hpp"
#include "server/settings_check.hpp"
#include "server/totals_keeper.hpp"
#include "service/serving.hpp"

namespace usher::cli {
namespace {

// Of the time to stop: for the front to answer what is in flight. The rest is for the actors and
// the store, which then close in order.
constexpr double front_share = 0.7;

// When the certificate ends that the front loads; 0: there is none.
std::int64_t look_at_certificate(const Config& config) {
  constexpr std::int64_t ms_per_s = 1'000, s_per_day = 86'400, days_min = 7;
  const std::int64_t ends_s = config.tls.is_on() ? end_of_certificate(config.tls.cert) : 0;
  const std::int64_t left_s = ends_s - WallClock{}.now_ms() / ms_per_s;
  if (ends_s != 0 && left_s < days_min * s_per_day)
    log::warn(left_s < 0 ? "the certificate has expired: clients will reject it"
                         : "the certificate expires soon",
              {{"days_left", left_s / s_per_day}});
  return ends_s;
}

// The access line of one request. Without the query: it may hold what is nobody else's business.
void log_request(const http::RequestSeen& seen) {
  log::info("request", {{"client", seen.client},
                        {"method", seen.method},
                        {"path", seen.target.substr(0, seen.target.find('?'))},
                        {"status", seen.status},
                        {"route", seen.pattern},
                        {"us", seen.duration_us},
                        {"in", seen.bytes_in},
                        {"out", seen.bytes_out}});
}

}  // namespace

Shop::Shop(const ShopParts& parts, std::shared_ptr<const http::StaticFiles> page)
    : parts_(parts),
      sign_ins_(parts.data / "sign_ins"),
      currency_(currency_of(parts.config)),
      cluster_(parts.place.cluster.get()),
      certificate_ends_s_(look_at_certificate(parts.config)),
      node_(parts.place.system(), node_parts()),
      webhooks_(parts.place.system(), node_.runtime(), webhook_options(parts.config, parts.key),
                [&style = event_style_, shards = parts.config.journal.shard_count](
                    const LoggedEvent& event) { return http::webhook_body(event, style, shards); }),
      backups_(parts.store, node_.runtime(), parts.signals, parts.backups,
               static_cast<std::size_t>(parts.config.backup.kept_max)),
      reconciler_(node_.market(), parts.gateway,
                  {currency_, parts.config.payments.reconcile_window_ms,
                   parts.config.payments.reconcile_every_ms}) {
  const Config& config = parts_.config;
  delivery_parts(node_.runtime()).limits = subscription_limits(config);
  if (cluster_) {
    const auto history = [cluster = cluster_] { return cluster->history(); };
    names_ = std::make_shared<FeedNames>(node_.runtime(), history);
    feed_ = std::make_shared<ClusterFeed>(node_.tail(), history, feed_format(event_style_));
  }
  streams_ = open_streams(stream_options(config), parts_.journal, node_.market(), event_style_,
                          names_.get(), feed_.get());
  http::Router router;
  context_ = http::add_routes(
      router, node_.market(),
      route_options(config, parts_.secrets, parts_.key, parts_.gateway.limits()), route_services());
  if (cluster_) add_cluster_routes(router, context_, *cluster_, node_.runtime());
  router.otherwise(http::page_handler(std::move(page), context_));
  remember_sign_ins();
  front_ = std::make_unique<http::Front>(front_settings(), std::move(router), streams_);
  add_jobs();
}

NodeParts Shop::node_parts() {
  const Config& config = parts_.config;
  return {.clock = parts_.clock,
          .journal = parts_.journal,
          .gateway = parts_.gateway,
          .options = runtime_options(config),
          .scrypt = {config.accounts.scrypt_n, config.accounts.scrypt_r, config.accounts.scrypt_p},
          .live_per_buyer_max = config.orders.live_per_buyer_max,
          .id_seed = (std::uint64_t{std::random_device{}()} << 32) | std::random_device{}(),
          .on_committed = [this](const auto& records) { take_committed(records); },
          .log = [](const std::string& text) { log::warn(text); },
          .on_news = [this](const std::string& news) { hear(news); },
          .core = parts_.place.core(),
          .cluster = parts_.place.members(),
          .declines = {config.payments.declines_per_buyer_max,
                       config.payments.declines_per_address_max, config.payments.decline_window_ms},
          .waiting_rooms = {parts_.key, room_rules_of(config, parts_.gateway.rates())},
          .data_keys = parts_.secrets.data_keys,
          .mail = {config.mail.per_address_max, config.mail.per_minute_max},
          .totals_folder = totals_folder(parts_.data)};
}

void Shop::take_committed(const std::vector<FeedRecord>& records) {
  sales_.count(records);
  for (const auto& [seq, record] : records)
    if (!cluster_ || node_.runtime().epochs[record.shard].load() == record.epoch)
      led_sales_.count_one(record);
  customers_.see(records);
  relay_.offer(node_.runtime(), records);
  tell_routes(records);
  publish(*streams_, records, event_style_, names_.get(), feed_.get());
}

void Shop::hear(const std::string& news) {
  const auto relayed = RecordRelay::records_in(news);
  for (const FeedRecord& each : relayed) node_.market().declines.see(each.record);
  relayed.empty() ? http::hear_of_guess(*context_, news) : tell_routes(relayed);
}

// Records of this node's shards, and those that RecordRelay brings from the others.
void Shop::tell_routes(const std::vector<FeedRecord>& records) {
  for (const auto& record : records) {
    if (const auto sign_out = sign_out_in(record)) http::hear_of_sign_out(*context_, *sign_out);
    if (const auto token = revocation_in(record)) http::hear_of_revocation(*context_, *token);
    note_takedown(record.record);
  }
  streams_->set_revision(hidden_listing_count());
}

http::RouteServices Shop::route_services() {
  http::RouteServices services;
  services.collect = [this] { return figures(); };
  services.not_ready_because = [this] { return not_ready_because(); };
  services.backup = [this] {
    return from_callback<http::BackupTaken>(std::bind_front(&LiveBackups::make, &backups_));
  };
  services.health = [this](bool is_fresh) {
    return from_callback<http::HealthList>(std::bind_front(&Health::list, &health_, is_fresh));
  };
  services.feed_names = names_;
  services.cluster_feed = feed_;
  services.gateway = &parts_.gateway;
  services.reconciler = &reconciler_;
  services.print = std::bind_front(&Customers::print, &customers_);
  services.history = [this, own = parts_.store.identity()] {
    if (!was_restored(node_.runtime())) return http::History{0};
    return cluster_ ? cluster_->history() : own;  // alike on all nodes
  };
  if (!cluster_) return services;
  services.tell_of_guess = [this](const std::string& news) { node_.tell_others(news); };
  services.partial_reads = [this] { return node_.gauges().partial_reads.load(); };
  services.shards_down = [&runtime = node_.runtime()] {
    return runtime.shards.count() - runtime.live_shards().size();
  };
  return services;
}

std::vector<http::Figure> Shop::figures() const {
  const ClusterWorries worries = cluster_ ? cluster_->worries() : ClusterWorries{};
  auto all = node_figures(node_.runtime(), node_.gauges(), parts_.journal,
                          {parts_.data, certificate_ends_s_.load(), backups_.newest_s(), worries},
                          front_->stats(), sales_, subscriptions_seen_.rows(),
                          cluster_ ? std::optional{cluster_->figures()} : std::nullopt);
  add_payment_figures(all, parts_.gateway, node_.gauges(), context_->payment_counters,
                      reconciler_.gauges());
  add_placement_figures(all, node_.runtime(), worries, led_sales_);
  jobs_.add_figures(all);
  const KeyRing::Counts keys = context_->market.admission.keys().counts();
  all.push_back({"usher_signing_keys_unencrypted",
                 "Signing keys in use that are stored without encryption",
                 static_cast<double>(keys.unencrypted)});
  all.push_back({"usher_signing_keys_unreadable",
                 "Signing keys in use that this node's USHER_DATA_KEY does not decrypt",
                 static_cast<double>(keys.unreadable)});
  constexpr double ms_per_second = 1e3;
  all.push_back(
      {"usher_archive_age_seconds",
       "Time until which the archive is complete, as an age; 0 on nodes that do not archive",
       archiver_ ? static_cast<double>(archiver_->age_ms()) / ms_per_second : 0});
  all.push_back({"usher_archive_failures_total", "Rounds in which the archive could not be written",
                 archiver_ ? static_cast<double>(archiver_->failures()) : 0,
                 http::Figure::Kind::counter});
  all.push_back({"usher_archive_failing", "1 if this node's last round could not write the archive",
                 archiver_ && archiver_->is_failing() ? 1.0 : 0.0});
  all.push_back({"usher_archive_shares_disk",
                 "1 if the archive is a directory on the data directory's file system",
                 archive_shares_disk(parts_.config.archive.url, parts_.data) ? 1.0 : 0.0});
  customers_.add_figures(all);
  return all;
}

std::optional<std::string> Shop::not_ready_because() const {
  if (node_.gauges().journal_failed.load()) return "The journal is not accepting writes";
  if (node_.gauges().actor_failed.load()) return "An actor has failed";
  return cluster_ ? cluster_->not_ready_because(node_.runtime()) : std::nullopt;
}

http::FrontOptions Shop::front_settings() {
  http::FrontOptions settings = front_options(parts_.config);
  settings.stop_time_ms_max = static_cast<std::int64_t>(
      front_share * static_cast<double>(parts_.config.server.shutdown_time_ms));
  settings.on_request = [this, logs = parts_.config.log.access](const http::RequestSeen& seen) {
    constexpr double us_per_second = 1e6;
    if (seen.pattern == http::pattern_of_refusals)
      context_->refused_metrics->count(seen.status,
                                       static_cast<double>(seen.duration_us) / us_per_second);
    if (logs) log_request(seen);
  };
  settings.framing.is_upload = [this](std::string_view method, std::string_view target) {
    return http::is_upload(*context_, method, target);
  };
  settings.framing.may_upload = [this](const http::Headers& headers) {
    http::Request head;
    head.headers = headers;
    return http::has_signed_credentials(*context_, head);
  };
  settings.on_refusal = [this](const http::Request& request, http::Response& response) {
    http::finish_refusal(*context_, request, response);
  };
  return settings;
}

std::expected<void, std::string> Shop::start() {
  if (!load_takedowns(parts_.journal))
    log::error("cannot read the takedowns, so event replays may show removed titles");
  start_if_it_can(parts_.place, node_);       // everything that it may call is there
  node_.market().admission.keys().refresh();  // before a payment asks whether they can sign
  start_archiver();
  auto started = front_->start();
  if (started) customers_.start_mail(parts_.key, address());
  return started;
}

void Shop::start_archiver() {
  const Config& config = parts_.config;
  if (config.archive.url.empty()) return;
  const auto history = [this, own = parts_.store.identity()]() -> std::uint32_t {
    if (!cluster_) return own;
    const Runtime& runtime = node_.runtime();
    return runtime.epochs[runtime.live_shards().front()] != 0 ? cluster_->history() : 0;
  };
  const auto has_right_keys = [&market = node_.market()] {
    return market.admission.keys().can_sign(market.now());
  };
  archiver_ = std::make_unique<archive::Archiver>(
      node_.runtime(), archive::ArchiverOptions{bucket_options(config.archive.url, parts_.secrets),
                                                parts_.secrets.data_keys, config.archive.every_ms,
                                                config.archive.renew_every_ms,
                                                config.archive.keep_ms, history, has_right_keys});
}

std::string Shop::address() const {
  return (parts_.config.tls.is_on() ? "https://" : "http://") + front_->addresses().at(0).text();
}

int Shop::wait_until_over() {
  return usher::wait_until_over(
      parts_.signals, parts_.store, node_, parts_.place, [this] { reload_certificate(); },
      [this] { jobs_.tick(std::chrono::steady_clock::now()); });
}

void Shop::add_jobs() {
  constexpr DurationMs second_ms = 1'000;
  Market& market = node_.market();
  jobs_.add_task({.name = "takedowns", .every_ms = 10 * second_ms},
                 [&market](const JobRun&) { return market.admission.refresh_takedowns(); });
  jobs_.add({.name = "stream revision"},
            [this] { streams_->set_revision(hidden_listing_count()); });
  jobs_.add({.name = "subscriptions", .every_ms = second_ms},
            [this, &market] { subscriptions_seen_.look(node_.runtime(), market); });
  jobs_.add({.name = "relay", .every_ms = second_ms}, [this] { relay_.flush(node_.runtime()); });
  jobs_.add({.name = "signing keys", .every_ms = second_ms},
            [&market] { market.admission.keys().refresh(); });
  jobs_.add({.name = "sign-ins", .every_ms = 10 * second_ms}, [this] { keep_sign_ins(); });
  add_cluster_jobs();
  add_totals_job(jobs_, *node_.gauges().totals, parts_.config);
  health_.add_job(jobs_);
}

// The jobs that one node does for the whole cluster: the leader of shard 0.
void Shop::add_cluster_jobs() {
  const Config& config = parts_.config;
  Market& market = node_.market();
  const Runtime& runtime = node_.runtime();
  const auto leads = [this, &runtime] {
    return !cluster_ || runtime.leaders.front().load() == runtime.cluster.self;
  };
  if (config.is_live)
    jobs_.add({.name = "plain signer", .every_ms = 1'000, .condition = leads},
              [&market] { market.admission.keys().replace_plain_signer(); });
  // Requests also start and move its runs, so the reconciler says when one is due.
  if (config.payments.uses_stripe())
    jobs_.add(
        {.name = "reconciliation",
         .condition = [this, &market, leads] { return reconciler_.is_due(market.now(), leads()); }},
        [this] { reconciler_.start(); });
  const auto is_in_charge = [this, leads] { return leads() && !not_ready_because(); };
  add_ledger_job(jobs_, market, config, is_in_charge, [&runtime] { return was_restored(runtime); });
  add_invoice_job(jobs_, market, config, is_in_charge, [this] { return context_->history(); });
}

// Nothing that a shop has to close for: without them, whoever is guessed at is paused, too.
void Shop::remember_sign_ins() {
  const auto kept = read_small_file(sign_ins_);
  if (!kept) return log::warn("failed to load known sign-in addresses", {{"why", kept.error()}});
  if (*kept) http::remember_sign_ins(*context_, **kept);
}

void Shop::keep_sign_ins() {
  const auto all = http::sign_ins_to_keep(*context_);
  if (!all) return;
  if (const auto kept = write_small_file(sign_ins_, *all); !kept)
    log::warn("failed to save known sign-in addresses", {{"why", kept.error()}});
}

void Shop::reload_certificate() {
  if (!parts_.config.tls.is_on())
    return log::info("nothing to reload: TLS is off, and settings are read only at startup");
  if (const auto reloaded = front_->reload_tls(); !reloaded)
    return log::error("the certificate was not reloaded", {{"why", reloaded.error()}});
  log::info("reloaded the certificate");
  certificate_ends_s_ = look_at_certificate(parts_.config);
}

bool Shop::stop() {
  delivery_parts(node_.runtime()).doorbell.close();  // nobody waits for an event for so long
  jobs_.stop();
  front_->stop();
  health_.stop();
  reconciler_.stop();
  customers_.stop();
  if (archiver_) archiver_->stop();
  keep_sign_ins();
  bool finished = node_.stop(parts_.signals.left_ms());
  finished = webhooks_.stop(parts_.signals.left_ms()) && finished;
  if (cluster_) cluster_->close();
  backups_.join();
  jobs_.join();
  // The store needs time to close, too.
  save_changed_totals(*node_.gauges().totals, parts_.signals.left_ms() / 2);
  return finished;
}

}  // namespace usher::cli
