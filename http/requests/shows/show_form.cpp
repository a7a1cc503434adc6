#include "http/requests/shows/show_form.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/shows/local_time.hpp"
#include "base/text.hpp"
#include "http/front/text.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/shows/cells.hpp"
#include "http/requests/shows/json_tree.hpp"

namespace usher::http {
namespace {

class ShowFormReader {
 public:
  ShowFormReader(const JsonNode& body, const ValidationLimits& limits)
      : body_(body), limits_(limits) {}

  Validated<ShowForm> read(ShowForm form) && {
    Show::Details& show = form.details;
    read_line({"title", "Title"}, limits_.title_length_max, show.title);
    read_line({"venue", "Venue"}, ShowForm::name_length_max, show.venue);
    const Field organizer{"organizer", "Organizer"};
    read_text(organizer, ShowForm::name_length_max, show.organizer);
    check_characters(organizer, show.organizer, /*is_required=*/false);
    read_address(show);
    read_description(show.description);
    read_times(show);
    read_sale_rules(show);
    if (const JsonNode* list = body_.find("categories")) form.categories = categories(*list);
    if (!complaints_.empty()) return tl::unexpected{std::move(complaints_)};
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

  void read_times(Show::Details& show) {
    const std::string old_zone = show.time_zone;
    if (body_.find("timeZone")) show.time_zone = body_.text_of("timeZone");
    if (!is_time_zone(show.time_zone))
      return complain({"timeZone", "Time zone"}, "must be an IANA name such as Europe/Berlin");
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
    show.starts_at = time({"startsAt", "The start"}, old_start, true).value_or(0);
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
    show.sale_opens_at = time({"saleOpensAt", "The start of the sale"}, show.sale_opens_at, false);
    show.sale_closes_at = time({"saleClosesAt", "The end of the sale"}, show.sale_closes_at, false);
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
  Complaints complaints_;
};

}  // namespace

Validated<ShowForm> read_show_form(std::string_view json, const Show::State* current,
                                   const ValidationLimits& limits) {
  const auto body = parse_json_tree(json.empty() ? "{}" : json);
  if (!body) return tl::unexpected{Complaints{{code::invalid_show, body.error()}}};
  return ShowFormReader{*body, limits}.read(
      current ? ShowForm{current->details, current->categories} : ShowForm{});
}

}  // namespace usher::http
