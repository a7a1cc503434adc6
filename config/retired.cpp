#include "config/retired.hpp"

#include <cstdint>
#include <map>

namespace usher {

std::optional<std::string> advice_on_retired(std::string_view key) {
  constexpr std::string_view always_on = "This guard is always on";
  constexpr std::string_view course = "For the course's clients, use config/course.toml";
  constexpr std::string_view no_charges = "No payment uses the Charges API";
  static const std::map<std::string_view, std::string_view> retired{
      {"accounts.invitation_needs_address", always_on},
      {"accounts.refuse_common_passwords", always_on},
      {"accounts.sellers_need_approval", "Sellers need approval in every live shop"},
      {"api.metrics_public", "/metrics needs the operator token"},
      {"api.strict", course},
      {"auth.check_origin", "Other origins go into auth.origins"},
      {"auth.cookie_secure", "Cookies are Secure if server.public_url has https"},
      {"journal.append_queue_max", "Its name is now actors.asks_in_flight_max"},
      {"payments.amounts", course},
      {"payments.gateway=stripe", no_charges},
      {"payments.gateway_key_life", no_charges},
      {"payments.hold_payouts", "Proceeds are always held"},
      {"payments.look_up_after", no_charges},
      {"payments.look_up_lag", no_charges},
      {"rate.count_by_proof", always_on},
      {"tickets.titles", course},
      {"tickets.transfer_needs_confirmation", always_on}};
  const auto found = retired.find(key);
  if (found == retired.end()) return std::nullopt;
  return "was removed in 0.6.0; delete it. " + std::string{found->second};
}

bool is_former_default(std::string_view key, const RawValue& value) {
  static const std::map<std::string_view, RawValue> former{
      {"accounts.password_length_max", std::int64_t{20}},
      {"accounts.password_length_min", std::int64_t{4}},
      {"accounts.recent_sign_in", std::string{"0s"}},
      {"accounts.scrypt_n", std::int64_t{16'384}},
      {"accounts.unapproved_bytes_max", std::string{"0B"}},
      {"accounts.unapproved_invitations_max", std::int64_t{0}},
      {"health.every", std::string{"0s"}},
      {"orders.repeated_holds_max", std::int64_t{0}},
      {"orders.unpaid_places_max", std::int64_t{0}},
      {"payments.gateway", std::string{"sandbox"}},
      {"rate.requests_per_second_per_client", std::int64_t{0}},
      {"rate.signins_per_minute_per_client", std::int64_t{600}},
      {"rate.signups_per_minute_per_client", std::int64_t{600}},
      {"shows.per_account_max", std::int64_t{0}}};
  const auto found = former.find(key);
  return found != former.end() && found->second == value;
}

}  // namespace usher
