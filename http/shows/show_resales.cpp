// The tickets of a show that their holders offer. All visitors of a node share one read.
#include <algorithm>
#include <utility>

#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/shared_reads.hpp"
#include "http/core/inputs.hpp"
#include "http/front/etag.hpp"
#include "http/front/json.hpp"
#include "http/shows/show_access.hpp"
#include "http/shows/show_view.hpp"

namespace usher::http {
namespace show_resales {
namespace {

constexpr DurationMs age_ms_max = 1'000;
constexpr std::size_t cache_bytes_max = std::size_t{8} * 1024 * 1024;

struct Rendered {
  std::string json;
  std::string etag;
  bool is_truncated = false;

  [[nodiscard]] std::size_t bytes() const {
    constexpr std::size_t overhead = 4'096;
    return overhead + json.size();
  }
};
using Cache = SharedReads<Rendered>;

Cache::Value render(const Show::State& show, std::vector<TicketRow> rows,
                    const Currency& currency) {
  const bool is_truncated = rows.size() >= AllocationService::resales_max;
  // A category may be newer than the show as it was read.
  std::erase_if(rows, [&](const TicketRow& row) {
    return row.state.seat.category >= show.categories.size();
  });
  std::ranges::stable_sort(rows, {},
                           [](const TicketRow& row) { return row.state.listing.price.minor; });
  const auto write = [&](JsonWriter& json, const TicketRow& row) {
    const Ticket::Seat& seat = row.state.seat;
    const Show::Category& category = show.categories[seat.category];
    json.begin_object().field("id", row.id.hex());
    json.field("category", category.is_hidden ? hidden_label(seat.category) : category.name);
    json.key("price").raw(to_decimal(row.state.listing.price, currency));
    if (!seat.number.empty()) {
      json.field("index", seat.index).field("section", seat.section);
      json.field("row", seat.row).field("seat", seat.number);
    }
    json.end_object();
  };
  const std::string text = json_of([&](JsonWriter& json) { json.array(rows, write); });
  return std::make_shared<const Rendered>(Rendered{text, content_etag(text), is_truncated});
}

Task<Cache::Value> load(Invocation call, ShowId id, Currency currency) {
  const auto show = co_await call.market.shows.get_cached(id);
  const Show::State& state = *show.state;
  if (!state.was_published || state.is_taken_down) co_return rejected_as(Rejection::not_found);
  std::vector<TicketRow> rows;
  if (state.stage == Show::Stage::published && call.market.now() < state.trade_ends_at())
    rows = co_await call.market.allocation.resales_of(id);
  co_return render(state, std::move(rows), currency);
}

// GET /api/shows/:id/resales  ->  200 | 404 | 503
Reply get_resales(std::shared_ptr<Cache> cache, Context& context, const Request&,
                  const ShowId& id) {
  const Cache::Read read = [call = context.call_by({}), id, currency = context.options.currency()](
                               const Cache::Value&, Callback<Cache::Value> done) {
    load(call, id, currency).start(std::move(done));
  };
  const auto current = co_await from_callback<Cache::Value>(
      std::bind_front(&Cache::get, cache, id.hex(), context.steady_now(), read));
  auto response = json_response(200, {});
  response.shared_body = std::shared_ptr<const std::string>(current, &current->json);
  response.header("ETag", current->etag);
  if (current->is_truncated) response.header("Usher-Truncated", "true");
  co_return response;
}

}  // namespace
}  // namespace show_resales

void add_show_resale_routes(Routes& routes) {
  const auto cache = std::make_shared<show_resales::Cache>(show_resales::age_ms_max,
                                                           show_resales::cache_bytes_max);
  routes.on("GET", "/api/shows/:id/resales",
            {std::bind_front(show_resales::get_resales, cache), path_id<ShowId>});
}

}  // namespace usher::http
