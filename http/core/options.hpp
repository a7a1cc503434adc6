// What the routes have to know, as plain values: main fills it from the configuration.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "http/accounts/sign_in_guard.hpp"
#include "http/core/auth.hpp"
#include "http/core/form.hpp"
#include "http/core/origin.hpp"
#include "http/core/validation.hpp"
#include "http/front/rate_limit.hpp"

namespace usher::http {

struct PageLimits {
  std::size_t rows_default = 20;
  std::size_t rows_max = 200;
  std::size_t unpaged_rows_max = 10'000;  // lists that are asked for without paging parameters
  std::size_t search_length_max = 100;    // characters of ?q=
  std::size_t cursor_bytes_max = 2'048;   // it may hold a user id in hex
  std::size_t first_page_rows = 24;       // of the page's initial state
  bool any_parameters = false;            // others than ours are ignored, instead of 400
};

struct FeedLimits {
  std::size_t events_default = 100;
  std::size_t events_max = 1'000;
  std::size_t records_per_read = 500;
  std::size_t records_scanned_max = 10'000;  // by one poll that finds few events it may show
};

struct RouteOptions {
  AuthOptions auth;
  OriginRules origins;
  std::string public_url;  // without a final slash; empty: links use the request's Host
  ValidationLimits validation;
  PageLimits pages;
  FeedLimits feed;

  DurationMs ask_deadline_ms = 5'000;   // past it a command is not executed
  DurationMs payment_wait_ms = 20'000;  // for the gateway's outcome, then 503
  DurationMs order_lifetime_ms = 15 * 60'000;
  BodyRules body;
  bool error_codes = true;  // errors have a `code` beside their message
  std::size_t idempotency_key_length_max = 255;
  // Sign-ups and edits take an Idempotency-Key, too; false: there it means nothing.
  bool keys_on_every_write = true;
  bool events_have_course_shape = false;  // see EventStyle

  RateLimit requests;                                  // of any kind, per client
  RateLimit sign_ins{.per_second = 10, .burst = 100};  // per client
  RateLimit sign_ups{.per_second = 10, .burst = 100};  // per client
  RateLimit links{.per_second = 10, .burst = 600};     // per client
  RateLimit unapproved_invitations, unapproved_bytes;
  SignInPauses sign_in_pauses;
  std::size_t rate_limit_clients_max = 65'536;  // remembered, for each allowance
  DurationMs recent_sign_in_ms = 15 * DurationMs{60'000};
  // USHER_DATA_KEY, which a recovery keeps, and then JWT_KEY. Never empty.
  std::vector<std::string> second_factor_keys = {""};

  // Prices are read and shown in one.
  [[nodiscard]] const Currency& currency() const { return validation.currency; }
  std::string gateway = "sandbox";  // or stripe_intents, or stripe
  std::optional<std::string> stripe_publishable_key;
  std::vector<std::string> payment_methods = {"card"};
  std::vector<std::string> webhook_secrets;  // of Stripe's events; empty: they are not accepted
  DurationMs webhook_tolerance_ms = 5 * 60'000;
  bool connect = false;  // sellers are paid through payout accounts
  std::string connect_country = "us";
  std::int64_t platform_fee_basis_points = 0;
  std::optional<DurationMs> payout_delay_ms;  // set if the shop holds payouts
  DurationMs holding_limit_ms = DurationMs{90} * 86'400'000;

  // In the course's sandbox every payment is a test, and orders keep the course's shape.
  [[nodiscard]] bool marks_test_orders() const {
    return gateway != "sandbox" || !events_have_course_shape;
  }
  std::string_view mail_transport = "off";  // or smtp, or folder
  [[nodiscard]] bool sends_mail() const { return mail_transport != "off"; }
  bool refuses_unconfirmed_recipients = false;  // of transfers, where nobody can confirm an address
  bool sellers_need_approval = false;           // for the page; the use cases read ShopRules
  bool is_venue = false;                        // likewise
  bool metrics_are_public = false;              // only with the course's profile
};

}  // namespace usher::http
