// The reason that somebody gives for an action. It is kept permanently.
#pragma once

#include <cstddef>
#include <expected>
#include <string>

#include "http/front/errors.hpp"

namespace usher::http {

inline constexpr std::size_t reason_bytes_max = 1'000;

// As one line, and without e-mail addresses, which must not outlive their accounts.
[[nodiscard]] std::expected<std::string, Complaint> read_reason(const std::string& given);

}  // namespace usher::http
