// PUT /api/shows/:id/seats: parses the file on a worker, then stores the plan piece by piece.
#include "base/text.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/idempotency.hpp"
#include "http/requests/shows/seat_import.hpp"
#include "http/routes/listing.hpp"
#include "http/routes/shows/show_access.hpp"
#include "http/views/problem.hpp"
#include "http/views/shows/seat_view.hpp"

namespace usher::http {
namespace {

// Owns its input, because the worker may outlive the request.
struct SeatUpload {
  ShowId show;
  ImportRules rules;
  bool is_json = false;
  std::string charset;
  std::string file;

  std::string error;
  std::vector<Show::SeatGroup> groups;
  std::string result;  // the stored form, or the preview
  std::string digest;

  // False if it is neither CSV nor JSON.
  bool read_content_type(std::string type) {
    for (char& c : type) c = lower_ascii(c);
    std::erase_if(type, [](char c) { return c == ' ' || c == '"'; });
    constexpr std::string_view parameter = ";charset=";
    if (const auto at = type.find(parameter); at != std::string::npos) {
      charset = type.substr(at + parameter.size());
      charset = charset.substr(0, charset.find(';'));
    }
    type = type.substr(0, type.find(';'));
    is_json = type == "application/json";
    // Windows labels a .csv file as Excel's.
    return is_json || type == "text/csv" || type == "text/tab-separated-values" ||
           type == "application/vnd.ms-excel";
  }

  void parse() {
    auto seats = decode_seat_file(std::move(file), charset).and_then([&](const std::string& text) {
      return is_json ? import_pretix(text, rules) : import_csv(text, rules);
    });
    if (!seats) {
      error = seats.error();
      return;
    }
    groups = std::move(seats->groups);
    result = rules.allows_unpriced ? preview_of(seats->plan) : encode_plan(seats->plan);
    const auto hash = fingerprint_of({result});
    digest.assign(hash.begin(), hash.end());
  }

  [[nodiscard]] std::string preview_of(const SeatPlan& plan) const {
    return json_of([&](JsonWriter& json) {
      json.begin_object().field("seats", plan.seats.size()).key("categories").begin_array();
      for (const Show::SeatGroup& group : groups) {
        json.begin_object().field("name", group.category).field("seats", group.seats);
        if (group.price) json.key("price").raw(to_decimal(*group.price, rules.limits.currency));
        json.end_object();
      }
      json.end_array().key("plan").raw(plan_json(show, plan)).end_object();
    });
  }
};

asio::awaitable<Response> store_plan(Context& context, const Request& request, FoundShow show,
                                     const SeatUpload& upload) {
  constexpr std::size_t size = Show::plan_piece_bytes_max;
  const std::size_t count = (upload.result.size() + size - 1) / size;
  Show::StorePlanPiece piece{show.state->seller, upload.digest, upload.groups, 0, count, {}};
  for (; piece.index < count; ++piece.index) {
    piece.bytes = upload.result.substr(piece.index * size, size);
    auto storing = ask<Show>(context.market.shows, show.id, piece, context.ask_options());
    const auto stored = co_await std::move(storing);
    if (!stored) co_return show_problem(stored.error());
    show.state = stored->state;
  }
  auto answering = show_response(context, request, show, 200);
  co_return co_await std::move(answering);
}

Validated<bool> wants_preview(const Request& request) {
  Complaints complaints = unknown_parameters(request, {"preview"});
  const auto value = request.query_param("preview").value_or("false");
  if (value != "true" && value != "false")
    complaints.push_back({code::invalid_parameter, "Preview must be true or false", "preview"});
  if (!complaints.empty()) return tl::unexpected{std::move(complaints)};
  return value == "true";
}

asio::awaitable<Response> put_seats(Context& context, const Request& request) {
  auto finding = own_show(context, request);
  const auto show = co_await std::move(finding);
  if (!show) co_return show.error();
  if (show->state->stage != Show::Stage::draft)
    co_return error_response(400, code::invalid_show, "Only the seats of a draft can be changed");
  const auto is_preview = wants_preview(request);
  if (!is_preview) co_return problem(is_preview.error());
  const auto upload = std::make_shared<SeatUpload>();
  if (!upload->read_content_type(request.headers.joined("Content-Type").value_or("")))
    co_return error_response(415, code::unsupported_media_type,
                             "Send seats as text/csv, or a pretix plan as application/json");
  if (request.headers.find("Content-Encoding").value_or("identity") != "identity")
    co_return error_response(415, code::unsupported_encoding, "The body must not be compressed");
  upload->show = show->id;
  upload->rules = {context.options.validation, show->state->categories, *is_preview};
  upload->file = request.body;

  auto parsing = result_of(context.market.shows, &ShowService::compute, client_key(request.client),
                           [upload] { upload->parse(); });
  const auto parsed = co_await std::move(parsing);
  if (!parsed) co_return problem(parsed.error());
  if (!upload->error.empty()) co_return error_response(400, code::invalid_seats, upload->error);
  if (*is_preview) co_return json_response(200, std::move(upload->result));
  auto storing = store_plan(context, request, *show, *upload);
  co_return co_await std::move(storing);
}

}  // namespace

void add_seat_import_routes(Routes& routes) { routes.on("PUT", "/api/shows/:id/seats", put_seats); }

}  // namespace usher::http
