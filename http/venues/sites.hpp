// The sites on which a seller shows its programme.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "http/core/validation.hpp"
#include "http/front/json_value.hpp"

namespace usher::http {

// "Theatre.example/tickets" gives "https://theatre.example". The result is safe in a header.
[[nodiscard]] std::optional<std::string> origin_of_site(std::string_view address);

// The body's `origins`, without repeats.
[[nodiscard]] Validated<std::vector<std::string>> read_sites(const JsonValue& body);

}  // namespace usher::http
