// Fields of a body and parameters of a query, and the words for what they are not.
#pragma once

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

#include "http/front/json_body.hpp"

namespace usher::http {

// "Title must be between 1 and 1000 characters", of the field title. `unit` may be empty.
[[nodiscard]] Complaint must_be_between(ErrorCode code, std::string_view field, std::uint64_t min,
                                        std::uint64_t max, std::string_view unit);

// The field as it was sent, when it is text of so many characters.
[[nodiscard]] std::expected<std::string, Complaint> text_between(const JsonDocument& body,
                                                                 std::string_view field,
                                                                 std::size_t characters_min,
                                                                 std::size_t characters_max);
// The same of a body that says nothing else; the error is the answer.
[[nodiscard]] std::expected<std::string, Response> read_text(const Request& request,
                                                             std::string_view field,
                                                             std::size_t characters_min,
                                                             std::size_t characters_max);

}  // namespace usher::http
