#include "http/core/listing.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>

#include "base/hex.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/problem.hpp"
#include "http/front/ascii.hpp"
#include "http/front/errors.hpp"
#include "http/front/fields.hpp"
#include "http/front/rate_limit.hpp"
#include "http/front/text.hpp"

namespace usher::http {
namespace {

std::unexpected<Response> refuse(Phrase message, std::string field) {
  return std::unexpected{
      field_error(code::invalid_parameter, std::move(message), std::move(field))};
}

std::optional<TicketSort> sort_named(std::string_view name) {
  if (name == "created") return TicketSort::oldest;
  if (name == "-created") return TicketSort::newest;
  if (name == "price") return TicketSort::cheapest;
  if (name == "-price") return TicketSort::dearest;
  return std::nullopt;
}

std::size_t page_rows(const Request& request, const PageLimits& limits) {
  const auto rows = read_number(request, "limit", 1, limits.rows_max, limits.rows_default);
  return static_cast<std::size_t>(rows.value_or(limits.rows_default));
}

}  // namespace

Validated<std::uint64_t> read_number(const Request& request, std::string_view name,
                                     std::uint64_t min, std::uint64_t max, std::uint64_t fallback) {
  const auto text = request.query_param(name);
  if (!text) return fallback;
  std::uint64_t number = 0;
  const auto* end = text->data() + text->size();
  const auto read = std::from_chars(text->data(), end, number);
  if (read.ec == std::errc{} && read.ptr == end && number >= min && number <= max) return number;
  return std::unexpected{Complaints{must_be_between(code::invalid_parameter, name, min, max, {})}};
}

ListScope scope_of(History history, const Request& request, std::string_view path,
                   std::string_view user) {
  std::string scope{path};
  for (const auto part : {user, request.query_param("sort").value_or("created"),
                          request.query_param("q").value_or("")}) {
    scope += '\0';
    scope += part;
  }
  return {std::move(scope), history};
}

std::string cursor_in(const ListScope& scope, std::string_view place) {
  // FNV-1a. It tells lists apart, and a cursor that was cut or mistyped from a whole one; it does
  // not defend: the place behind it is judged by itself.
  std::uint32_t hash = 2'166'136'261;
  const auto mix = [&hash](std::string_view text) {
    for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 16'777'619;
  };
  mix(scope.list);
  mix({"\0", 1});
  mix(place);
  std::string cursor = to_hex(hash);
  cursor += history_mark(scope.history);
  cursor += '.';
  cursor += place;
  return cursor;
}

std::expected<PageRequest, Response> read_page(const Request& request, const PageLimits& limits,
                                               const ListScope& scope) {
  PageRequest page;
  page.client = client_key(request.client);
  const auto after = request.query_param("after");
  const bool is_paged = after || request.query_param("limit");
  const auto rows = read_number(request, "limit", 1, limits.rows_max,
                                is_paged ? limits.rows_default : limits.unpaged_rows_max);
  if (!rows) return std::unexpected{problem(rows.error())};
  page.limit = static_cast<std::size_t>(*rows);
  if (!after) return page;
  const bool fits = !after->empty() && after->size() <= limits.cursor_bytes_max &&
                    std::all_of(after->begin(), after->end(), is_visible);
  const auto dot = after->find('.');
  const auto place = dot == std::string::npos ? std::string_view{} : after->substr(dot + 1);
  const std::string cursor = cursor_in(scope, place);
  if (!fits || !after->starts_with(cursor.substr(0, cursor.find_first_of("-."))))
    return std::unexpected{unknown_cursor()};
  if (cursor != *after) return std::unexpected{history_gone()};
  page.after = std::string{place};
  return page;
}

std::expected<TicketSearch, Response> read_search(const Request& request, const PageLimits& limits,
                                                  const ListScope& scope) {
  TicketSearch search;
  auto page = read_page(request, limits, scope);
  if (!page) return std::unexpected{page.error()};
  search.page = std::move(*page);
  const auto sort = sort_named(request.query_param("sort").value_or("created"));
  if (!sort) return refuse(phrase("Sort must be one of created, -created, price, -price"), "sort");
  search.sort = *sort;
  search.text = request.query_param("q").value_or("");
  if (!is_utf8(search.text)) return refuse(phrase("Q must be UTF-8"), "q");
  if (count_code_points(search.text) > limits.search_length_max)
    return refuse(phrase("Q must be at most {0} characters", limits.search_length_max), "q");
  return search;
}

Validated<HistoryPage> read_history_page(const Request& request, const PageLimits& limits) {
  const auto rows = read_number(request, "limit", 1, limits.rows_max, limits.rows_default);
  if (!rows) return std::unexpected{rows.error()};
  HistoryPage page{0, static_cast<std::size_t>(*rows)};
  if (!request.query_param("after")) return page;
  const auto after = read_number(request, "after", 0, json_integer_max, 0);
  if (!after) return std::unexpected{after.error()};
  page.after = *after + 1;  // outside, the first version is 0
  return page;
}

void add_next_link(Response& response, const Request& request, std::string_view path,
                   const ListScope& scope, const std::optional<std::string>& next,
                   const PageLimits& limits, const Query& filters) {
  if (!next) return;
  const bool is_paged = request.query_param("after") || request.query_param("limit");
  const std::size_t rows = is_paged ? page_rows(request, limits) : limits.rows_max;
  Query query{{"limit", std::to_string(rows)},
              {"after", cursor_in(scope, *next)},
              {"sort", std::string{request.query_param("sort").value_or("")}},
              {"q", std::string{request.query_param("q").value_or("")}},
              {"consistency", std::string{request.query_param("consistency").value_or("")}}};
  query.insert(query.end(), filters.begin(), filters.end());
  response.header("Link", next_link(path, query));
}

Response history_gone() {
  return error_response(410, code::history_gone,
                        phrase("The cursor is of another history: start over without it"));
}

Response unknown_cursor() {
  return field_error(
      code::invalid_cursor,
      phrase("After must be a cursor from a Link header of this very list, in this order"),
      "after");
}

}  // namespace usher::http
