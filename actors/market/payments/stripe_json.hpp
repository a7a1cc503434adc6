// Reads Stripe's JSON and its errors. Every function accepts any input and does not throw.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "actors/market/outbound/https_call.hpp"
#include "actors/market/payments/payment_gateway.hpp"

namespace usher::stripe {

using Json = nlohmann::json;

[[nodiscard]] Json parsed(std::string_view text);

// A missing value gives a null pointer, JSON null or an empty string.
[[nodiscard]] const Json* member(const Json& json, const char* name);
[[nodiscard]] const Json& at_path(const Json& json, std::initializer_list<const char*> names);
[[nodiscard]] std::string text_at(const Json& json, const char* name);
[[nodiscard]] std::string id_at(const Json& json, const char* name);  // expanded or not
[[nodiscard]] std::string metadata_at(const Json& object, const char* name);
// Only of a size that an amount can have.
[[nodiscard]] std::optional<std::int64_t> integer_at(const Json& json, const char* name);
[[nodiscard]] std::optional<TimeMs> time_at(const Json& json, const char* name);  // from seconds

[[nodiscard]] bool is_charge_id(std::string_view text);
[[nodiscard]] bool is_absent(const Json& json, const char* name);
[[nodiscard]] bool is_true(const Json& json, const char* name);
[[nodiscard]] bool is_false_or_absent(const Json& json, const char* name);
[[nodiscard]] bool is_absent_or(const Json& json, const char* name, std::string_view text);
[[nodiscard]] bool is_absent_or(const Json& json, const char* name, std::int64_t number);

// For the log: short, ASCII, and without keys.
[[nodiscard]] std::string shown(std::string_view bytes);
[[nodiscard]] std::string describe(const HttpsAnswer& answer, const Json& body);

struct Error {
  std::string type, code, decline_code, message, param;
};
[[nodiscard]] bool is_success(int status);
[[nodiscard]] std::optional<Error> error_of(const Json& body);
[[nodiscard]] bool is_passing(int status, const Error& error);
[[nodiscard]] bool is_about_the_card(const Error& error);
[[nodiscard]] std::string as_code(std::string_view text, std::string_view otherwise);
// The message if it is fit to show to a user.
[[nodiscard]] std::string words(const std::string& message, std::string_view otherwise);
[[nodiscard]] Order::Refused declined(const Error& error);

}  // namespace usher::stripe
