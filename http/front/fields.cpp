#include "http/front/fields.hpp"

#include <algorithm>
#include <utility>

#include "http/front/text.hpp"

namespace usher::http {

Complaint must_be_between(ErrorCode code, std::string_view field, std::uint64_t min,
                          std::uint64_t max, std::string_view unit) {
  std::string title{field};
  const bool is_one_word = std::ranges::all_of(field, [](char c) { return c >= 'a' && c <= 'z'; });
  if (is_one_word) title[0] = static_cast<char>(title[0] - 'a' + 'A');
  const Phrase message = phrase("{0} must be between {1} and {2}", title, min, max);
  if (unit.empty()) return complaint_of(code, message, std::string{field});
  return {code, message.english().append(" ").append(unit), std::string{field}};
}

std::expected<std::string, Complaint> text_between(const JsonDocument& body, std::string_view field,
                                                   std::size_t characters_min,
                                                   std::size_t characters_max) {
  const JsonValue found = body[field];
  if (const auto characters = count_code_points(found.text());
      found.is_string() && characters >= characters_min && characters <= characters_max)
    return std::string{found.text()};
  return std::unexpected{
      must_be_between(code::bad_request, field, characters_min, characters_max, "characters")};
}

std::expected<std::string, Response> read_text(const Request& request, std::string_view field,
                                               std::size_t characters_min,
                                               std::size_t characters_max) {
  const auto body = parse_body(request, shape_of_names({field}));
  if (!body) return std::unexpected{problem(body.error())};
  auto text = text_between(*body, field, characters_min, characters_max);
  if (!text) return std::unexpected{problem(Complaints{std::move(text.error())})};
  return *std::move(text);
}

}  // namespace usher::http
