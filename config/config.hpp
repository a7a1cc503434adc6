// The settings of one node as plain values, parsed and checked once at start.
// Defaults are the member initialisers below; config/settings.cpp holds one row per setting (key,
// unit, smallest and largest value, why), from which config/usher.toml is generated and by which
// every value is checked. A setting's key is its field's name without the unit "_ms" (durations
// are text with a unit): limits.head_time_ms_max is `head_time_max = "10s"` under [limits].
// Secrets are never settings: they come from the environment, or from files that it names.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace usher {

struct ServerSettings {
  std::string profile = "shop";  // or rehearsal, demo, course
  std::string listen = "127.0.0.1:3000";
  std::size_t io_threads = 0;  // 0: one per core
  std::vector<std::string> trusted_proxies;
  std::string public_url;
  std::int64_t shutdown_time_ms = 10'000;
};

struct TlsSettings {
  std::string cert;  // empty: plain HTTP
  std::string key;
  [[nodiscard]] bool is_on() const { return !cert.empty(); }
};

struct LimitSettings {
  std::size_t connections_max = 20'000;
  std::size_t connections_per_client_max = 4'096;
  std::size_t requests_in_flight_max = 8'192;
  std::size_t requests_in_flight_per_client_max = 4'096;
  std::size_t streams_max = 15'000;
  std::size_t stream_buffer_bytes_max = 256 * 1024;
  std::size_t held_bytes_max = 0;
  std::int64_t head_time_ms_max = 10'000;
  std::int64_t body_time_ms_max = 30'000;
  std::int64_t idle_time_ms_max = 75'000;
  std::int64_t write_stall_time_ms_max = 30'000;
  std::int64_t handshake_time_ms_max = 10'000;
  std::size_t handshakes_max = 256;
  std::int64_t handshake_wait_time_ms_max = 15'000;
  std::size_t request_line_bytes_max = 8 * 1024;
  std::size_t head_bytes_max = 32 * 1024;
  std::size_t headers_max = 100;
  std::size_t body_bytes_max = 256 * 1024;
  std::size_t json_depth_max = 32;
};

struct AuthSettings {
  std::string cookie_name = "express:sess";
  std::string cookie_samesite = "lax";  // or strict
  std::int64_t token_ttl_ms = 30LL * 86'400'000;
  std::int64_t sign_out_delay_ms_max = 5'000;
  std::vector<std::string> origins;
};

struct AccountSettings {
  std::size_t password_length_min = 10;
  std::size_t password_length_max = 128;
  std::size_t scrypt_n = 65'536;
  std::size_t scrypt_r = 8;
  std::size_t scrypt_p = 1;
  std::size_t password_workers = 0;  // 0: sized from the machine
  std::size_t password_queue_max = 10'000;
  std::int64_t password_wait_ms_max = 15'000;
  bool single_venue = false;
  std::int64_t recent_sign_in_ms = 15 * 60'000;
  std::size_t unapproved_invitations_max = 5;  // a day, like the next
  std::size_t unapproved_bytes_max = 32 << 20;
};

struct TicketSettings {
  std::size_t title_length_max = 200;
  std::int64_t price_minor_max = 0;  // 0: depends on the currency
};

struct OrderSettings {
  std::int64_t lifetime_ms = 15 * 60'000;
  std::size_t live_per_buyer_max = 10;
  std::size_t unpaid_places_max = 50;
  std::size_t guest_places_max = 100;
  std::size_t repeated_holds_max = 20;
  std::int64_t repeat_window_ms = 86'400'000;
  std::int64_t answers_kept_ms = std::int64_t{365} * 86'400'000;
};

struct ShowSettings {
  std::size_t per_account_max = 1'000;
  std::size_t inventory_bytes_max = 256 << 20;
};

// The requests to Stripe that one job usually makes at most, one after the other.
inline constexpr int stripe_attempts_max = 3;

struct PaymentSettings {
  std::string gateway = "auto";  // until apply_facts() has chosen one
  std::string currency = "usd";
  bool hundredths = false;
  std::string stripe_base_url = "https://api.stripe.com";
  std::string stripe_publishable_key;  // no secret: the page carries it
  std::string methods = "card";        // separated by commas
  std::int64_t stripe_timeout_ms = 10'000;
  std::size_t workers = 32;
  std::size_t queue_max = 100'000;
  std::int64_t settle_retry_ms_min = 1'000;
  std::int64_t settle_retry_ms_max = 60'000;
  std::int64_t wait_ms = 20'000;
  std::size_t waiting_max = 2'048;
  std::int64_t let_go_after_ms = 2 * 60'000;
  std::size_t amount_minor_min = 0;  // 0: what the gateway documents
  std::string stripe_ca_file;
  std::int64_t calls_per_second = 0;  // 0: Stripe's default
  std::int64_t challenge_time_ms = 10 * 60'000;
  std::int64_t webhook_tolerance_ms = 5 * 60'000;
  bool connect = false;
  std::string connect_country = "us";
  std::int64_t platform_fee_basis_points = 0;
  std::int64_t payout_delay_ms = 3LL * 86'400'000;
  std::int64_t payout_every_ms = 10 * 60'000;
  std::int64_t invoice_every_ms = 2'000;
  std::int64_t holding_limit_ms = 90LL * 86'400'000;
  std::size_t declines_per_buyer_max = 10;
  std::size_t declines_per_address_max = 30;
  std::int64_t decline_window_ms = 3'600'000;
  std::int64_t reconcile_every_ms = 86'400'000;
  std::int64_t reconcile_window_ms = 35LL * 86'400'000;

  [[nodiscard]] bool uses_stripe() const { return gateway.starts_with("stripe"); }
};

struct JournalSettings {
  std::size_t shard_count = 64;
  std::size_t group_commit_appends_max = 512;
  std::size_t block_cache_bytes = 0;  // 0, also below: by the memory that there is (sizing.hpp)
  std::size_t snapshot_cache_bytes = 0;
  std::size_t write_buffer_bytes = 32 * 1024 * 1024;
  std::size_t write_buffers_bytes = 0;
  std::size_t wal_bytes_max = 0;
  std::int64_t acked_sync_ms = 1'000;
  std::int64_t erase_delay_ms = 600'000;
};

struct ActorSettings {
  std::size_t scheduler_threads = 0;      // 0: one for every two cores
  std::size_t active_aggregates_max = 0;  // 0: by the memory that there is
  std::size_t idle_actors_max = 512;
  std::int64_t passivate_idle_ms = 60'000;
  std::size_t asks_in_flight_max = 16'384;
  std::size_t mailbox_max = 4'096;
  std::int64_t ask_deadline_ms = 5'000;
  std::int64_t reminder_window_ms = 60'000;
  std::int64_t job_time_ms_max = 300'000;
};

struct ReaderSettings {
  std::size_t threads = 0;  // 0: sized from the machine
  std::size_t queue_max = 4'096;
  std::size_t page_limit_default = 20;
  std::size_t page_limit_max = 200;
  std::size_t unpaged_limit = 10'000;
  std::size_t search_scan_rows_max = 100'000;
  std::size_t search_index_bytes_max = 0;  // 0: derived from the memory (sizing.hpp)
};

struct FeedSettings {
  std::size_t ring_events = 16'384;
  std::int64_t heartbeat_ms = 15'000;
  std::size_t replay_page = 500;
};

struct SubscriptionSettings {
  std::size_t count_max = 64;
  std::size_t members_max = 64;
  std::size_t in_flight_max = 1'000;
  std::size_t events_max = 500;
  std::int64_t wait_ms_max = 30'000;
  std::int64_t ack_wait_ms = 5'000;
  std::size_t deliveries_max = 10;
  std::int64_t lease_ms_max = 10 * 60'000;
};

struct WebhookSettings {
  bool http = false;
  bool private_addresses = false;
  std::int64_t timeout_ms = 10'000;
  std::size_t at_once = 4;
  std::size_t workers = 64;
};

struct MailSettings {
  bool enabled = true;
  std::string smtp_url;
  std::string starttls = "auto";
  std::string smtp_user;
  std::string ca_file;
  std::string from = "usher@localhost";
  std::string from_name;
  std::string reply_to;
  std::string folder;
  std::int64_t timeout_ms = 30'000;
  std::size_t workers = 4;
  std::size_t per_address_max = 20;
  std::size_t per_minute_max = 0;
  [[nodiscard]] bool is_on() const { return enabled && !(smtp_url.empty() && folder.empty()); }
};

struct PdfSettings {
  std::size_t workers = 1;
  std::size_t queue_max = 64;
};

struct WaitingRoomSettings {
  std::size_t admissions_per_second = 1'000;
  std::int64_t admission_time_ms = 10 * 60'000;
  std::int64_t grace_ms = 20'000;
};

struct WebSettings {
  std::string folder = "web/dist";  // empty: no page, only the API
};

struct LogSettings {
  std::string level = "info";  // trace, debug, info, warn, error, off
  bool access = true;
  std::string format = "text";  // text, json
};

struct BackupSettings {
  std::size_t kept_max = 7;
};

struct ArchiveSettings {
  std::string url;  // empty: no archive
  std::int64_t every_ms = 2'000;
  std::int64_t renew_every_ms = 86'400'000;
  std::int64_t keep_ms = 604'800'000;
};

struct HealthSettings {
  std::int64_t every_ms = 10 * 60'000;
};

struct RateSettings {
  std::size_t requests_per_second_per_client = 200;
  std::size_t signins_per_minute_per_client = 30;
  std::size_t signups_per_minute_per_client = 10;
  std::size_t links_per_minute_per_client = 600;
  std::size_t signin_failures_free = 5;
  std::int64_t signin_pause_ms_max = 15 * 60'000;
};

// What the core of consensus counts in; heartbeats and elections are whole numbers of it.
inline constexpr std::int64_t cluster_tick_ms = 50;

struct ClusterSettings {
  std::string name = "usher";
  std::vector<std::string> first_nodes;  // empty: this node founds no cluster
  std::size_t node = 0;                  // its place in the list; 0: found by its address
  std::vector<std::string> join;         // nodes of a cluster that runs
  std::string listen;                    // empty: as the list says
  std::string advertise;                 // empty: as `listen` says
  std::string zone;                      // empty: nobody says
  std::size_t version_max = 0;           // of what it says to the others; 0: the newest
  std::string replicas = "auto";         // or "3", "5", "all"
  std::size_t disk_reserve = 64 << 20;   // bytes
  std::int64_t heartbeat_ms = 100;
  std::int64_t election_ms = 300;
  std::int64_t leader_wait_ms = 3'000;
  std::int64_t compare_every_ms = 2'000;
  std::int64_t stream_time_ms = 30 * 60'000;
  std::size_t peer_asks_max = 4'096;
  std::size_t log_bytes_max = 0;  // 0: by the memory that there is (sizing.hpp)
  std::size_t spread_leads_at = 70;
  [[nodiscard]] bool is_on() const { return !first_nodes.empty() || !join.empty(); }
};

struct Config {
  ServerSettings server;
  TlsSettings tls;
  LimitSettings limits;
  AuthSettings auth;
  AccountSettings accounts;
  TicketSettings tickets;
  OrderSettings orders;
  ShowSettings shows;
  PaymentSettings payments;
  JournalSettings journal;
  ActorSettings actors;
  ReaderSettings readers;
  FeedSettings feed;
  SubscriptionSettings subscriptions;
  WebhookSettings webhooks;
  MailSettings mail;
  PdfSettings pdf;
  WaitingRoomSettings waiting_room;
  WebSettings web;
  LogSettings log;
  BackupSettings backup;
  ArchiveSettings archive;
  HealthSettings health;
  RateSettings rate;
  ClusterSettings cluster;
  bool has_chosen_currency = false;  // the file or a flag has named one
  bool has_chosen_fee = false;       // likewise, payments.platform_fee_basis_points
  bool is_live = false;              // it takes real money; set by apply_facts()

  // The course's profile also sets some limits to 0 for "none", which no file can do.
  [[nodiscard]] bool is_course() const { return server.profile == "course"; }
  [[nodiscard]] bool has_secure_cookies() const {
    return server.public_url.empty() ? tls.is_on() : server.public_url.starts_with("https://");
  }
  [[nodiscard]] bool sellers_need_approval() const {
    return is_live || accounts.single_venue || server.profile == "rehearsal";
  }
};

// One thing that is wrong, for the person who wrote it.
struct ConfigError {
  std::string where;    // "config/usher.toml:12", "--order-ttl", "environment"
  std::string key;      // "limits.body_bytes_max"; empty when the file itself can't be read
  std::string value;    // as written; never a secret's
  std::string allowed;  // what would be right, or what else is wrong
  bool operator==(const ConfigError&) const = default;
};
// One line: where: key = value: allowed.
[[nodiscard]] std::string to_text(const ConfigError& error);
// One line each, without a newline at the end.
[[nodiscard]] std::string to_text(std::span<const ConfigError> errors);

// A setting given on the command line, stronger than the file.
struct Override {
  std::string flag;  // what the user wrote, for messages: "--order-ttl"
  std::string key;   // "orders.lifetime"
  std::string text;  // "15m", "true", "64", "a,b"
};

using Loaded = std::expected<Config, std::vector<ConfigError>>;

// Reads a TOML file over the defaults, then the overrides, then checks the whole. Reports every
// mistake it finds, not only the first.
[[nodiscard]] Loaded load_config(const std::filesystem::path& file,
                                 std::span<const Override> overrides = {});
// The same from text; `name` stands for the file in messages. Empty text: the defaults.
[[nodiscard]] Loaded parse_config(std::string_view toml, std::string_view name,
                                  std::span<const Override> overrides = {});

// Sets one value; what spans several settings is check()'s.
[[nodiscard]] std::expected<void, ConfigError> apply_override(Config& config,
                                                              const Override& change);
// Whether the text is TOML that gives this setting, such as "mail.from", a value.
[[nodiscard]] bool has_setting(std::string_view toml, std::string_view key);

// The rules that span several settings (a pair given by half, a smallest above a largest).
// load_config and parse_config have called it already.
[[nodiscard]] std::vector<ConfigError> check(const Config& config);

// From the environment only: JWT_KEY, STRIPE_KEY, USHER_OPERATOR_TOKEN; or from the files that
// JWT_KEY_FILE and so on name. An empty variable is absent.
struct Secrets {
  std::optional<std::string> jwt_key;
  std::optional<std::string> stripe_key;
  std::optional<std::string> operator_token;
  std::vector<std::string> stripe_webhook_secrets = {};  // STRIPE_WEBHOOK_SECRET, split at commas
  std::optional<std::string> smtp_password = {};         // SMTP_PASSWORD
  std::vector<std::string> data_keys = {};  // USHER_DATA_KEY, split at commas; the first encrypts
  // For the archive's bucket: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and
  // AWS_ENDPOINT_URL. Empty if not set.
  std::string s3_key_id = {}, s3_secret = {}, s3_region = {}, s3_endpoint = {};
};
[[nodiscard]] std::expected<Secrets, std::vector<ConfigError>> secrets_from_environment();
// For tests: `lookup` answers as getenv does.
[[nodiscard]] std::expected<Secrets, std::vector<ConfigError>> secrets_from(
    const std::function<const char*(const char* variable)>& lookup);

// Describes invisible bytes in JWT_KEY. They are kept, because existing sessions and peers use
// them.
[[nodiscard]] std::optional<std::string> jwt_key_warning(const Secrets& secrets);

}  // namespace usher
