#include "config/settings.hpp"

#include <string>
#include <utility>

#include "config/formats.hpp"
#include "config/units.hpp"

namespace usher {
namespace {

constexpr std::int64_t second = 1'000;
constexpr std::int64_t minute = 60 * second;
constexpr std::int64_t hour = 60 * minute;
constexpr std::int64_t day = 24 * hour;
constexpr std::int64_t kib = 1'024;
constexpr std::int64_t mib = 1'024 * kib;
constexpr std::int64_t gib = 1'024 * mib;

// A duration's field ends its name with its unit; its key does not (the value names the unit).
std::string key_name(std::string field) {
  if (const auto at = field.find("_ms"); at != std::string::npos) field.erase(at, 3);
  return field;
}

struct Named {
  std::string section;
  std::string name;
  Field field;
};

// The only macro: a field and its key can't drift apart.
#define SETTING(section, field)                                                     \
  Named {                                                                           \
    #section, key_name(#field), +[](Config& c) -> auto& { return c.section.field; } \
  }

Setting row(Named n, Unit unit, std::int64_t min, std::int64_t max, std::string_view why) {
  Setting s;
  s.section = std::move(n.section);
  s.name = std::move(n.name);
  s.field = n.field;
  s.unit = unit;
  s.min = min;
  s.max = max;
  s.why = why;
  return s;
}

Setting flag(Named n, std::string_view why) { return row(std::move(n), Unit::flag, 0, 1, why); }
Setting count(Named n, std::int64_t min, std::int64_t max, std::string_view why) {
  return row(std::move(n), Unit::count, min, max, why);
}
Setting bytes(Named n, std::int64_t min, std::int64_t max, std::string_view why) {
  return row(std::move(n), Unit::bytes, min, max, why);
}
Setting duration(Named n, std::int64_t min, std::int64_t max, std::string_view why) {
  return row(std::move(n), Unit::duration, min, max, why);
}
Setting choice(Named n, std::vector<std::string_view> choices, std::string_view why) {
  Setting s = row(std::move(n), Unit::text, 0, 0, why);
  s.choices = std::move(choices);
  return s;
}
Setting text(Named n, bool (*is_valid)(std::string_view), std::string_view form,
             std::string_view why) {
  Setting s = row(std::move(n), Unit::text, 0, 0, why);
  s.is_valid = is_valid;
  s.form = form;
  return s;
}
Setting list(Named n, bool (*is_valid)(std::string_view), std::string_view form,
             std::string_view why) {
  Setting s = text(std::move(n), is_valid, form, why);
  s.unit = Unit::list;
  return s;
}

std::vector<Setting> all_settings() {
  return {
      choice(SETTING(server, profile), {"shop", "rehearsal", "demo", "course"},
             "Only shop can take real money. rehearsal: sellers need approval, as in a live shop. "
             "demo: the sandbox may listen beyond loopback. course: likewise, and the API answers "
             "as the course's clients expect, without a shop's limits."),
      text(SETTING(server, listen), is_host_port, "HOST:PORT, such as 127.0.0.1:3000 or [::1]:3000",
           "HTTP listen address. Port 0 picks a free port and prints it."),
      count(SETTING(server, io_threads), 0, 256,
            "Network I/O threads; requests never block them. 0: one per core, within the "
            "container's CPU limit."),
      list(SETTING(server, trusted_proxies), is_address_or_network,
           "addresses or networks, such as \"10.0.0.0/8\"",
           "Proxies whose X-Forwarded-For, -Host and -Proto headers are trusted."),
      text(SETTING(server, public_url), is_public_url,
           "a URL without a path, such as https://tickets.example.com, or empty",
           "Where users reach the shop, for links in mail, calendars and page metadata. Required "
           "with mail.smtp_url. With https, cookies are sent over HTTPS only."),
      duration(SETTING(server, shutdown_time_ms), 0, 10 * minute,
               "After SIGTERM, how long requests in flight have to finish."),

      text(SETTING(tls, cert), is_one_line, "the path of a PEM file, or empty",
           "Certificate chain, reloaded on SIGHUP. Empty: plain HTTP."),
      text(SETTING(tls, key), is_one_line, "the path of a PEM file, or empty",
           "Private key of the certificate."),

      count(SETTING(limits, connections_max), 1, 1'000'000,
            "Maximum open connections, including event streams; further ones are closed. Lowered "
            "at startup, with a log message, if the open file limit is too small."),
      count(SETTING(limits, connections_per_client_max), 1, 1'000'000,
            "Maximum open connections per client address. For clients behind a trusted proxy, "
            "limits event streams instead."),
      count(SETTING(limits, requests_in_flight_max), 1, 1'000'000,
            "Maximum concurrent requests. Over the limit: 503 with Retry-After."),
      count(
          SETTING(limits, requests_in_flight_per_client_max), 1, 1'000'000,
          "Maximum concurrent requests per client address. Over the limit: 429 with Retry-After."),
      count(SETTING(limits, streams_max), 0, 1'000'000,
            "Maximum open event streams. Over the limit: 503 with Retry-After."),
      bytes(SETTING(limits, stream_buffer_bytes_max), 4 * kib, 64 * mib,
            "Send buffer per event stream. A client that overflows it is disconnected and can "
            "resume from its last event."),
      bytes(SETTING(limits, held_bytes_max), 0, 1'024 * gib,
            "Total memory for partly received requests and unsent responses; one client address "
            "may use half. Over the limit: 503 with Retry-After. 0: 1/16 of memory, at most 1GiB."),
      duration(
          SETTING(limits, head_time_ms_max), 100, 10 * minute,
          "Time allowed from a request's first byte to the end of its headers. On timeout: 408."),
      duration(SETTING(limits, body_time_ms_max), 100, hour,
               "Time allowed from the end of the headers to the end of the body. On timeout: 408."),
      duration(SETTING(limits, idle_time_ms_max), 100, day,
               "Close a connection that is idle for this long between requests."),
      duration(SETTING(limits, write_stall_time_ms_max), 100, hour,
               "Close a connection whose client reads none of its response for this long."),
      duration(SETTING(limits, handshake_time_ms_max), 100, 10 * minute,
               "Close a connection whose TLS handshake takes longer than this."),
      count(SETTING(limits, handshakes_max), 1, 100'000,
            "Maximum concurrent TLS handshakes, which are CPU-intensive. Further handshakes are "
            "queued."),
      duration(SETTING(limits, handshake_wait_time_ms_max), 100, 10 * minute,
               "Close a connection that waits this long in the TLS handshake queue."),
      bytes(SETTING(limits, request_line_bytes_max), 256, 64 * kib,
            "Maximum size of the request line (method, path and query). Over the limit: 414."),
      bytes(SETTING(limits, head_bytes_max), kib, mib,
            "Maximum size of the request line plus headers. Over the limit: 431."),
      count(SETTING(limits, headers_max), 8, 10'000,
            "Maximum headers per request; browsers send about 20. Over the limit: 431."),
      bytes(SETTING(limits, body_bytes_max), kib, 64 * mib,
            "Maximum size of a request body. Over the limit: 413."),
      count(SETTING(limits, json_depth_max), 2, 1'000,
            "Maximum nesting depth of JSON arrays and objects. Over the limit: 400."),

      text(SETTING(auth, cookie_name), is_cookie_name, "1 to 64 visible characters except =;,\"",
           "Name of the session cookie. Existing web clients expect the default."),
      choice(SETTING(auth, cookie_samesite), {"lax", "strict"},
             "SameSite attribute of the session cookie, which stops other sites from using the "
             "session."),
      duration(SETTING(auth, token_ttl_ms), minute, 3'650 * day, "Session lifetime."),
      duration(SETTING(auth, sign_out_delay_ms_max), 100, 5'000,
               "Maximum delay until every node rejects the tokens of an account that signed out."),
      list(SETTING(auth, origins), is_origin,
           "origins as browsers send them, such as \"https://shop.example\"",
           "Additional origins allowed to call the API with the user's session (CORS). Use other "
           "ports or subdomains: browsers do not send the cookie from other sites."),

      count(SETTING(accounts, password_length_min), 1, 128, "Shortest password, in characters."),
      count(SETTING(accounts, password_length_max), 1, 1'024, "Longest password, in characters."),
      count(SETTING(accounts, scrypt_n), 1'024, 1'048'576,
            "Cost of a password hash, a power of two. Each hash uses 128 * n * r bytes of memory."),
      count(SETTING(accounts, scrypt_r), 1, 32, "Block size of a password hash."),
      count(SETTING(accounts, scrypt_p), 1, 16, "Parallelism of a password hash."),
      count(SETTING(accounts, password_workers), 0, 256,
            "Password hashing threads. 0: three quarters of the cores, as far as an eighth of the "
            "memory holds their hashes."),
      count(SETTING(accounts, password_queue_max), 1, 100'000,
            "Maximum sign-ins and sign-ups queued for hashing. Over the limit: 503 with "
            "Retry-After."),
      duration(SETTING(accounts, password_wait_ms_max), 100, 10 * minute,
               "Maximum wait in the hashing queue, estimated from recent jobs. Over the limit: an "
               "immediate 503, with Retry-After set to the queue's drain time."),
      flag(SETTING(accounts, single_venue),
           "The shop sells only the shows of the venue that owns its Stripe account. An operator "
           "founds the venue's organisation, which needs no approval. Nobody else can sell, "
           "except that buyers can resell."),
      duration(SETTING(accounts, recent_sign_in_ms), second, 30 * day,
               "How recently a member or operator must have signed in to grant access or to "
               "redirect money."),
      count(SETTING(accounts, unapproved_invitations_max), 1, 1'000'000,
            "Invitations that one caller may send a day for organisations that wait for approval, "
            "on each node. Over the limit: 429."),
      bytes(SETTING(accounts, unapproved_bytes_max), 1, 1'024 * gib,
            "Bytes of shows, plans and pictures that one caller may store a day for organisations "
            "that wait for approval, on each node. Over the limit: 429."),

      count(SETTING(tickets, title_length_max), 1, 10'000,
            "Maximum title length, in characters. Over the limit: 400."),
      count(SETTING(tickets, price_minor_max), 0, 9'007'199'254'740'991,
            "Highest price, in the currency's smallest unit. 0: 100000000, or more for a currency "
            "whose smallest unit is worth much less than a US cent."),

      duration(SETTING(orders, lifetime_ms), 100, 30 * day,
               "Time to pay before a reservation expires."),

      count(SETTING(orders, live_per_buyer_max), 1, 1'000'000,
            "Maximum active reservations per buyer. Over the limit: 400."),
      count(SETTING(orders, unpaid_places_max), 1, 1'000'000,
            "Maximum tickets in all unpaid orders of one buyer, and so also in one order. Over the "
            "limit: 400."),
      count(SETTING(orders, guest_places_max), 0, 1'000'000,
            "Maximum tickets in all unpaid orders of the guests at one network address. Over the "
            "limit: 400. 0: every buyer needs an account."),
      count(SETTING(orders, repeated_holds_max), 1, 1'000,
            "How many orders a buyer may cancel or let expire within repeat_window. Over the "
            "limit: 429."),
      duration(SETTING(orders, repeat_window_ms), second, 30 * day,
               "How long an order that was not paid counts towards repeated_holds_max."),
      duration(SETTING(orders, answers_kept_ms), 0, 3'650 * day,
               "How long after a show its buyers' answers and the names on its tickets are erased. "
               "It applies to new answers. 0s: only with the buyer."),

      count(SETTING(shows, per_account_max), 1, 1'000'000,
            "Maximum drafts and upcoming shows of one account. Over the limit: 409."),
      bytes(SETTING(shows, inventory_bytes_max), 0, 1'024 * gib,
            "Memory for the seats and sales of shows. Beyond it, the shows that were used least "
            "recently are read from disk again when needed."),

      choice(
          SETTING(payments, gateway), {"auto", "sandbox", "stripe_intents"},
          "auto: Stripe if STRIPE_KEY is set, and otherwise the sandbox, which accepts test cards "
          "and moves no money. With another value, the start fails unless the key agrees."),
      text(SETTING(payments, currency), is_currency,
           "the lower-case ISO 4217 code of a currency with 0, 2 or 3 decimals, such as usd",
           "Currency of all prices. Fixed when the data directory is created; a different value is "
           "rejected."),
      flag(SETTING(payments, hundredths),
           "Store prices in hundredths even if the currency has 0 or 3 decimals. Automatic for "
           "data from release 0.1.0; set it on empty nodes that join such a shop."),
      text(SETTING(payments, stripe_base_url), is_base_url,
           "http:// or https://, a host and an optional port, without a path",
           "Base URL of the Stripe API. May point to a test server."),
      text(SETTING(payments, methods), is_payment_methods,
           "one or more of card, bancontact, blik, eps, ideal, klarna, mobilepay, p24, paypal, "
           "revolut_pay and twint, separated by commas",
           "The payment methods that the web client offers. card includes "
           "Apple Pay and Google Pay."),
      text(SETTING(payments, stripe_publishable_key), is_publishable_key,
           "empty, or pk_ and up to 252 letters, digits and _",
           "Enables Stripe's card form in the web client. A live shop needs it."),
      duration(SETTING(payments, stripe_timeout_ms), 100, 5 * minute,
               "Timeout of one gateway request. After a timeout the outcome is unknown and the "
               "request is retried."),
      count(SETTING(payments, workers), 1, 256,
            "Maximum concurrent charge requests, one thread each. At 500ms per request, 32 workers "
            "make 64 charges per second."),
      count(SETTING(payments, queue_max), 1, 1'000'000,
            "Maximum charges queued for a worker (FIFO); the same limit applies to refunds and "
            "lookups. Jobs over the limit are retried later."),
      duration(SETTING(payments, settle_retry_ms_min), 10, hour,
               "Initial delay before retrying a payment whose outcome is unknown. Doubles with "
               "each retry."),
      duration(SETTING(payments, settle_retry_ms_max), 10, day,
               "Maximum delay between retries of a payment whose outcome is unknown."),
      duration(SETTING(payments, wait_ms), 100, 10 * minute,
               "How long POST /api/payments waits for the outcome. On timeout it returns 503 and "
               "the payment continues in the background."),
      count(SETTING(payments, waiting_max), 1, 1'000'000,
            "Maximum requests waiting for a payment outcome. Further payments still start, but get "
            "503 immediately. Keep this well below limits.requests_in_flight_max so that a slow "
            "gateway cannot starve other requests."),
      duration(SETTING(payments, let_go_after_ms), 10, 365 * day,
               "After this long without progress, a payment releases its ticket when the order "
               "expires. Money that arrives later is refunded."),
      count(SETTING(payments, amount_minor_min), 0, 9'007'199'254'740'991,
            "Minimum price, in the currency's smallest unit. 0: "
            "the gateway's documented minimum for the currency."),
      text(SETTING(payments, stripe_ca_file), is_one_line, "the path of a PEM file, or empty",
           "Certificates to trust for payments.stripe_base_url. Empty: the system's."),
      count(SETTING(payments, calls_per_second), 0, 1'000'000,
            "Stripe's rate limit per endpoint, shared by all nodes. All endpoints together get "
            "four times this, or just this with a test key. 0: 25."),
      duration(
          SETTING(payments, challenge_time_ms), 100, hour,
          "Time that a buyer gets for a 3-D Secure challenge, even past the order's deadline."),
      duration(SETTING(payments, webhook_tolerance_ms), second, hour,
               "Largest difference between a Stripe event's signature time and this node's clock. "
               "Events need STRIPE_WEBHOOK_SECRET."),
      flag(SETTING(payments, connect),
           "Pay sellers through Stripe Connect, after payments.payout_delay. Otherwise the shop's "
           "account keeps the money."),
      text(SETTING(payments, connect_country), is_country,
           "a lower-case ISO 3166 country code, such as us",
           "Country of a seller who names none during onboarding."),
      count(SETTING(payments, platform_fee_basis_points), 0, 10'000,
            "The shop's share of each sale with payments.connect, rounded down. 100 is 1%."),
      duration(SETTING(payments, payout_delay_ms), 0, 3'650 * day,
               "How long held proceeds wait after the show's end, or after a standalone sale."),
      duration(SETTING(payments, payout_every_ms), 0, 30 * day,
               "Interval between payout runs, which collect payees' debts and transfer what is "
               "due. 0s: only on request."),
      duration(SETTING(payments, invoice_every_ms), 0, day,
               "Interval between runs that issue invoices and credit notes. 0s: they wait."),
      duration(SETTING(payments, holding_limit_ms), second, 3'650 * day,
               "How long Stripe lets the shop hold a payee's money. The operator is warned after "
               "five sixths of this time. Nothing is released automatically."),
      count(SETTING(payments, declines_per_buyer_max), 1, 10'000,
            "Declined cards per buyer within payments.decline_window. Further payments get 429."),
      count(SETTING(payments, declines_per_address_max), 1, 10'000,
            "The same limit per client address."),
      duration(SETTING(payments, decline_window_ms), second, 7 * day,
               "How long a declined card counts towards these limits."),
      duration(SETTING(payments, reconcile_every_ms), 0, 30 * day,
               "Interval between automatic comparisons of Stripe's records with the journal. 0s: "
               "only on request."),
      duration(SETTING(payments, reconcile_window_ms), minute, 3'650 * day,
               "How far back a reconciliation looks. A bank can return a refund for 30 days."),

      count(SETTING(journal, shard_count), 1, 4'096,
            "Number of shards. Fixed when the data directory is created; a different value is "
            "rejected. `usher rebuild --shards` reshards into a new directory."),
      count(SETTING(journal, group_commit_appends_max), 1, 65'536,
            "Maximum appends per group commit (one write batch and one fsync)."),
      bytes(SETTING(journal, block_cache_bytes), 0, 1'024 * gib,
            "RocksDB block cache size. 0: 1/32 of memory (or of the container's limit), at most "
            "16MiB. The kernel's page cache holds the rest."),
      bytes(SETTING(journal, snapshot_cache_bytes), 0, 1'024 * gib,
            "Cache of the states of aggregates, about 130 bytes per ticket. 0: 1/64 of memory, at "
            "most 16MiB."),
      bytes(SETTING(journal, write_buffer_bytes), mib, 16 * gib,
            "RocksDB memtable size per column family."),
      bytes(SETTING(journal, write_buffers_bytes), 0, 1'024 * gib,
            "Total memtable size across all column families. 0: 1/16 of memory, at most 256MiB."),
      bytes(SETTING(journal, wal_bytes_max), 0, 1'024 * gib,
            "Write-ahead log size that forces a flush; bounds crash recovery time and memtable "
            "memory. 0: 1/16 of "
            "memory, at most 24MiB (16MiB in a cluster). Cluster nodes use up to 25% less to "
            "stagger their flushes."),
      duration(SETTING(journal, acked_sync_ms), 10, minute,
               "How often the highest acknowledged position is saved outside the log, to detect "
               "lost writes."),
      duration(SETTING(journal, erase_delay_ms), 100, day,
               "How long erased personal data may wait for its removal from the files. All "
               "erasures within this time share one rewrite."),

      count(SETTING(actors, scheduler_threads), 0, 1'024,
            "Actor scheduler threads. 0: half the cores, leaving the rest to the HTTP server."),
      count(SETTING(actors, active_aggregates_max), 0, 100'000'000,
            "Maximum aggregates in memory across all shards, about 2 KiB each. The least recently "
            "used are passivated first. 0: as many as fit in 1/8 of memory, at most 400000."),
      count(SETTING(actors, idle_actors_max), 1, 100'000'000,
            "Actors kept for each kind of aggregate. Above this number, idle actors are reused for "
            "other aggregates."),
      duration(SETTING(actors, passivate_idle_ms), 10, day,
               "Passivate (unload) an aggregate that has been idle for this long."),
      count(SETTING(actors, asks_in_flight_max), 1, 10'000'000,
            "Maximum pending commands, reads, listings and password hashes combined. Over the "
            "limit: 503 with Retry-After."),
      count(SETTING(actors, mailbox_max), 1, 1'000'000,
            "Maximum commands queued per aggregate. Over the limit: 503 with Retry-After."),
      duration(SETTING(actors, ask_deadline_ms), 10, 5 * minute,
               "A command still queued after this long gets 503 and is never executed. A listing "
               "or history request gets 503 if its estimated wait exceeds three times this value."),
      duration(SETTING(actors, reminder_window_ms), 100, hour,
               "Reminders due this soon are kept in memory; the others on disk."),
      duration(SETTING(actors, job_time_ms_max), 10, day,
               "Timeout of a worker job (disk read, password hash or gateway request). On timeout "
               "the job is abandoned and its worker is replaced."),

      count(SETTING(readers, threads), 0, 256,
            "Threads in each pool that reads lists and histories from disk. 0: half the cores, at "
            "most one per 256 MiB of memory, and at least 2."),
      count(SETTING(readers, queue_max), 1, 1'000'000,
            "Maximum listing, history and feed requests queued for a reader thread. Over the "
            "limit: 503 with Retry-After."),
      count(SETTING(readers, page_limit_default), 1, 10'000, "Page size when ?limit= is omitted."),
      count(SETTING(readers, page_limit_max), 1, 10'000,
            "Maximum value of ?limit=. The web client requests 100."),
      count(SETTING(readers, unpaged_limit), 1, 10'000'000,
            "Maximum rows returned by a listing without paging parameters."),
      count(SETTING(readers, search_scan_rows_max), 1, 100'000'000,
            "Maximum rows scanned per search request while the search index is unavailable. A "
            "long non-ASCII title counts as several rows."),
      bytes(SETTING(readers, search_index_bytes_max), 0, 1'024 * gib,
            "Memory limit of the search index, which needs about 150 bytes per ticket for sale. "
            "Beyond it, searches scan the list. 0: 1/6 of memory, at most 4GiB."),

      count(SETTING(feed, ring_events), 16, 10'000'000,
            "Newest events kept formatted in memory, for streams that resume."),
      duration(
          SETTING(feed, heartbeat_ms), 100, hour,
          "Interval of keep-alive comments on idle event streams. They keep proxy connections open "
          "and detect dead clients. The web client reconnects after a minute of silence."),
      count(SETTING(feed, replay_page), 1, 100'000,
            "Events read from disk at once for a stream that is behind."),

      count(SETTING(subscriptions, count_max), 0, 10'000,
            "Maximum subscriptions across all services."),
      count(SETTING(subscriptions, members_max), 1, 10'000,
            "Maximum consumers waiting for events per subscription. Over the limit, a consumer "
            "that has waited five seconds gets 503 with Retry-After; if there is none, the new "
            "consumer does."),
      count(
          SETTING(subscriptions, in_flight_max), 1, 10'000,
          "Maximum unacknowledged events per subscription. A subscription may set a lower limit."),
      count(SETTING(subscriptions, events_max), 1, 10'000, "Maximum events per response."),
      duration(SETTING(subscriptions, wait_ms_max), 0, 5 * minute,
               "Maximum time a consumer may wait for events in one request (long polling)."),
      duration(SETTING(subscriptions, ack_wait_ms), 100, hour,
               "Redeliver an event that is not acknowledged within this time. A subscription may "
               "override it."),
      count(SETTING(subscriptions, deliveries_max), 1, 1'000'000,
            "Failed deliveries before an event becomes a dead letter. A subscription may override "
            "it."),
      duration(SETTING(subscriptions, lease_ms_max), second, day,
               "Maximum time a consumer may hold an event, including lease extensions."),

      flag(SETTING(webhooks, http), "Allow webhooks whose address begins with http://."),
      flag(SETTING(webhooks, private_addresses),
           "Allow webhooks to loopback and private addresses. Anyone allowed to create a webhook "
           "can then send requests to them."),
      duration(SETTING(webhooks, timeout_ms), 100, 5 * minute,
               "Timeout of one delivery attempt, including the response."),
      count(SETTING(webhooks, at_once), 1, 1'000,
            "Concurrent deliveries per webhook. An endpoint that takes over 2 seconds to respond "
            "gets one at a time."),
      count(SETTING(webhooks, workers), 1, 1'000,
            "Concurrent deliveries across all webhooks. If this is below subscriptions.count_max, "
            "slow endpoints can delay other webhooks."),

      flag(SETTING(mail, enabled), "Send mail if smtp_url or folder is set."),
      text(SETTING(mail, smtp_url), is_smtp_url, "smtp://HOST:PORT, smtps://HOST:PORT, or empty",
           "The mail server. Use the same mail settings on every node."),
      choice(SETTING(mail, starttls), {"auto", "always", "never"},
             "Require STARTTLS with smtp://. auto: unless the server is on this machine."),
      text(SETTING(mail, smtp_user), is_one_line, "a user name, or empty",
           "Log in to the mail server with this name and SMTP_PASSWORD."),
      text(SETTING(mail, ca_file), is_one_line, "the path of a PEM file, or empty",
           "Certificate authority of the mail server. Empty: the system's."),
      text(SETTING(mail, from), is_mail_sender, "an address, such as tickets@example.com",
           "Sender of all mail."),
      text(SETTING(mail, from_name), is_one_line, "a name, such as Town Hall Tickets, or empty",
           "Name that mail programs show for the sender. Empty: the shop's name."),
      text(SETTING(mail, reply_to), is_reply_address,
           "an address, such as help@example.com, or empty",
           "Where replies go. Empty: to the shop's contact address, or else to the sender."),
      text(SETTING(mail, folder), is_one_line, "a path, or empty",
           "Without smtp_url, write mail here as .eml files."),
      duration(SETTING(mail, timeout_ms), 100, 10 * minute, "Time limit for sending one mail."),
      count(SETTING(mail, workers), 1, 32, "Mails that are rendered and sent at once."),
      count(SETTING(mail, per_address_max), 1, 1'000'000,
            "Mails of one kind per day to an unconfirmed address, and notices of sales or "
            "transfers per hour to a confirmed one. Further ones wait or are dropped, by kind."),
      count(SETTING(mail, per_minute_max), 0, 1'000'000,
            "Mails that the whole shop sends per minute; further ones wait. 0: no limit."),

      count(SETTING(pdf, workers), 1, 64, "Threads that render downloaded tickets."),
      count(SETTING(pdf, queue_max), 1, 10'000,
            "Maximum downloads waiting to be rendered. Over the limit: 503 with Retry-After."),

      count(SETTING(waiting_room, admissions_per_second), 1, 1'000'000,
            "Maximum admission rate of one show. The payment gateway's rate limit lowers it."),
      duration(SETTING(waiting_room, admission_time_ms), second, hour,
               "How long an admitted visitor may place orders."),
      duration(SETTING(waiting_room, grace_ms), 100, 10 * minute,
               "A visitor whose poll is this late stops holding up the line."),

      text(SETTING(web, folder), is_one_line, "a path, or empty",
           "Directory of the built web client. Empty: serve the API only. A directory other than "
           "the default must exist."),

      choice(SETTING(log, level), {"trace", "debug", "info", "warn", "error", "off"},
             "Minimum log level. Secrets are never logged."),
      flag(SETTING(log, access), "One line per request, with its request id."),
      choice(SETTING(log, format), {"text", "json"}, "json: one object per line, for collectors."),

      count(SETTING(backup, kept_max), 1, 10'000,
            "Backups to retain per shop in the backup directory. The oldest are deleted first, "
            "unless they hold more data than every newer backup."),

      text(SETTING(archive, url), is_archive_url,
           "file:///FOLDER, s3://BUCKET/PREFIX, https://HOST/BUCKET/PREFIX, or empty",
           "Where events are archived continuously. A bucket needs AWS_ACCESS_KEY_ID and "
           "AWS_SECRET_ACCESS_KEY. Empty: no archive."),
      duration(SETTING(archive, every_ms), 100, hour,
               "How often new events are archived. A disaster loses about this much."),
      duration(SETTING(archive, renew_every_ms), second, 365 * day,
               "How often the whole history is written as a new chain of large segments, which "
               "keeps a restore fast."),
      duration(SETTING(archive, keep_ms), second, 3'650 * day,
               "Delete a chain that has not been written for this long, unless it holds more "
               "events than the current one."),

      duration(SETTING(health, every_ms), 100, day,
               "How often to try Stripe, the mail server and the public URL, and to log what is "
               "wrong."),

      count(
          SETTING(rate, requests_per_second_per_client), 1, 1'000'000,
          "Request rate limit per client address; static files are exempt. Over the limit, the API "
          "returns 429 with Retry-After and pages omit the preloaded ticket list."),
      count(SETTING(rate, signins_per_minute_per_client), 1, 1'000'000,
            "Sign-in rate limit per client address. Over the limit: 429 with Retry-After."),
      count(SETTING(rate, signups_per_minute_per_client), 1, 1'000'000,
            "Sign-up rate limit per client address. Over the limit: 429 with Retry-After."),
      count(SETTING(rate, links_per_minute_per_client), 1, 1'000'000,
            "Rate limit per client address for requests of a mailed sign-in link. Over the limit: "
            "429 with Retry-After."),
      count(SETTING(rate, signin_failures_free), 1, 1'000'000,
            "Failed sign-ins allowed per account (four times as many per address) before backoff "
            "starts: 429 for 1s, doubling each time. An address that has signed in to the account "
            "before is exempt."),
      duration(SETTING(rate, signin_pause_ms_max), 1'000, day,
               "Maximum backoff after failed sign-ins."),

      text(SETTING(cluster, name), is_cluster_name, "1 to 64 lower-case letters, digits and -",
           "Cluster name. Peers with a different name are rejected."),
      list(SETTING(cluster, first_nodes), is_peer_address, "HOST:PORT, such as \"10.0.0.1:4100\"",
           "Peer addresses of the initial members, in the same order on every node. Three nodes "
           "tolerate one failure, five tolerate two; a single entry starts a cluster that others "
           "can join. Do not change it after bootstrap. Empty: run standalone, or use "
           "cluster.join."),
      count(SETTING(cluster, node), 0, 9,
            "This node's position in first_nodes, starting at 1. 0: use the entry that matches a "
            "local address."),
      list(SETTING(cluster, join), is_peer_address, "HOST:PORT, such as \"10.0.0.1:4100\"",
           "Peer addresses of one or more members of a running cluster. Set this instead of "
           "first_nodes on a new node, then admit the node with `usher cluster add`."),
      text(SETTING(cluster, listen), is_peer_address_or_empty, "HOST:PORT, or empty",
           "Peer listen address, if different from this node's entry in first_nodes (for example "
           "0.0.0.0:4100 behind a DNS name). Required with cluster.join."),
      text(SETTING(cluster, advertise), is_peer_address_or_empty, "HOST:PORT, or empty",
           "Address that peers use to reach this node, if different from first_nodes and listen."),
      text(SETTING(cluster, zone), is_one_line, "a name such as \"eu-west-1a\", or empty",
           "Failure domain of this node: rack, room or availability zone. If all nodes set it and "
           "there are at least three zones, voters are placed so that the cluster survives the "
           "loss of any one zone."),
      count(SETTING(cluster, version_max), 0, 65'535,
            "Highest cluster protocol version this node uses (see `usher cluster status`). While "
            "any node pins a version, all nodes can be rolled back to the release with that "
            "version. 0: the newest supported."),
      choice(SETTING(cluster, replicas), {"auto", "3", "5", "all"},
             "Number of nodes that hold each shard. Node 1 reads it when it bootstraps a cluster; "
             "afterwards use `usher cluster replicas`. auto: the length of first_nodes, at least "
             "3."),
      bytes(SETTING(cluster, disk_reserve), 0, 1'024 * gib * 1'024,
            "A cluster command is refused if the replicas that it moves to this node would leave "
            "less free disk space than this."),
      duration(SETTING(cluster, heartbeat_ms), 50, 10 * second,
               "Interval between a shard leader's heartbeats. A multiple of 50ms."),
      duration(SETTING(cluster, election_ms), 100, minute,
               "Election timeout. Followers start an election after 1-2 times this long without a "
               "heartbeat, so a shard is unavailable that long after a machine failure (a process "
               "exit is detected immediately). Too low a value causes needless elections under "
               "load. A multiple of 50ms."),
      duration(SETTING(cluster, leader_wait_ms), 100, 5 * minute,
               "How long a request waits for its shard to elect a leader. On timeout it gets 503 "
               "and has no effect. At least cluster.election. A node without quorum waits at most "
               "two election timeouts."),
      duration(SETTING(cluster, compare_every_ms), 0, day,
               "Scrub interval. Each step compares 256KiB of the records this node leads with the "
               "other replicas, and checks the snapshots and rows of 64 records, cycling through "
               "all data. Mismatches are counted and logged. 0s: disabled."),
      duration(SETTING(cluster, stream_time_ms), 0, day,
               "Event streams close after 50-100% of this duration. Clients resume on any node, "
               "which rebalances streams after a restart. 0s: disabled."),
      count(SETTING(cluster, peer_asks_max), 1, 10'000'000,
            "Maximum pending forwarded requests per peer, in each direction. Over the limit: 503."),
      bytes(SETTING(cluster, log_bytes_max), 0, 1'024 * gib,
            "Memory for recent log entries, used to catch up followers after a short outage. May "
            "double during a snapshot transfer. Entries that all nodes have are dropped. 0: 1/16 "
            "of memory, at most 64MiB."),
      count(SETTING(cluster, spread_leads_at), 0, 100,
            "CPU usage, in percent, at which shard leadership is spread across the nodes. Until "
            "then one node leads all shards, which is cheapest. 0: always spread."),
  };
}
#undef SETTING

}  // namespace

const std::vector<Setting>& settings() {
  static const std::vector<Setting> all = all_settings();
  return all;
}

const Setting* find_setting(std::string_view key) {
  for (const Setting& setting : settings())
    if (setting.key() == key) return &setting;
  return nullptr;
}

std::string Setting::allowed() const {
  const auto range = [&](std::string_view what, auto&& in_words) {
    return std::string{what} + " from " + in_words(min) + " to " + in_words(max);
  };
  switch (unit) {
    case Unit::flag:
      return "true or false";
    case Unit::count:
      return range("a whole number", [](std::int64_t n) { return std::to_string(n); });
    case Unit::bytes:
      return range("a size", size_text);
    case Unit::duration:
      return range("a duration", duration_text);
    case Unit::list:
      return "a list of " + std::string{form};
    case Unit::text:
      break;
  }
  if (choices.empty()) return std::string{form};
  std::string words;
  for (std::size_t i = 0; i < choices.size(); ++i) {
    if (i > 0) words += i + 1 == choices.size() ? " or " : ", ";
    words += choices[i];
  }
  return words;
}

}  // namespace usher
