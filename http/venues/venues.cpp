// A seller's saved halls, and the sites that may show its programme in a frame.
#include <memory>
#include <utility>

#include "actors/market/identity/identity_service.hpp"
#include "actors/market/shows/show_control.hpp"
#include "actors/market/venues/venue_records.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/listing.hpp"
#include "http/core/problem.hpp"
#include "http/front/json.hpp"
#include "http/shows/imports/cells.hpp"
#include "http/shows/imports/seat_import.hpp"
#include "http/shows/seat_view.hpp"
#include "http/shows/show_access.hpp"
#include "http/venues/sites.hpp"

namespace usher::http {
namespace venue_routes {
namespace {

// It leaves the object open.
void begin_hall(JsonWriter& json, const Venue::Hall& hall) {
  json.begin_object().field("id", hall.id.hex()).field("name", hall.name);
  json.field("seats", hall.seats).field("tag", hall.file.hex());
}

// GET /api/halls  ->  200 | 401 | 403 | 503
Reply list_halls(Context& context, const Request&, const UserId& seller) {
  const auto venue = co_await read_venue(context.call_by({}), seller);
  const auto write = [](JsonWriter& json, const Venue::Hall& hall) {
    begin_hall(json, hall);
    json.end_object();
  };
  co_return private_json(200, json_of([&](JsonWriter& json) { json.array(venue.halls, write); }));
}

// GET /api/halls/:id  ->  200 | 401 | 403 | 404 | 503
Reply get_hall(Context& context, const Request&, const UserId& seller, const HallId& id) {
  const auto venue = co_await read_venue(context.call_by({}), seller);
  const Venue::Hall* hall = venue.hall(id);
  if (!hall) co_return not_found();
  const auto file = co_await context.market.identity.get_file(hall->file, context.deadline());
  const auto body = std::make_shared<std::string>();
  const std::function<void()> render = [body, file, head = *hall] {
    const SavedHall saved = decode_hall(file.state->bytes).value();  // a worker reports the throw
    JsonWriter json{*body};
    begin_hall(json, head);
    write_seat_kinds(json.key("seatKinds"), saved.kinds);
    json.key("plan").raw(plan_json({}, saved.plan)).end_object();
  };
  co_await compute_on_worker(context.market, seller.text, render);
  co_return private_json(200, std::move(*body));
}

Validated<Venue::SaveHall> read_hall_query(const Request& request, const HallId& id) {
  Complaints complaints;
  const auto name = read_label(request.query_param("name").value_or(""));
  if (!name || name->empty())
    complaints.push_back(complaint_of(
        code::invalid_parameter,
        phrase("A hall needs a name of one line and at most {0} bytes", label_bytes_max), "name"));
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  Venue::SaveHall save{{id, *name, 0, {}}, std::nullopt};
  if (const auto tag = request.query_param("replaces"))
    save.replaces = ShopFileId::parse(*tag).value_or(ShopFileId{});
  return save;
}

// Owns its input, because the worker may outlive the request.
struct HallUpload {
  ImportRules rules;
  std::string bytes;  // first the drawing, and then the stored form
  std::uint64_t seats = 0;
  Phrase error = {};

  void parse() {
    auto drawn = decode_seat_file(std::move(bytes), "").and_then([&](const EncodedText& text) {
      return import_pretix(text, rules);
    });
    if (!drawn) {
      error = drawn.error();
      return;
    }
    drawn->plan.places.clear();
    seats = drawn->plan.seats.size();
    bytes = encode_hall({std::move(drawn->plan), std::move(drawn->marks)});
  }
};

// PUT /api/halls/:id?name&replaces  ->  200 | 400 | 401 | 403 | 412 | 429 | 503
Reply put_hall(Context& context, const Request& request, const UserId& seller, const HallId& id) {
  auto save = co_await read_hall_query(request, id);
  ImportRules rules{context.options.validation, {}, /*allows_unpriced=*/true};
  rules.is_drawn = true;
  const auto upload =
      std::make_shared<HallUpload>(HallUpload{std::move(rules), request.take_body()});
  const std::function<void()> parse = [upload] { upload->parse(); };
  co_await compute_on_worker(context.market, client_key(request.client), parse);
  if (!upload->error.empty()) co_return error_response(400, code::invalid_seats, upload->error);
  co_await charge_storage(context, request, seller, 1, upload->bytes.size());
  save.hall.seats = upload->seats;
  const auto saved =
      co_await attempt(save_hall(context.call_by(seller), seller, save, std::move(upload->bytes)));
  if (!saved && is(saved.error(), Rejection::stale_version)) co_return plan_has_changed();
  if (!saved) co_return problem(saved.error());
  co_return co_await get_hall(context, request, seller, id);
}

// DELETE /api/halls/:id  ->  204 | 401 | 403 | 404 | 503
Reply delete_hall(Context& context, const Request&, const UserId& seller, const HallId& id) {
  const Venue::Command remove = Venue::RemoveHall{id};
  co_await change_venue(context.call_by({}), seller, remove);
  co_return no_content();
}

Reply sites_after(Task<Venue::State> step) {
  const auto venue = co_await std::move(step);
  const auto write = [](JsonWriter& json, const std::string& site) { json.text(site); };
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.begin_object().key("origins").array(venue.sites, write);
                           json.end_object();
                         }));
}

// GET /api/seller/sites  ->  200 | 401 | 403 | 503
Reply get_sites(Context& context, const Request&, const UserId& seller) {
  return sites_after(read_venue(context.call_by({}), seller));
}

// PUT /api/seller/sites {origins}  ->  200 | 400 | 401 | 403 | 429 | 503
Reply put_sites(Context& context, const Request& request, const Body& body, const UserId& seller) {
  auto sites = co_await sites_form.read(body);
  co_await charge_storage(context, request, seller, 1, request.body.size());
  const Venue::Command set = Venue::SetSites{std::move(sites)};
  co_return co_await sites_after(change_venue(context.call_by({}), seller, set));
}

}  // namespace
}  // namespace venue_routes

void add_venue_routes(Routes& routes) {
  using namespace venue_routes;
  const auto editor = allowed_to(Action::manage_show, seller_for);
  const Route hall{get_hall, editor, path_id<HallId>}, sites{get_sites, editor};
  routes.on("GET", "/api/halls", {list_halls, editor})
      .on("GET", "/api/halls/:id", hall)
      .upload("/api/halls/:id", {put_hall, editor, path_id<HallId>}, replayed_by(hall))
      .on("DELETE", "/api/halls/:id", {delete_hall, editor, path_id<HallId>})
      .on("GET", "/api/seller/sites", sites)
      .on("PUT", "/api/seller/sites", takes(sites_form), {put_sites, form_body, editor},
          replayed_by(sites));
}

}  // namespace usher::http
