// Paging: query parameters in, Link header out.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "actors/market/market.hpp"
#include "actors/market/search/ticket_search.hpp"
#include "http/core/conditional.hpp"
#include "http/core/options.hpp"
#include "http/core/validation.hpp"
#include "http/front/message.hpp"
#include "http/front/next_link.hpp"

namespace usher::http {

inline constexpr std::uint64_t json_integer_max = std::uint64_t{1} << 53;  // exact in any client

// Which list it is, in which order, of whom, and what it is searched for: a cursor holds in its own
// scope only.
struct ListScope {
  std::string list;
  History history = 0;
};
[[nodiscard]] ListScope scope_of(History history, const Request& request, std::string_view path,
                                 std::string_view user = {});
// `place`: Page::next.
[[nodiscard]] std::string cursor_in(const ListScope& scope, std::string_view place);

// ?limit= and ?after=. With neither of them: as many rows as an unpaged list may have.
[[nodiscard]] std::expected<PageRequest, Response> read_page(const Request& request,
                                                             const PageLimits& limits,
                                                             const ListScope& scope);
// The same with ?q= and ?sort=.
[[nodiscard]] std::expected<TicketSearch, Response> read_search(const Request& request,
                                                                const PageLimits& limits,
                                                                const ListScope& scope);

// ?limit= and ?after=<version>, as the journal counts; 0 without it.
struct HistoryPage {
  Version after = 0;
  std::size_t limit = 0;
};
[[nodiscard]] Validated<HistoryPage> read_history_page(const Request& request,
                                                       const PageLimits& limits);

// A whole number between min and max; `fallback` when the parameter is absent.
[[nodiscard]] Validated<std::uint64_t> read_number(const Request& request, std::string_view name,
                                                   std::uint64_t min, std::uint64_t max,
                                                   std::uint64_t fallback);

// For `page.next`, with the request's own ?q= and ?sort=.
void add_next_link(Response& response, const Request& request, std::string_view path,
                   const ListScope& scope, const std::optional<std::string>& next,
                   const PageLimits& limits, const Query& filters = {});

[[nodiscard]] Response history_gone();    // 410: the cursor is of another history
[[nodiscard]] Response unknown_cursor();  // 400

}  // namespace usher::http
