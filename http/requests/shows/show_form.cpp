#include "http/requests/shows/show_form.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/shows/production.hpp"
#include "actors/market/shows/local_time.hpp"
#include "base/text.hpp"
#include "http/front/text.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/shows/cells.hpp"
#include "http/requests/shows/json_tree.hpp"

namespace usher::http {
namespace {

// They differ in which times move with the start.
enum class FormOf { show, date, copy, production };

class ShowFormReader {
 public:
  ShowFormReader(const JsonNode& body, const ValidationLimits& limits, FormOf kind)
      : body_(body), limits_(limits), kind_(kind) {}

  Validated<ShowForm> read(ShowForm form) && {
    Show::Details& show = form.details;
    read_line({"title", "Title"}, limits_.title_length_max, show.title);
    read_line({"venue", "Venue"}, ShowForm::name_length_max, show.venue);
    const Field organizer{"organizer", "Organizer"};
    read_text(organizer, ShowForm::name_length_max, show.organizer);
    check_characters(organizer, show.organizer, /*is_required=*/false);
    read_address(show);
    read_description(show.description);
    kind_ == FormOf::production ? read_relative_times(show) : read_times(show);
    read_sale_rules(show);
    if (const JsonNode* list = body_.find("categories")) form.categories = categories(*list);
    if (!complaints_.empty()) return tl::unexpected{std::move(complaints_)};
    form.renames = std::move(renames_);
    return form;
  }

 private:
  using Kind = JsonNode::Kind;
  struct Field {
    std::string name;
    std::string label;
  };

  void complain(const Field& field, const std::string& cause) {
    complaints_.push_back({code::invalid_show, field.label + ' ' + cause, field.name});
  }

  static bool is_blank(const JsonNode& node) {
    return node.kind == Kind::null || (node.kind == Kind::string && node.text.empty());
  }

  void read_text(const Field& field, std::size_t length_max, std::string& value) {
    const JsonNode* node = body_.find(field.name);
    if (!node) return;
    const std::string_view text = without_blanks(node->text);
    if (node->kind != Kind::string && node->kind != Kind::number && node->kind != Kind::null)
      return complain(field, "must be text");
    if (count_code_points(text) > length_max)
      return complain(field, "must be at most " + std::to_string(length_max) + " characters");
    value = normal_form(text);
  }

  void check_characters(const Field& field, std::string_view text, bool is_required) {
    const auto found = fault_of_line(text);
    if (found && found->fault != TextFault::nothing_visible)
      complain(field, "must not contain " + code_point_name(found->character));
    else if (is_required && (found || text.empty()))
      complain(field, "is required");
  }

  void read_line(const Field& field, std::size_t length_max, std::string& value) {
    const std::size_t before = complaints_.size();
    read_text(field, length_max, value);
    if (complaints_.size() == before) check_characters(field, value, /*is_required=*/true);
  }

  void read_address(Show::Details& show) {
    const Field field{"address", "Address"};
    std::string address = show.address.value_or("");
    read_text(field, ShowForm::name_length_max, address);
    check_characters(field, address, /*is_required=*/false);
    show.address.reset();
    if (!address.empty()) show.address = address;
  }

  void read_description(std::string& value) {
    const Field field{"description", "Description"};
    read_text(field, ShowForm::description_length_max, value);
    std::erase(value, '\r');
    std::string line = value;
    std::erase_if(line, [](char c) { return c == '\n' || c == '\t'; });
    check_characters(field, line, /*is_required=*/false);
  }

  bool read_time_zone(Show::Details& show) {
    if (body_.find("timeZone")) show.time_zone = body_.text_of("timeZone");
    if (is_time_zone(show.time_zone)) return true;
    complain({"timeZone", "Time zone"}, "must be an IANA name such as Europe/Berlin");
    return false;
  }

  void read_relative_times(Show::Details& show) {
    const std::string old_zone = show.time_zone;
    if (!read_time_zone(show)) return;
    if (!old_zone.empty() && show.time_zone != old_zone)
      complain({"timeZone", "Time zone"}, "cannot be changed for a whole production");
    show.starts_at = Production::model_start;
    const auto relative = [&](const Field& field, int direction, std::optional<TimeMs> known) {
      const JsonNode* node = body_.find(field.name);
      if (!node) return known;
      const auto minutes =
          whole(*node, field, direction > 0 ? 1 : 0, ShowForm::relative_minutes_max);
      if (!minutes) return std::optional<TimeMs>{};
      return std::optional{show.starts_at + direction * static_cast<DurationMs>(*minutes) * 60'000};
    };
    show.doors_at = relative({"doorsMinutesBefore", "The door time"}, -1, show.doors_at);
    show.ends_at = relative({"durationMinutes", "The duration"}, 1, show.ends_at);
    show.sale_closes_at =
        relative({"saleClosesMinutesBefore", "The end of the sale"}, -1, show.sale_closes_at);
    for (const char* name : {"startsAt", "doorsAt", "endsAt", "saleClosesAt"})
      if (body_.find(name))
        complain({name, name},
                 "belongs to one date. A production has dates, doorsMinutesBefore, "
                 "durationMinutes and saleClosesMinutesBefore");
    const JsonNode* opens = body_.find("saleOpensAt");
    if (opens) show.sale_opens_at.reset();
    if (!opens || is_blank(*opens)) return;
    const auto parsed = parse_local_time(opens->text, show.time_zone);
    if (!parsed) return complain({"saleOpensAt", "The start of the sale"}, parsed.error());
    show.sale_opens_at = *parsed;
  }

  void read_times(Show::Details& show) {
    const std::string old_zone = show.time_zone;
    if (!read_time_zone(show)) return;
    const auto time = [&](const Field& field, std::optional<TimeMs> known,
                          bool is_required) -> std::optional<TimeMs> {
      const JsonNode* node = body_.find(field.name);
      if (node ? is_blank(*node) : !known) {
        if (is_required) complain(field, "is required");
        return std::nullopt;
      }
      const auto parsed =
          parse_local_time(node ? node->text : local_time_text(*known, old_zone), show.time_zone);
      if (!parsed) complain(field, parsed.error());
      return parsed.value_or(0);
    };
    const auto old_start = old_zone.empty() ? std::nullopt : std::optional{show.starts_at};
    const Occasion old = show.occasion();
    show.starts_at =
        time({"startsAt", "The start"}, kind_ == FormOf::copy ? std::nullopt : old_start, true)
            .value_or(0);
    // Unless the edit names them, the doors and the end move with the start.
    const auto moving = [&](const Field& field, std::optional<TimeMs> before) {
      if (body_.find(field.name)) return time(field, std::nullopt, false);
      return before ? std::optional{*before + show.starts_at - old.starts_at} : std::nullopt;
    };
    show.doors_at = moving({"doorsAt", "The door time"}, old.doors_at);
    // A client may send back the default end that it has read.
    const bool keeps_default_end = old_start && !old.ends_at &&
                                   body_.text_of("endsAt") == local_time_text(old.end(), old_zone);
    if (!keeps_default_end) show.ends_at = moving({"endsAt", "The end"}, old.ends_at);
    const Field opens{"saleOpensAt", "The start of the sale"};
    const Field closes{"saleClosesAt", "The end of the sale"};
    show.sale_opens_at = kind_ == FormOf::copy ? moving(opens, show.sale_opens_at)
                                               : time(opens, show.sale_opens_at, false);
    show.sale_closes_at = kind_ == FormOf::show ? time(closes, show.sale_closes_at, false)
                                                : moving(closes, show.sale_closes_at);
  }

  std::optional<std::uint64_t> whole(const JsonNode& node, const Field& field, std::uint64_t min,
                                     std::uint64_t max) {
    if (is_blank(node)) return std::nullopt;
    const auto number = static_cast<std::uint64_t>(
        parse_money(node.text, Currency{{}, 0}).value_or(Money{-1}).minor);
    if (number >= min && number <= max) return number;
    complain(field,
             "must be a whole number from " + std::to_string(min) + " to " + std::to_string(max));
    return std::nullopt;
  }

  void read_sale_rules(Show::Details& show) {
    if (const JsonNode* node = body_.find("limitPerBuyer"))
      show.limit_per_buyer =
          whole(*node, {node->key, "The limit per buyer"}, 1, Show::places_max).value_or(0);
    if (const JsonNode* node = body_.find("waitingRoom")) {
      if (node->kind == Kind::boolean)
        show.waiting_room = node->text == "true" ? ShowForm::waiting_room_default : 0;
      else
        show.waiting_room =
            whole(*node, {node->key, "The number of shoppers"}, 0, Show::places_max).value_or(0);
    }
    if (const JsonNode* node = body_.find("offerMinutes")) {
      const auto minutes =
          whole(*node, {node->key, "The offer time"}, 1, ShowForm::offer_minutes_max);
      show.offer_ms =
          minutes ? static_cast<DurationMs>(*minutes) * 60'000 : Show::Details{}.offer_ms;
    }
    if (const JsonNode* node = body_.find("resaleCapPercent"))
      show.resale_cap_percent =
          whole(*node, {node->key, "The resale cap"}, 0, ShowForm::resale_cap_percent_max);
  }

  Show::Category category(const JsonNode& node, std::size_t index) {
    const auto field = [index](const std::string& name) {
      return Field{"categories[" + std::to_string(index) + "]." + name,
                   "The " + name + " of category " + std::to_string(index + 1)};
    };
    const auto name = read_label(node.text_of("name"));
    if (!name || name->empty()) complain(field("name"), name ? "is required" : name.error());
    const auto price = read_show_price(node.text_of("price"), limits_);
    if (!price) complain(field("price"), price.error());
    const auto shares = read_label(node.text_of("sharesWith"));
    if (!shares) complain(field("sharesWith"), shares.error());
    const auto former = read_label(node.text_of("formerName"));
    if (!former) complain(field("formerName"), former.error());
    if (former && name && !former->empty()) renames_.push_back({*former, *name});
    const JsonNode* capacity = node.find("capacity");
    return {name.value_or(""), price.value_or(Money{}),
            capacity ? whole(*capacity, field("capacity"), 0, Show::places_max) : std::nullopt,
            shares.value_or("")};
  }

  std::vector<Show::Category> categories(const JsonNode& list) {
    std::vector<Show::Category> result;
    if (list.kind != Kind::array || list.children.size() > Show::categories_max)
      complain({"categories", "Categories"},
               "must be a list of at most " + std::to_string(Show::categories_max));
    else
      for (const JsonNode& node : list.children) result.push_back(category(node, result.size()));
    return result;
  }

  const JsonNode& body_;
  const ValidationLimits& limits_;
  const FormOf kind_;
  Complaints complaints_;
  std::vector<Show::Rename> renames_;
};

Validated<JsonNode> form_body(std::string_view json) {
  return parse_json_tree(json.empty() ? "{}" : json).map_error([](const std::string& cause) {
    return Complaints{{code::invalid_show, cause}};
  });
}

Validated<ShowForm> read_form(const JsonNode& body, const Show::State* current,
                              const ValidationLimits& limits, FormOf kind) {
  return ShowFormReader{body, limits, kind}.read(
      current ? ShowForm{current->details, current->categories} : ShowForm{});
}

// The error continues a sentence that begins with the date's number.
tl::expected<TimeMs, std::string> read_date(const JsonNode& node, const Show::Details& model,
                                            TimeMs now) {
  auto start = parse_local_time(node.text, model.time_zone);
  if (!start) return start;
  const TimeMs closes_at = model.moved_to(*start).sale_closes_at.value_or(*start);
  if (*start >= Production::model_start) return tl::unexpected<std::string>{"is too far ahead"};
  if (closes_at <= now) return tl::unexpected<std::string>{"is in the past, or too soon to sell"};
  if (model.sale_opens_at >= closes_at)
    return tl::unexpected<std::string>{"is before the start of the sale"};
  return start;
}

Validated<std::vector<TimeMs>> dates_in(const JsonNode& body, const Show::Details& model,
                                        TimeMs now) {
  const JsonNode* list = body.find("dates");
  if (!list || list->kind != JsonNode::Kind::array || list->children.empty() ||
      list->children.size() > Production::dates_max)
    return tl::unexpected{Complaints{
        {code::invalid_show,
         "Dates must be a list of 1 to " + std::to_string(Production::dates_max) + " start times",
         "dates"}}};
  std::vector<TimeMs> dates;
  Complaints complaints;
  for (std::size_t i = 0; i < list->children.size(); ++i) {
    auto start = read_date(list->children[i], model, now);
    if (start && std::ranges::count(dates, *start) > 0)
      start = tl::unexpected<std::string>{"appears twice"};
    if (start)
      dates.push_back(*start);
    else
      complaints.push_back({code::invalid_show,
                            "Date " + std::to_string(i + 1) + ' ' + start.error(),
                            "dates[" + std::to_string(i) + ']'});
  }
  if (!complaints.empty()) return tl::unexpected{std::move(complaints)};
  return dates;
}

}  // namespace

Show::Edit ShowForm::edit_by(const UserId& seller) const {
  Show::Edit edit{seller, details, categories};
  if (!renames.empty()) edit.renames = renames;
  return edit;
}

Validated<ShowForm> read_show_form(std::string_view json, const Show::State* current,
                                   const ValidationLimits& limits) {
  const FormOf kind = current && current->origin ? FormOf::date : FormOf::show;
  return form_body(json).and_then(
      [&](const JsonNode& body) { return read_form(body, current, limits, kind); });
}

Validated<ShowForm> read_copy_form(std::string_view json, const Show::State& source,
                                   const ValidationLimits& limits) {
  auto form = form_body(json).and_then(
      [&](const JsonNode& body) { return read_form(body, &source, limits, FormOf::copy); });
  if (!form || form->categories == source.categories) return form;
  return tl::unexpected{Complaints{
      {code::invalid_show, "A copy has the same categories. Edit it afterwards", "categories"}}};
}

Validated<ShowForm> read_production_form(std::string_view json, const Show::State* model,
                                         const ValidationLimits& limits, TimeMs now) {
  const auto body = form_body(json);
  if (!body) return tl::unexpected{body.error()};
  auto form = read_form(*body, model, limits, FormOf::production);
  if (!form || model) return form;
  auto dates = dates_in(*body, form->details, now);
  if (!dates) return tl::unexpected{std::move(dates.error())};
  form->dates = *std::move(dates);
  return form;
}

Validated<std::vector<TimeMs>> read_dates(std::string_view json, const Show::Details& model,
                                          TimeMs now) {
  return form_body(json).and_then([&](const JsonNode& body) { return dates_in(body, model, now); });
}

}  // namespace usher::http
