// PUT /api/{shows,productions}/:id/seats: parses the file on a worker, then stores the plan piece
// by piece.
#include "actors/market/shows/productions/redrawing.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/listing.hpp"
#include "http/core/problem.hpp"
#include "http/front/etag.hpp"
#include "http/front/json.hpp"
#include "http/shows/imports/cells.hpp"
#include "http/shows/imports/seat_import.hpp"
#include "http/shows/seat_view.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {
namespace {

void write_titles(JsonWriter& json, std::string_view key, const std::vector<std::string>& titles) {
  json.key(key).begin_array();
  for (const std::string& title : titles) json.text(title);
  json.end_array();
}

void write_columns(JsonWriter& json, const SeatColumns& columns) {
  json.begin_object();
  write_titles(json, "titles", columns.titles);
  json.key("used").begin_object();
  for (std::size_t field = 0; field < seat_field_names.size(); ++field)
    if (const auto& title = columns.used[field]) json.field(seat_field_names[field], *title);
  json.end_object();
  write_titles(json, "ignored", columns.ignored);
  json.field("ignoredCount", columns.ignored_count).end_object();
}

void write_gap_warning(JsonWriter& json, const SeatPlan& plan, SeatIndex gap) {
  const std::string &section = plan.section_of(gap), &row = plan.row_of(gap).label;
  const std::string &before = plan.seats[gap - 1].label, &after = plan.seats[gap].label;
  json.begin_object().field("id", gap).field("code", "number_gap");
  json.field("message", (section.empty() ? "Row " : section + ", row ") + row + ": seats " +
                            before + " and " + after + " will be sold as neighbours");
  json.field("section", section).field("row", row);
  json.key("seats").begin_array().text(before).text(after).end_array().end_object();
}

struct SeatQuery {
  bool is_preview = false;
  bool is_columns_only = false;
  ColumnMapping columns = {};
  AisleChoice aisles = {};
  std::vector<std::string> unsold = {};
  bool is_drawn = false;
};

// Owns its input, because the worker may outlive the request.
struct SeatUpload {
  ShowId show;
  ImportRules rules;
  bool is_json = false;
  bool is_columns_only = false;
  std::string charset;
  std::string file;
  std::size_t file_bytes = 0;  // parse() consumes the file

  Phrase error;
  std::vector<Show::SeatGroup> groups;
  SeatMarks marks;
  std::string result;  // the stored form, or the preview
  std::string digest;
  SeatPlan drawn;  // instead of the stored form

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

  void list_columns() {
    const auto columns =
        decode_seat_file(std::move(file), charset).and_then([&](const EncodedText& text) {
          return columns_of_csv(text, rules.columns);
        });
    if (columns)
      result = json_of([&](JsonWriter& json) { write_columns(json, *columns); });
    else
      error = columns.error();
  }

  void parse() {
    if (is_columns_only) return list_columns();
    auto seats = decode_seat_file(std::move(file), charset).and_then([&](const EncodedText& text) {
      return is_json ? import_pretix(text, rules) : import_csv(text, rules);
    });
    if (!seats) {
      error = seats.error();
      return;
    }
    groups = std::move(seats->groups);
    marks = seats->marks;
    if (rules.is_drawn && !rules.allows_unpriced) {
      drawn = std::move(seats->plan);
      return;
    }
    seats->plan.places.clear();
    result = rules.allows_unpriced ? preview_of(*seats) : encode_plan(seats->plan);
    Parts parts{result};
    if (!marks.empty())
      parts.push_back(json_of([&](JsonWriter& json) { write_seat_kinds(json, marks); }));
    const auto hash = fingerprint_of(parts);
    digest.assign(hash.begin(), hash.end());
  }

  [[nodiscard]] std::string preview_of(const ImportedSeats& seats) const {
    const SeatPlan& plan = seats.plan;
    return json_of([&](JsonWriter& json) {
      json.begin_object().field("seats", plan.seats.size()).key("categories").begin_array();
      for (const Show::SeatGroup& group : groups) {
        json.begin_object().field("name", group.category).field("seats", group.seats);
        if (group.price) json.key("price").raw(to_decimal(*group.price, rules.limits.currency));
        json.end_object();
      }
      json.end_array().key("warnings").begin_array();
      for (const SeatIndex gap : seats.gaps) write_gap_warning(json, plan, gap);
      json.end_array().field("warningCount", seats.gap_count);
      if (seats.columns) write_columns(json.key("columns"), *seats.columns);
      if (!seats.marks.empty()) write_seat_kinds(json.key("seatKinds"), seats.marks);
      json.key("plan").raw(plan_json(show, plan)).end_object();
    });
  }
};

Reply store_upload(PlanOwner owner, Context& context, const Request& request, FoundShow show,
                   SeatUpload& upload) {
  const UserId& seller = show.state->seller;
  co_await charge_change(context, request, show, owner.is_show, upload.result.size());
  Show::StorePlanPiece head{seller, upload.digest, upload.groups, 0, 0, {}};
  if (!upload.marks.empty()) head.marks = upload.marks;
  co_await store_plan(context.call_by(seller), owner.change, show.id, head,
                      std::move(upload.result));
  co_return co_await owner.get(context, request);
}

Reply store_drawing(PlanOwner owner, Context& context, const Request& request, FoundShow show,
                    SeatUpload& upload) {
  co_await charge_change(context, request, show, owner.is_show, upload.file_bytes / 8);
  Drawing drawing{std::move(upload.drawn), std::move(upload.groups), std::move(upload.marks)};
  const Invocation call = context.call_by(show.state->seller);
  auto storing = owner.is_show ? redraw_show(call, show.id, show.state, std::move(drawing))
                               : redraw_production(call, ProductionId{show.id.bytes()}, show.state,
                                                   std::move(drawing));
  const auto stored = co_await attempt(std::move(storing));
  if (!stored && is(stored.error(), Rejection::stale_version)) co_return plan_has_changed();
  if (!stored) co_return problem(stored.error());
  co_return co_await owner.get(context, request);
}

// nullopt if there are too many, or one is no name.
std::optional<std::vector<std::string>> names_in(std::string_view list) {
  std::vector<std::string> names;
  while (!list.empty()) {
    const std::size_t end = std::min(list.find(','), list.size());
    auto name = read_label(list.substr(0, end));
    if (!name || names.size() == Show::categories_max) return std::nullopt;
    if (!name->empty()) names.push_back(*std::move(name));
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return names;
}

Validated<SeatQuery> read_seat_query(const Request& request) {
  Complaints complaints;
  const auto flag = [&](const std::string& name, const std::string& subject) {
    const auto value = request.query_param(name).value_or("false");
    if (value != "true" && value != "false")
      complaints.push_back(complaint_of(code::invalid_parameter,
                                        phrase("{0} must be true or false", subject), name));
    return value == "true";
  };
  SeatQuery query{flag("preview", "Preview"), flag("columnsOnly", "columnsOnly")};
  query.is_drawn = flag("drawn", "drawn");
  for (std::size_t field = 0; field < seat_field_names.size(); ++field)
    if (const auto title = request.query_param(std::string{seat_field_names[field]} + "Column"))
      query.columns[field] = std::string{*title};
  if (auto aisles = read_aisle_choice(request.query_param("aisles").value_or("")))
    query.aisles = std::move(*aisles);
  else
    complaints.push_back(complaint_of(
        code::invalid_parameter,
        phrase("Aisles must be \"all\", or at most {0} IDs of warnings, separated by commas",
               AisleChoice::listed_max),
        "aisles"));
  if (auto unsold = names_in(request.query_param("unsold").value_or("")))
    query.unsold = *std::move(unsold);
  else
    complaints.push_back(
        complaint_of(code::invalid_parameter,
                     phrase("Unsold must be at most {0} names of categories, separated by commas",
                            Show::categories_max),
                     "unsold"));
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  return query;
}

Reply put_seats(PlanOwner owner, Context& context, const Request& request) {
  const auto show = co_await owner.own(context, request, Action::manage_show);
  if (show.state->stage != Show::Stage::draft && request.query_param("drawn") != "true")
    co_return error_response(400, code::invalid_show,
                             phrase("Only the seats of a draft can be changed"));
  co_await required_version(request, *show.state);
  const auto query = co_await read_seat_query(request);
  const auto upload = std::make_shared<SeatUpload>();
  if (!upload->read_content_type(request.headers.joined("Content-Type").value_or("")))
    co_return error_response(
        415, code::unsupported_media_type,
        phrase("Send seats as text/csv, or a pretix plan as application/json"));
  if (request.headers.find("Content-Encoding").value_or("identity") != "identity")
    co_return error_response(415, code::unsupported_encoding,
                             phrase("The body must not be compressed"));
  if (upload->is_json && (query.is_columns_only || query.columns != ColumnMapping{}))
    co_return error_response(400, code::invalid_parameter, phrase("Only a CSV file has columns"));
  if (query.is_drawn && !upload->is_json)
    co_return error_response(415, code::unsupported_media_type,
                             phrase("Send a drawn hall as application/json"));
  if (const auto tag = request.query_param("replaces");
      tag && *tag != (show.state->plan.seats() > 0 ? hex_hash(plan_identity(*show.state)) : ""))
    co_return plan_has_changed();
  upload->is_columns_only = query.is_columns_only;
  upload->show = show.id;
  upload->rules = {context.options.validation,
                   show.state->categories,
                   query.is_preview,
                   query.columns,
                   query.aisles,
                   query.unsold,
                   query.is_drawn};
  upload->file = request.take_body();
  upload->file_bytes = upload->file.size();

  const auto parse = [upload] { upload->parse(); };
  co_await context.market.shows.compute(client_key(request.client), parse);
  if (!upload->error.empty()) co_return error_response(400, code::invalid_seats, upload->error);
  if (query.is_preview || query.is_columns_only)
    co_return json_response(200, std::move(upload->result));
  if (query.is_drawn) co_return co_await store_drawing(owner, context, request, show, *upload);
  co_return co_await store_upload(owner, context, request, show, *upload);
}

Reply replay_seats(PlanOwner owner, Context& context, const Request& request) {
  const auto query = read_seat_query(request);
  const bool stores_nothing = query && (query->is_preview || query->is_columns_only);
  return stores_nothing ? put_seats(owner, context, request) : owner.get(context, request);
}

}  // namespace

void add_seat_import_routes(Routes& routes) {
  const auto add = [&routes](std::string_view path, const PlanOwner& owner, Conditions conditions) {
    routes.upload(path, std::bind_front(put_seats, owner),
                  replayed_by(std::bind_front(replay_seats, owner)), conditions);
  };
  add("/api/shows/:id/seats", of_show, Conditions::judged);
  add("/api/productions/:id/seats", of_production, Conditions::refused);
}

}  // namespace usher::http
