// The fields of requests about organisations.
#pragma once

#include <cstddef>
#include <string>

#include "actors/market/domain/permission.hpp"
#include "http/core/validation.hpp"

namespace usher::http {

inline constexpr std::size_t organisation_name_length_max = 200;  // characters; also a key's label

// One line of text, trimmed and in normal form.
[[nodiscard]] Validated<std::string> read_name(const JsonValue& body, const std::string& field);
[[nodiscard]] Validated<MemberRole> read_role(const JsonValue& body);

}  // namespace usher::http
