#include "actors/market/payments/stripe_json.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <format>

#include "actors/market/domain/sales/decline.hpp"
#include "base/text.hpp"

namespace usher::stripe {

constexpr std::size_t shown_bytes_max = 100;  // of a body or a field, in the log
constexpr std::size_t words_bytes_max = 500;  // for the buyer
constexpr std::size_t charge_id_bytes_max = 255;
constexpr int depth_max = 32;  // of nested JSON; writing it for the log takes stack for each

// ---- reading JSON that may be anything

const Json* member(const Json& json, const char* name) {
  if (!json.is_object()) return nullptr;
  const auto found = json.find(name);
  return found == json.end() ? nullptr : &*found;
}

const Json& at_path(const Json& json, std::initializer_list<const char*> names) {
  static const Json null;
  const Json* found = &json;
  for (const char* name : names) {
    found = member(*found, name);
    if (!found) return null;
  }
  return *found;
}

std::string id_at(const Json& json, const char* name) {
  const Json& value = at_path(json, {name});
  std::string id = value.is_object() ? text_at(value, "id") : text_at(json, name);
  return is_charge_id(id) ? id : std::string{};
}

std::string metadata_at(const Json& object, const char* name) {
  return text_at(at_path(object, {"metadata"}), name);
}

std::optional<std::int64_t> integer_at(const Json& json, const char* name) {
  constexpr double size_max = 1e13;
  const Json& number = at_path(json, {name});
  if (!number.is_number_integer() || std::abs(number.get<double>()) > size_max) return std::nullopt;
  return number.get<std::int64_t>();
}

std::optional<TimeMs> time_at(const Json& json, const char* name) {
  constexpr std::int64_t seconds_max = 253'402'300'799;  // the end of the year 9999
  const auto seconds = integer_at(json, name);
  if (!seconds || *seconds <= 0 || *seconds > seconds_max) return std::nullopt;
  return *seconds * 1'000;
}

// Empty unless it is there and a text.
std::string text_at(const Json& json, const char* name) {
  const auto* found = member(json, name);
  return found && found->is_string() ? found->get<std::string>() : std::string{};
}

// It is kept in an event, shown to the operator and sent back: a word without blanks.
bool is_charge_id(std::string_view text) {
  return !text.empty() && text.size() <= charge_id_bytes_max &&
         std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c <= '~'; });
}

bool is_absent(const Json& json, const char* name) { return member(json, name) == nullptr; }
bool is_true(const Json& json, const char* name) {
  const auto* found = member(json, name);
  return found && found->is_boolean() && found->get<bool>();
}
bool is_false_or_absent(const Json& json, const char* name) {
  const auto* found = member(json, name);
  return !found || (found->is_boolean() && !found->get<bool>());
}
bool is_absent_or(const Json& json, const char* name, std::string_view text) {
  return is_absent(json, name) || text_at(json, name) == text;
}
bool is_absent_or(const Json& json, const char* name, std::int64_t number) {
  const auto* found = member(json, name);
  return !found || (found->is_number_integer() && *found == number);
}

// ---- for the log: nothing secret, nothing of the buyer's, one short line

std::string shown(std::string_view bytes) {
  std::string out;
  for (const char c : bytes.substr(0, shown_bytes_max)) out += c >= ' ' && c <= '~' ? c : '?';
  if (bytes.size() > shown_bytes_max) out += "...";
  // Stripe repeats parts of a wrong key.
  for (const std::string_view key : {"sk_", "rk_", "whsec_"})
    for (auto at = out.find(key); at != std::string::npos; at = out.find(key, at)) {
      const auto end = out.find_first_of(" \"',.;:)", at);
      out.replace(at, end == std::string::npos ? end : end - at, "(a key)");
    }
  return out;
}

static std::string shown_json(const Json& json) {
  return shown(json.dump(-1, ' ', true, Json::error_handler_t::replace));
}

static std::string field(const Json& json, const char* name) {
  const auto* found = member(json, name);
  return found ? std::string{" "} + name + "=" + shown_json(*found) : std::string{};
}

std::string describe(const HttpsAnswer& answer, const Json& body) {
  std::string out = std::format("the gateway answered {}", answer.status);
  if (!body.is_object())
    return std::format("{} with {} bytes that are not a JSON object: {}", out, answer.body.size(),
                       shown(answer.body));
  const auto* error = member(body, "error");
  const auto& told = error ? *error : body;
  if (!told.is_object()) return out + ": " + shown_json(told);
  for (const char* name : {"type", "code", "decline_code", "param", "message", "object", "id",
                           "paid", "captured", "status", "amount", "currency"})
    out += field(told, name);
  return out;
}

bool is_deeper_than(int levels, const Json& json) {
  return levels < 0 || (json.is_structured() &&
                        std::any_of(
                            json.begin(), json.end(),
                            [&](const Json& each) { return is_deeper_than(levels - 1, each); }));
}

// Discarded, so no object, when it is no JSON or nested deeper than anything of Stripe's. The depth
// is checked afterwards, because the parser takes quadratic time when it is given a callback.
Json parsed(std::string_view text) {
  auto json = Json::parse(text, nullptr, /*allow_exceptions=*/false);
  if (is_deeper_than(depth_max, json)) return Json(Json::value_t::discarded);
  return json;
}

// Any of them: a proxy, or another gateway that speaks the same, may say 201 for 200.
bool is_success(int status) { return status >= 200 && status < 300; }

// ---- errors

// Stripe's words for it; everything else is `otherwise`. It advises not to tell a buyer of some
// (stolen_card, fraudulent, ...): those are a card that was declined.
std::string as_code(std::string_view text, std::string_view otherwise) {
  struct Alias {
    std::string_view stripe, ours;
  };
  static constexpr std::array<Alias, 12> aliases = {{
      {"card_declined", decline::card_declined},
      {"insufficient_funds", decline::insufficient_funds},
      {"expired_card", decline::expired_card},
      {"invalid_expiry_month", decline::expired_card},
      {"invalid_expiry_year", decline::expired_card},
      {"incorrect_number", decline::incorrect_number},
      {"invalid_number", decline::incorrect_number},
      {"incorrect_cvc", decline::incorrect_cvc},
      {"invalid_cvc", decline::incorrect_cvc},
      {"processing_error", decline::processing_error},
      {"authentication_required", decline::authentication_required},
      {"card_not_supported", decline::card_unusable},
  }};
  const auto found = std::find_if(aliases.begin(), aliases.end(),
                                  [&](const Alias& alias) { return alias.stripe == text; });
  return std::string{found == aliases.end() ? otherwise : found->ours};
}

std::optional<Error> error_of(const Json& body) {
  const auto* error = member(body, "error");
  if (!error || !error->is_object()) return std::nullopt;
  return Error{text_at(*error, "type"), text_at(*error, "code"), text_at(*error, "decline_code"),
               text_at(*error, "message"), text_at(*error, "param")};
}

std::string words(const std::string& message, std::string_view otherwise) {
  const bool is_fit =
      !message.empty() && message.size() <= words_bytes_max && !fault_of_line(message);
  return is_fit ? message : std::string{otherwise};
}

Order::Refused declined(const Error& error) {
  const auto by_code = as_code(error.code, decline::card_declined);
  auto code = as_code(error.decline_code, by_code);  // the bank's word says more
  if (code == decline::authentication_required || by_code == decline::authentication_required)
    return {std::string{failed_challenge_words}, std::string{decline::authentication_required}};
  return {words(error.message, "Your card was declined."), std::move(code)};
}

bool is_about_the_card(const Error& error) {
  static constexpr std::array<std::string_view, 5> parameters = {"source", "card", "token",
                                                                 "payment_method", "number"};
  static constexpr std::array<std::string_view, 18> codes = {"card_decline_rate_limit_exceeded",
                                                             "card_declined",
                                                             "charge_exceeds_source_limit",
                                                             "charge_exceeds_transaction_limit",
                                                             "expired_card",
                                                             "incorrect_address",
                                                             "incorrect_cvc",
                                                             "incorrect_number",
                                                             "incorrect_zip",
                                                             "invalid_card_type",
                                                             "invalid_cvc",
                                                             "invalid_expiry_month",
                                                             "invalid_expiry_year",
                                                             "invalid_number",
                                                             "invalid_source_usage",
                                                             "postal_code_invalid",
                                                             "token_already_used",
                                                             "token_card_network_invalid"};
  const auto parameter = std::string_view{error.param}.substr(0, error.param.find('['));
  return std::ranges::contains(parameters, parameter) || std::ranges::contains(codes, error.code);
}

// Says nothing about whether the request was carried out, or will be: it is asked again.
bool is_passing(int status, const Error& error) {
  if (status < 400 || status >= 500) return true;
  static constexpr std::array<int, 5> statuses = {408, 409, 424, 425, 429};
  if (std::ranges::contains(statuses, status)) return true;
  return error.type == "api_error" || error.type == "api_connection_error" ||
         error.type == "rate_limit_error" || error.code == "rate_limit" ||
         error.code == "lock_timeout" || error.code == "idempotency_key_in_use" ||
         error.code == "token_in_use";
}

}  // namespace usher::stripe
