// A show's plan, seats and availability. All visitors of a node share one read of each.
#include <algorithm>
#include <limits>
#include <map>

#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/allocation/show_on_sale.hpp"
#include "actors/market/shows/shared_reads.hpp"
#include "actors/market/shows/show_control.hpp"
#include "http/core/inputs.hpp"
#include "http/core/listing.hpp"
#include "http/front/accept.hpp"
#include "http/front/json.hpp"
#include "http/shows/seat_view.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {
namespace seat_routes {
namespace {

constexpr DurationMs availability_age_ms_max = 500;
constexpr std::size_t availability_cache_bytes_max = 16 * 1024 * 1024;
constexpr std::size_t plan_cache_bytes_max = 64 * 1024 * 1024;
constexpr std::size_t compressed_plan_bytes_min = 2'048;

struct LoadedPlan {
  SeatPlan plan;
  std::vector<SeatIndex> seats_by_place;
  std::string json;
  std::string etag;
  std::string gzip;  // empty for a small plan
  std::string gzip_etag;

  [[nodiscard]] std::size_t bytes() const {
    constexpr std::size_t overhead = 16'384;
    return overhead + 2 * json.size() + gzip.size() + seats_by_place.size() * sizeof(SeatIndex) +
           plan.seats.capacity() * sizeof(SeatPlan::Seat);
  }
};
using Plans = SharedReads<LoadedPlan>;
using Updates = SharedReads<AvailabilityUpdates>;

// By the present names of the plan's categories.
using Labels = std::map<std::string, std::string>;

Labels hidden_labels(const Show::State& show) {
  Labels labels;
  if (!show.has_hidden_categories()) return labels;
  const Show::CategoryIndex index{show.categories};
  for (const Show::SeatGroup& group : show.plan.groups)
    if (const auto found = index.find(group.category); found && show.categories[*found].is_hidden)
      labels[group.category] = hidden_label(*found);
  return labels;
}

// A request whose role cannot be read counts as the public's.
RouteTask<bool> sees_hidden(Context& context, const Request& request, const FoundShow& show) {
  const auto is_member = co_await attempt(sees_drafts_of(context, request, show.state->seller));
  co_return is_member.value_or(false);
}

Task<Plans::Value> load_plan(PlanOwner owner, Invocation call, FoundShow show, Labels labels) {
  auto bytes = co_await owner.plan_bytes(call, show.id, show.state->plan);
  const auto loaded = std::make_shared<LoadedPlan>();
  const std::function<void()> render = [loaded, show, labels, stored = std::move(bytes)] {
    if (!stored.empty()) loaded->plan = decode_plan(stored).value();  // a worker reports the throw
    for (std::string& name : loaded->plan.categories) {
      name = show.state->plan.category_for(name);
      if (labels.contains(name)) name = labels.at(name);
    }
    for (SeatPlan::Area& area : loaded->plan.areas)
      if (area.kind == AreaKind::standing)
        if (const auto category = show.state->category_once_named(area.text))
          area.text = show.state->categories[*category].name;
    loaded->seats_by_place = loaded->plan.seats_by_place();
    loaded->json = plan_json(show.id, loaded->plan);
    loaded->etag = content_etag(loaded->json);
    if (loaded->json.size() >= compressed_plan_bytes_min) loaded->gzip = gzipped(loaded->json);
    loaded->gzip_etag = content_etag(loaded->gzip);
  };
  const std::string client = "seating plans";
  co_await compute_on_worker(call.market, client, render);
  co_return loaded;
}

Task<Plans::Value> plan_of(Plans& plans, Context& context, const PlanOwner& owner,
                           const FoundShow& show, const Labels& labels = {}) {
  const Plans::Read read = [owner, call = context.call_by({}), show, labels](
                               const Plans::Value&, Callback<Plans::Value> done) {
    load_plan(owner, call, show, labels).start(std::move(done));
  };
  std::string key = show.id.hex() + plan_identity(*show.state);
  for (const auto& [name, label] : labels) key.append(1, '\n').append(name).append(label);
  return from_callback<Plans::Value>(
      std::bind_front(&Plans::get, &plans, std::move(key), context.steady_now(), read));
}

Reply get_plan(std::shared_ptr<Plans> plans, PlanOwner owner, Context& context,
               const Request& request, const FoundShow& show) {
  Labels labels = hidden_labels(*show.state);
  const bool depends_on_reader = !labels.empty();
  if (depends_on_reader) {
    const bool is_member = co_await sees_hidden(context, request, show);
    if (is_member) labels.clear();
  }
  const auto plan = co_await plan_of(*plans, context, owner, show, labels);
  auto response = json_response(200, {});
  const LoadedPlan& loaded = *plan;
  const bool compresses =
      !loaded.gzip.empty() &&
      accept_names(request.headers.find("Accept-Encoding").value_or(""), "gzip");
  response.shared_body =
      std::shared_ptr<const std::string>(plan, compresses ? &loaded.gzip : &loaded.json);
  response.header("ETag", compresses ? loaded.gzip_etag : loaded.etag);
  if (!loaded.gzip.empty()) response.header("Vary", "Accept-Encoding");
  if (compresses) response.header("Content-Encoding", "gzip");
  if (depends_on_reader)
    response.header("Cache-Control", "private, no-cache");
  else if (owner.is_show && show.state->was_published && !show.state->is_taken_down)
    response.header("Cache-Control", "public, max-age=3600");
  co_return response;
}

struct SeatRange {
  std::uint64_t first = 0;
  std::uint64_t limit = 0;
};

Validated<SeatRange> read_range(const Context& context, const Request& request) {
  const std::size_t rows_max = context.options.pages.unpaged_rows_max;
  const auto first = read_number(request, "after", 0, Show::places_max, 0);
  if (!first) return std::unexpected{first.error()};
  const auto limit = read_number(request, "limit", 1, rows_max, rows_max);
  if (!limit) return std::unexpected{limit.error()};
  return SeatRange{*first, *limit};
}

Response seat_list(const ShowView& view, const LoadedPlan& loaded, SeatRange range) {
  const SeatPlan& plan = loaded.plan;
  const Show::CategoryIndex index{view.show.categories};
  const auto quotas = view.show.quotas();
  // The first public category that sells the places of each.
  std::vector<std::optional<std::size_t>> public_seller(quotas.size());
  for (std::size_t each = quotas.size(); each-- > 0;)
    if (!view.show.categories[each].is_hidden) public_seller[quotas[each].owner] = each;
  struct Terms {
    std::string name;
    std::string price;
    std::string total;
    bool is_public;
  };
  std::vector<Terms> terms;
  for (const std::string& name : plan.categories) {
    const std::size_t owner = index.find(name).value();
    const bool is_public = public_seller[owner].has_value();
    const bool is_seen = view.is_for_member || !view.show.categories[owner].is_hidden;
    if (!is_seen && !is_public) {
      terms.push_back({hidden_label(owner), "null", "null", false});
      continue;
    }
    const Show::Category& category =
        view.show.categories[is_seen ? owner : public_seller[owner].value()];
    const Money total = price_ticket(category.price, view.show.details.pricing()).total;
    terms.push_back({is_seen ? name : category.name, to_decimal(category.price, view.currency),
                     to_decimal(total, view.currency), is_public});
  }
  auto response = json_response(200, {});
  JsonWriter json{response.body};
  json.begin_array();
  std::uint64_t place = range.first;
  for (std::uint64_t left = range.limit; left > 0 && place < loaded.seats_by_place.size();
       ++place) {
    const SeatIndex i = loaded.seats_by_place[place];
    if (i == no_seat) continue;
    --left;
    const SeatPlan::Seat& seat = plan.seats[i];
    json.begin_object().field("id", ticket_at(view.id, place).hex());
    json.field("section", plan.section_of(i)).field("row", plan.row_of(i).label);
    const Terms& sold_as = terms[seat.category];
    json.field("seat", seat.label).field("category", sold_as.name);
    json.key("price").raw(sold_as.price).key("totalPrice").raw(sold_as.total);
    if (!sold_as.is_public) json.field("hidden", true);
    json.field("nextToPrevious", seat.joins_previous && plan.place_of(i - 1) + 1 == place);
    if (const SeatKind kind = mark_at(view.show.seat_marks(), place).kind;
        kind != SeatKind::ordinary)
      json.field("kind", name_of(kind));
    json.field("available", is_seat_free(view.availability->free_seats, place)).end_object();
  }
  json.end_array();
  if (place < loaded.seats_by_place.size())
    response.header("Link", next_link("/api/shows/" + view.id.hex() + "/seats",
                                      {{"limit", std::to_string(range.limit)},
                                       {"after", std::to_string(place)}}));
  return response;
}

Reply list_seats(std::shared_ptr<Plans> plans, Context& context, const Request& request,
                 SeatRange range, const FoundShow& show) {
  const auto plan = co_await plan_of(*plans, context, of_show, show);
  const auto counts = co_await read_allocation(context, show, Allocator::ReadAvailability{true});
  ShowView view = show.view(context, &counts.state->availability);
  if (show.state->has_hidden_categories())
    view.is_for_member = co_await sees_hidden(context, request, show);
  co_return seat_list(view, *plan, range);  // a cache revalidates it by its content's ETag
}

Task<Updates::Value> load_updates(Invocation call, ShowId id, Currency currency,
                                  Updates::Value previous) {
  const auto found = co_await show_on_sale(call, id, /*with_seats=*/true);
  const Show::State& show = *found.show.state;
  if (!show.was_published || show.is_taken_down) co_return rejected_as(Rejection::not_found);
  if (!found.availability) co_return failed_with(found.failure.value_or(Failure::unavailable));
  const ShowView view{id, show, &*found.availability, currency, call.market.now()};
  co_return std::make_shared<const AvailabilityUpdates>(view, previous.get());
}

Reply get_availability(std::shared_ptr<Updates> updates, Context& context, const Request& request,
                       const ShowId& id) {
  const Updates::Read read = [call = context.call_by({}), id,
                              currency = context.options.currency()](
                                 Updates::Value previous, Callback<Updates::Value> done) {
    load_updates(call, id, currency, std::move(previous)).start(std::move(done));
  };
  const auto current = co_await from_callback<Updates::Value>(
      std::bind_front(&Updates::get, updates, id.hex(), context.steady_now(), read));
  co_return json_response(200, current->since(request.query_param("since").value_or("")));
}

}  // namespace
}  // namespace seat_routes

void add_show_seat_routes(Routes& routes) {
  const auto plans = std::make_shared<seat_routes::Plans>(std::numeric_limits<DurationMs>::max(),
                                                          seat_routes::plan_cache_bytes_max);
  const auto updates = std::make_shared<seat_routes::Updates>(
      seat_routes::availability_age_ms_max, seat_routes::availability_cache_bytes_max);
  routes
      .on("GET", "/api/shows/:id/plan",
          {std::bind_front(seat_routes::get_plan, plans, of_show), of_show.visible})
      .on("GET", "/api/productions/:id/plan",
          {std::bind_front(seat_routes::get_plan, plans, of_production), of_production.visible})
      .on("GET", "/api/shows/:id/seats",
          {std::bind_front(seat_routes::list_seats, plans), seat_routes::read_range, visible_show})
      .on("GET", "/api/shows/:id/availability",
          {std::bind_front(seat_routes::get_availability, updates), path_id<ShowId>});
}

}  // namespace usher::http
