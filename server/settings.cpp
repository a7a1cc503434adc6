#include "server/settings.hpp"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <format>
#include <memory>

#include "actors/market/payments/currency_scale.hpp"
#include "actors/market/payments/stripe_amounts.hpp"
#include "base/host_port.hpp"
#include "base/hundredths.hpp"
#include "config/formats.hpp"
#include "http/shows/imports/seat_file.hpp"

namespace usher::cli {

RocksdbOptions rocksdb_options(const Sized& sized) {
  const Config& config = sized.config;
  RocksdbOptions options;
  options.open_files_max = static_cast<int>(sized.files.tables);
  options.snapshot_cache_bytes = config.journal.snapshot_cache_bytes;
  options.block_cache_bytes = config.journal.block_cache_bytes;
  options.write_buffer_bytes = config.journal.write_buffer_bytes;
  options.write_buffers_bytes = config.journal.write_buffers_bytes;
  options.wal_bytes_max = config.journal.wal_bytes_max;
  options.acked_sync_interval = std::chrono::milliseconds(config.journal.acked_sync_ms);
  options.erase_delay = std::chrono::milliseconds(config.journal.erase_delay_ms);
  return options;
}

MarketOptions runtime_options(const Config& config) {
  MarketOptions options;
  options.attaches = config.mail.is_on();
  options.shard_count = static_cast<ShardNumber>(config.journal.shard_count);
  options.idle_actors_max = config.actors.idle_actors_max;
  options.active_aggregates_max = config.actors.active_aggregates_max;
  options.passivate_idle_ms = config.actors.passivate_idle_ms;
  options.hold_ms_max = config.orders.lifetime_ms;
  options.waiting_commands_max = config.actors.mailbox_max;
  options.asks_in_flight_max = config.actors.asks_in_flight_max;
  options.peer_asks_max = config.cluster.peer_asks_max;
  options.leader_wait_ms = config.cluster.leader_wait_ms;
  options.cut_off_wait_ms = std::min(2 * config.cluster.election_ms, options.leader_wait_ms);
  options.replicated_log_bytes_max = config.cluster.log_bytes_max;
  options.spread_leads_at = static_cast<std::uint8_t>(config.cluster.spread_leads_at);
  options.group_commit_appends_max = config.journal.group_commit_appends_max;
  options.stalled_append_ms = config.actors.ask_deadline_ms;
  options.reminder_window_ms = config.actors.reminder_window_ms;
  options.settle_retry_ms_min = config.payments.settle_retry_ms_min;
  options.settle_retry_ms_max = config.payments.settle_retry_ms_max;
  options.reader_threads = config.readers.threads;
  options.reader_queue_max = config.readers.queue_max;
  options.recovery_queue_max = config.actors.asks_in_flight_max;  // each needs one read at a time
  options.search_rows_max = config.readers.search_scan_rows_max;
  options.search_index_bytes_max = config.readers.search_index_bytes_max;
  options.inventory_bytes_max = config.shows.inventory_bytes_max;
  options.rules = {.unpaid_places_max = config.orders.unpaid_places_max,
                   .repeated_holds_max = config.orders.repeated_holds_max,
                   .repeat_window_ms = config.orders.repeat_window_ms,
                   .shows_per_account_max = config.shows.per_account_max,
                   .sellers_need_approval = config.sellers_need_approval(),
                   .guest_places_max = config.orders.guest_places_max,
                   .can_prove = config.mail.is_on(),
                   .answers_kept_ms = config.orders.answers_kept_ms,
                   .is_venue = config.accounts.single_venue};
  if (config.payments.uses_stripe()) {
    const AmountLimits amounts = stripe_limits(currency_of(config));
    options.rules.resale_cost = CardCost{amounts.min, amounts.step};
  }
  options.password_workers = config.accounts.password_workers;
  options.password_queue_max = config.accounts.password_queue_max;
  options.password_wait_ms_max = config.accounts.password_wait_ms_max;
  options.gateway_workers = config.payments.workers;
  options.gateway_queue_max = config.payments.queue_max;
  options.payments_awaited_max = config.payments.waiting_max;
  options.let_go_after_ms = config.payments.let_go_after_ms;
  options.challenge_ms = config.payments.challenge_time_ms;
  options.payouts = config.payments.connect;
  options.fee_basis_points = config.payments.platform_fee_basis_points;
  options.payout_delay_ms = config.payments.payout_delay_ms;
  options.job_ms_max = config.actors.job_time_ms_max;
  options.scheduler_threads = config.actors.scheduler_threads;
  return options;
}

ClusterOptions cluster_options(const Config& config, std::string key) {
  static_assert(cluster_tick_ms == core_tick_ms);
  const ClusterSettings& cluster = config.cluster;
  ClusterOptions options;
  options.name = cluster.name;
  options.first_nodes = cluster.first_nodes;
  options.node = cluster.node;
  options.listen = cluster.listen;
  options.join = cluster.join;
  options.advertise = cluster.advertise;
  options.zone = cluster.zone;
  options.supports_partial = true;
  if (cluster.replicas == "all")
    options.replicas = replicas_all;
  else if (cluster.replicas != "auto")
    options.replicas = static_cast<std::uint8_t>(std::stoi(cluster.replicas));
  options.disk_reserve_bytes = cluster.disk_reserve;
  options.version_max = static_cast<std::uint16_t>(cluster.version_max);
  options.heartbeat_ms = cluster.heartbeat_ms;
  options.election_ms = cluster.election_ms;
  options.compare_every_ms = cluster.compare_every_ms;
  options.key = std::move(key);
  return options;
}

http::FrontOptions front_options(const Config& config) {
  const auto& from = config.limits;
  http::FrontOptions options;
  options.listen = {http::listen_address(config.server.listen).value_or(http::ListenAddress{})};
  options.listen.front().tls = config.tls.is_on();
  options.inherit_sockets = std::getenv("LISTEN_FDS") != nullptr;
  options.io_threads = config.server.io_threads;
  options.trusted_proxies = config.server.trusted_proxies;
  options.stop_time_ms_max = config.server.shutdown_time_ms;
  options.error_codes = !config.is_course();
  options.names_methods = !config.is_course();
  options.tls = {config.tls.cert, config.tls.key};
  options.framing.request_line_bytes_max = from.request_line_bytes_max;
  options.framing.head_bytes_max = from.head_bytes_max;
  options.framing.headers_max = from.headers_max;
  options.framing.body_bytes_max = from.body_bytes_max;
  options.framing.upload_bytes_max = http::seat_file_bytes_max;
  options.limits.connections_max = from.connections_max;
  options.limits.connections_per_client_max = from.connections_per_client_max;
  options.limits.requests_in_flight_max = from.requests_in_flight_max;
  options.limits.requests_in_flight_per_client_max = from.requests_in_flight_per_client_max;
  options.limits.streams_max = from.streams_max;
  options.limits.held_bytes_max = from.held_bytes_max;
  options.limits.head_time_ms_max = from.head_time_ms_max;
  options.limits.body_time_ms_max = from.body_time_ms_max;
  options.limits.idle_time_ms_max = from.idle_time_ms_max;
  options.limits.write_stall_ms_max = from.write_stall_time_ms_max;
  options.limits.handshake_time_ms_max = from.handshake_time_ms_max;
  options.limits.handshakes_max = from.handshakes_max;
  options.limits.handshake_wait_ms_max = from.handshake_wait_time_ms_max;
  return options;
}

http::EventStreamOptions stream_options(const Config& config) {
  http::EventStreamOptions options;
  options.round_rest_ms = 10;
  options.ring_events = config.feed.ring_events;
  options.stream_buffer_bytes_max = config.limits.stream_buffer_bytes_max;
  options.replay_page_events = config.feed.replay_page;
  options.heartbeat_ms = config.feed.heartbeat_ms;
  if (config.cluster.is_on()) options.time_ms_max = config.cluster.stream_time_ms;
  return options;
}

const Currency& currency_of(const Config& config) {
  const Currency& currency = *find_currency(config.payments.currency);
  return config.payments.hundredths ? in_hundredths(currency) : currency;
}

static void limit_prices(http::ValidationLimits& prices, const Config& config,
                         const AmountLimits& amounts) {
  prices.price_minor_max = config.tickets.price_minor_max;
  if (prices.price_minor_max == 0)
    prices.price_minor_max = default_price_minor_max(currency_of(config));
  if (config.is_course()) return;
  if (amounts.max) prices.price_minor_max = std::min(prices.price_minor_max, amounts.max->minor);
  const auto set_min = static_cast<std::int64_t>(config.payments.amount_minor_min);
  prices.price_minor_min = set_min != 0 ? set_min : amounts.min.minor;
  prices.price_minor_step = amounts.step;
}

std::optional<std::string> fault_of_prices(const Config& config, const AmountLimits& amounts) {
  http::ValidationLimits prices;
  limit_prices(prices, config, amounts);
  const auto first = (prices.price_minor_min + prices.price_minor_step - 1) /
                     prices.price_minor_step * prices.price_minor_step;
  if (first <= prices.price_minor_max) return std::nullopt;
  return std::format(
      "no ticket price is valid: the lowest chargeable price is {}, and the highest is {} "
      "(tickets.price_minor_max, payments.amount_minor_min)",
      first, prices.price_minor_max);
}

WebhookOptions webhook_options(const Config& config, const std::string& key) {
  WebhookOptions options;
  options.key = key;
  options.http = config.webhooks.http;
  options.private_addresses = config.webhooks.private_addresses;
  options.timeout_ms = config.webhooks.timeout_ms;
  options.at_once = config.webhooks.at_once;
  options.workers = config.webhooks.workers;
  return options;
}

SubscriptionLimits subscription_limits(const Config& config) {
  SubscriptionLimits limits;
  limits.subscriptions_max = config.subscriptions.count_max;
  limits.members_max = config.subscriptions.members_max;
  limits.in_flight_max = config.subscriptions.in_flight_max;
  limits.events_max = config.subscriptions.events_max;
  limits.wait_ms_max = config.subscriptions.wait_ms_max;
  limits.ack_wait_ms = config.subscriptions.ack_wait_ms;
  limits.deliveries_max = config.subscriptions.deliveries_max;
  limits.lease_ms_max = config.subscriptions.lease_ms_max;
  return limits;
}

http::RouteOptions route_options(const Config& config, const Secrets& secrets,
                                 std::string signing_key, const AmountLimits& amounts) {
  constexpr double seconds_per_minute = 60;
  constexpr std::size_t addresses_share = 4;  // people behind one address, as it were
  auto per_minute = [](std::size_t count) {
    return http::RateLimit{static_cast<double>(count) / seconds_per_minute,
                           static_cast<double>(count)};
  };
  http::RouteOptions options;
  options.auth.key = std::move(signing_key);
  options.auth.token_ttl_ms = config.auth.token_ttl_ms;
  options.auth.sign_out_delay_ms_max = config.auth.sign_out_delay_ms_max;
  options.auth.cookie_name = config.auth.cookie_name;
  options.auth.cookie_alias = !config.is_course();
  options.auth.cookie_secure = config.has_secure_cookies();
  options.auth.cookie_samesite = config.auth.cookie_samesite;
  options.auth.operator_token = secrets.operator_token.value_or("");
  options.validation.password_length_min = config.accounts.password_length_min;
  options.validation.password_length_max = config.accounts.password_length_max;
  options.validation.title_length_max = config.tickets.title_length_max;
  options.validation.any_title = config.is_course();
  options.validation.explains_price_notation = !config.is_course();
  options.validation.currency = currency_of(config);
  limit_prices(options.validation, config, amounts);
  options.pages.rows_default = config.readers.page_limit_default;
  options.pages.rows_max = config.readers.page_limit_max;
  options.pages.unpaged_rows_max = config.readers.unpaged_limit;
  options.pages.any_parameters = config.is_course();
  options.ask_deadline_ms = config.actors.ask_deadline_ms;
  options.payment_wait_ms = config.payments.wait_ms;
  options.order_lifetime_ms = config.orders.lifetime_ms;
  options.body.depth_max = config.limits.json_depth_max;
  options.body.json_only = !config.is_course();
  options.error_codes = !config.is_course();
  options.keys_on_every_write = !config.is_course();
  options.events_have_course_shape = config.is_course();
  options.metrics_are_public = config.is_course();
  const auto requests = static_cast<double>(config.rate.requests_per_second_per_client);
  options.requests = {requests, requests};
  options.sign_ins = per_minute(config.rate.signins_per_minute_per_client);
  options.origins = {!config.is_course(), config.auth.origins};
  if (!config.server.public_url.empty())
    options.public_url = completed_url(config.server.public_url);
  options.sign_in_pauses.failures_free = config.rate.signin_failures_free;
  options.sign_in_pauses.address_failures_free = addresses_share * config.rate.signin_failures_free;
  options.sign_in_pauses.pause_ms_max = config.rate.signin_pause_ms_max;
  options.sign_ups = per_minute(config.rate.signups_per_minute_per_client);
  options.links = per_minute(config.rate.links_per_minute_per_client);
  const auto per_day = [](std::size_t count) {
    constexpr double seconds_per_day = 86'400;
    return http::RateLimit{static_cast<double>(count) / seconds_per_day,
                           static_cast<double>(count)};
  };
  options.unapproved_invitations = per_day(config.accounts.unapproved_invitations_max);
  options.unapproved_bytes = per_day(config.accounts.unapproved_bytes_max);
  options.validation.makes_payouts = config.payments.connect;
  options.validation.refuses_common_passwords = !config.is_course();
  options.second_factor_keys = secrets.data_keys;
  options.second_factor_keys.push_back(options.auth.key);
  options.recent_sign_in_ms = config.accounts.recent_sign_in_ms;
  options.is_venue = config.accounts.single_venue;
  options.sellers_need_approval = config.sellers_need_approval();
  options.payment_methods = payment_methods(config.payments.methods);
  options.refuses_unconfirmed_recipients = !config.is_course() && !config.mail.is_on();
  options.gateway = config.payments.gateway;
  if (config.payments.uses_stripe()) options.webhook_secrets = secrets.stripe_webhook_secrets;
  options.webhook_tolerance_ms = config.payments.webhook_tolerance_ms;
  options.connect = config.payments.connect;
  options.connect_country = config.payments.connect_country;
  options.platform_fee_basis_points = config.payments.platform_fee_basis_points;
  if (config.payments.connect) options.payout_delay_ms = config.payments.payout_delay_ms;
  options.holding_limit_ms = config.payments.holding_limit_ms;
  if (config.mail.is_on())
    options.mail_transport = config.mail.smtp_url.empty() ? "folder" : "smtp";
  if (config.payments.uses_stripe() && !config.payments.stripe_publishable_key.empty())
    options.stripe_publishable_key = config.payments.stripe_publishable_key;
  return options;
}

std::unique_ptr<PaymentGateway> make_gateway(const Config& config, const Secrets& secrets) {
  if (!config.payments.uses_stripe()) return make_sandbox_gateway({});
  StripeOptions options;
  options.base_url = config.payments.stripe_base_url;
  options.secret_key = secrets.stripe_key.value_or("");
  options.currency = currency_of(config);
  options.timeout_ms = config.payments.stripe_timeout_ms;
  options.ca_file = config.payments.stripe_ca_file;
  options.methods = payment_methods(config.payments.methods);
  if (!config.server.public_url.empty())
    options.public_url = completed_url(config.server.public_url);
  // Stripe's defaults: 25 calls a second per endpoint, and 100 per account (25 in test mode).
  constexpr std::int64_t default_rate = 25, live_account_factor = 4;
  std::int64_t rate = config.payments.calls_per_second;
  if (rate == 0) rate = default_rate;
  const bool is_live = stripe_mode(options.secret_key) == PaymentMode::live;
  options.rates = {rate, is_live ? live_account_factor * rate : rate};
  return make_stripe_gateway(std::move(options));
}

std::vector<std::string> payment_warnings(const Config& config) {
  const PaymentSettings& payments = config.payments;
  std::vector<std::string> warnings;
  if (payments.uses_stripe() && !config.is_course() && payments.amount_minor_min == 0 &&
      !has_stripe_minimum(currency_of(config)))
    warnings.push_back("Stripe's minimum charge in " + payments.currency +
                       " depends on the exchange rate, so the lowest price is an estimate; set "
                       "payments.amount_minor_min");
  return warnings;
}

}  // namespace usher::cli
