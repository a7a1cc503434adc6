// What the routes of shows share.
#pragma once

#include <memory>
#include <string>
#include <tl/expected.hpp>

#include "actors/market/shows/show_service.hpp"
#include "http/routes/context.hpp"
#include "http/views/shows/show_view.hpp"
#include "service/ask.hpp"

namespace usher::http {

struct FoundShow {
  ShowId id;
  std::shared_ptr<const Show::State> state;

  [[nodiscard]] ShowView view(const Context& context, const Availability* availability) const {
    return {id, *state, availability, context.options.currency(), context.market.now()};
  }
};
using ShowLookup = tl::expected<FoundShow, Response>;

// The show in the path. A draft, or a show that was taken down, is 404 to everybody but its seller.
[[nodiscard]] asio::awaitable<ShowLookup> visible_show(Context& context, const Request& request);
// Likewise, and 401 to everybody but its seller.
[[nodiscard]] asio::awaitable<ShowLookup> own_show(Context& context, const Request& request);

// The version that If-Match requires, which is the show's; nullopt without one. Otherwise 400 or
// 412.
[[nodiscard]] tl::expected<std::optional<Version>, Response> required_version(
    const Request& request, const Show::State& show);

// `read` is ReadAvailability or ReadSales. A draft starts no allocator.
[[nodiscard]] asio::awaitable<Answered<Seen<Allocator>>> read_allocation(Context& context,
                                                                         FoundShow show,
                                                                         Allocator::Command read);

// The show with its counts. After a write they are left out if they cannot be read.
[[nodiscard]] asio::awaitable<Response> show_response(Context& context, const Request& request,
                                                      FoundShow show, int status);
// GET /api/shows/:id, which also answers repeated writes.
[[nodiscard]] asio::awaitable<Response> get_show(Context& context, const Request& request);
// Adds the reason to invalid_show.
[[nodiscard]] Response show_problem(const Refusal& refusal);
// Empty if the request names no usable host.
[[nodiscard]] std::string show_page_url(const Context& context, const Request& request,
                                        const ShowId& id);

void add_show_list_routes(Routes& routes);
void add_show_seat_routes(Routes& routes);
void add_seat_import_routes(Routes& routes);
void add_show_sales_routes(Routes& routes);

}  // namespace usher::http
