// How a route declares that it answers with a page of a list.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "http/core/context.hpp"
#include "http/core/listing.hpp"
#include "http/core/problem.hpp"
#include "http/front/json.hpp"

namespace usher::http {

// The page that a request asks for.
struct Paging {
  std::string path;
  ListScope scope;
  PageLimits limits;
  PageRequest wanted;
  Query filters = {};  // which the next page keeps

  // Adds the Link header if there is a next page.
  void link(Response& response, const Request& request,
            const std::optional<std::string>& next) const {
    add_next_link(response, request, path, scope, next, limits, filters);
  }

  // The rows as an array, for the caller alone. `write` takes a JsonWriter and a row.
  template <class Row, class Write>
  [[nodiscard]] Response response(const Request& request, const Page<Row>& page,
                                  Write write) const {
    auto rows = private_json(200, json_of([&](JsonWriter& json) { json.array(page.rows, write); }));
    link(rows, request, page.next);
    return rows;
  }
};

// An input (route.hpp) that reads ?limit and ?after, or else answers 400 or 410. If it follows a
// session or a seller, the list's cursors hold only for that user.
struct Paged {
  bool has_large_rows =
      false;  // even a request without parameters gets at most PageLimits::rows_max
  bool may_be_partial = false;         // see partial_lists.hpp
  std::string_view cursor_scope = {};  // of a list without an owner; empty: its path

  using Result = std::expected<Paging, Response>;
  Result operator()(const Context& context, const Request& request) const;
  Result operator()(const Context& context, const Request& request, const UserId& owner) const {
    return at(request.pattern, context, request, owner.text);
  }
  Result operator()(const Context& context, const Request& request, const Session& owner) const {
    return at(request.pattern, context, request, owner.user.text);
  }
  // For a list whose path has parameters.
  [[nodiscard]] Result at(std::string_view path, const Context& context, const Request& request,
                          std::string_view owner = {}) const;
};

// The same for a list with filters, whose values the caller checks. A cursor holds only for the
// same filters.
struct FilteredPaged {
  std::span<const std::string_view> filter_names;

  Paged::Result operator()(const Context& context, const Request& request,
                           const UserId& owner) const;
};

// The input of a list of events.
[[nodiscard]] inline Validated<HistoryPage> history_page(const Context& context,
                                                         const Request& request) {
  return read_history_page(request, context.options.pages);
}

// Awaits a page. A list rejects only a cursor that it does not know.
template <class T>
RouteTask<T> page_from(Task<T> list) {
  auto page = co_await attempt(std::move(list));
  if (page) co_return *std::move(page);
  const bool is_rejected = std::holds_alternative<Rejection>(page.error().why);
  co_return std::unexpected{is_rejected ? unknown_cursor() : problem(page.error())};
}

}  // namespace usher::http
