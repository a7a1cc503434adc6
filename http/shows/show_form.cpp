#include "http/shows/show_form.hpp"

#include <algorithm>
#include <format>
#include <utility>

#include "actors/market/domain/shows/production.hpp"
#include "actors/market/shows/local_time.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/shows/form_reader.hpp"
#include "http/shows/imports/cells.hpp"
#include "http/shows/offer_form.hpp"

namespace usher::http {
namespace {

// They differ in which times move with the start.
enum class FormOf { show, date, copy, production };

class ShowFormReader : FormReader {
 public:
  ShowFormReader(const JsonValue& body, const ValidationLimits& limits, FormOf kind, TimeMs now,
                 std::string_view zone)
      : FormReader(body, code::invalid_show),
        limits_(limits),
        kind_(kind),
        now_(now),
        zone_(zone) {}

  Validated<ShowForm> read(ShowForm form) && {
    Show::Details& show = form.details;
    const TimeMs old_start = show.starts_at;
    read_line({"title", phrase("Title")}, limits_.title_length_max, show.title);
    read_line({"venue", phrase("Venue")}, ShowForm::name_length_max, show.venue);
    read_line({"organizer", phrase("Organizer")}, ShowForm::name_length_max, show.organizer, false);
    read_address(show);
    read_lines({"description", phrase("Description")}, ShowForm::description_length_max,
               show.description);
    kind_ == FormOf::production ? read_relative_times(show) : read_times(show);
    read_sale_rules(show);
    read_returns(show);
    read_tax(show);
    read_fee(show);
    if (!show.grid && (show.tax || show.fee)) show.grid = price_grid(limits_);
    read_questions(*this, show);
    read_payment_rules(*this, limits_, show);
    zone_ = show.time_zone;
    if (kind_ != FormOf::production) move_windows(form.categories, show.starts_at - old_start);
    if (body_.contains("categories") || body_.contains("extras")) read_offer(form.categories);
    form.renames = std::move(renames_);
    return finish(std::move(form));
  }

 private:
  // Whether a time of the sale moves with the start. The dates of a production open together.
  [[nodiscard]] bool follows(const std::optional<TimeMs>& time) const {
    return kind_ == FormOf::copy || (kind_ == FormOf::show && time > now_);
  }

  void move_windows(std::vector<Show::Category>& categories, DurationMs by_ms) const {
    for (Show::Category& category : categories)
      if (category.window)
        for (auto* time : {&category.window->opens_at, &category.window->closes_at})
          if (*time && follows(*time)) **time += by_ms;
  }

  void read_offer(std::vector<Show::Category>& offer) {
    const auto extras = read_extras(*this, zone_, limits_, offer, renames_);
    std::erase_if(offer, [](const Show::Category& each) { return each.extra.has_value(); });
    if (const auto list = body_.find("categories")) offer = categories(*list, offer);
    offer.insert(offer.end(), extras.begin(), extras.end());
  }

  void read_address(Show::Details& show) {
    std::string address = show.address.value_or("");
    read_line({"address", phrase("Address")}, ShowForm::name_length_max, address, false);
    show.address.reset();
    if (!address.empty()) show.address = address;
  }

  void read_returns(Show::Details& show) {
    read_terms({"returnHoursBefore", phrase("The deadline for returns")},
               {"returnFee", phrase("The return fee")}, show.returns);
    read_terms({"exchangeHoursBefore", phrase("The deadline for exchanges")},
               {"exchangeFee", phrase("The exchange fee")}, show.exchanges);
  }

  void read_terms(const Field& deadline, const Field& fee,
                  std::optional<Show::ReturnTerms>& offered) {
    constexpr DurationMs hour_ms = 3'600'000;
    Show::ReturnTerms terms = offered.value_or(Show::ReturnTerms{});
    bool is_allowed = offered.has_value();
    if (const auto node = body_.find(deadline.name)) {
      const auto hours = whole(*node, deadline, 0, ShowForm::return_hours_max);
      is_allowed = !is_blank(*node);
      terms.closes_before_ms = static_cast<DurationMs>(hours.value_or(0)) * hour_ms;
    }
    const Money former_fee = terms.fee;
    read_amount(fee, limits_, terms.fee);
    if (!is_allowed && terms.fee != Money{} && terms.fee != former_fee)
      complain(deadline, phrase("is required"));
    offered.reset();
    if (is_allowed) offered = terms;
  }

  void read_tax(Show::Details& show) {
    bool is_included = !show.tax || !show.tax->is_added;
    read_flag({"taxIncluded", phrase("TaxIncluded")}, body_.find("taxIncluded"), is_included);
    if (const auto node = body_.find("taxRate")) {
      show.tax.reset();
      if (const auto rate = tax_rate(*node, {"taxRate", phrase("The tax rate")}))
        show.tax = SalesTax{*rate};
    }
    if (show.tax) show.tax->is_added = !is_included;
  }

  void read_fee(Show::Details& show) {
    BookingFee fee = show.fee.value_or(BookingFee{});
    bool is_included = !fee.is_added;
    read_amount({"bookingFee", phrase("The booking fee")}, limits_, fee.amount);
    read_flag({"feeIncluded", phrase("FeeIncluded")}, body_.find("feeIncluded"), is_included);
    show.fee.reset();
    if (fee.amount != Money{}) show.fee = BookingFee{fee.amount, !is_included};
  }

  bool read_time_zone(Show::Details& show) {
    if (body_.find("timeZone")) show.time_zone = body_.text_of("timeZone");
    if (show.time_zone.empty()) show.time_zone = zone_;
    if (is_time_zone(show.time_zone)) return true;
    complain({"timeZone", phrase("Time zone")},
             phrase("must be an IANA name such as Europe/Berlin"));
    return false;
  }

  void read_relative_times(Show::Details& show) {
    const std::string old_zone = show.time_zone;
    if (!read_time_zone(show)) return;
    if (!old_zone.empty() && show.time_zone != old_zone)
      complain({"timeZone", phrase("Time zone")},
               phrase("cannot be changed for a whole production"));
    show.starts_at = Production::model_start;
    const auto relative = [&](const Field& field, int direction, std::optional<TimeMs> known) {
      const auto node = body_.find(field.name);
      if (!node) return known;
      const auto minutes =
          whole(*node, field, direction > 0 ? 1 : 0, ShowForm::relative_minutes_max);
      if (!minutes) return std::optional<TimeMs>{};
      return std::optional{show.starts_at + direction * static_cast<DurationMs>(*minutes) * 60'000};
    };
    show.doors_at = relative({"doorsMinutesBefore", phrase("The door time")}, -1, show.doors_at);
    show.ends_at = relative({"durationMinutes", phrase("The duration")}, 1, show.ends_at);
    show.sale_closes_at = relative({"saleClosesMinutesBefore", phrase("The end of the sale")}, -1,
                                   show.sale_closes_at);
    for (const char* name : {"startsAt", "doorsAt", "endsAt", "saleClosesAt"})
      if (body_.find(name))
        complain({name, phrase("{0}", name)},
                 phrase("belongs to one date. A production has dates, doorsMinutesBefore, "
                        "durationMinutes and saleClosesMinutesBefore"));
    const auto opens = body_.find("saleOpensAt");
    if (opens) show.sale_opens_at.reset();
    if (!opens || is_blank(*opens)) return;
    const auto parsed = parse_local_time(opens->text, show.time_zone);
    if (!parsed) return complain({"saleOpensAt", phrase("The start of the sale")}, parsed.error());
    show.sale_opens_at = *parsed;
  }

  void read_times(Show::Details& show) {
    const std::string old_zone = show.time_zone;
    if (!read_time_zone(show)) return;
    const auto time = [&](const Field& field, std::optional<TimeMs> known,
                          bool is_required) -> std::optional<TimeMs> {
      const auto node = body_.find(field.name);
      if (node ? is_blank(*node) : !known) {
        if (is_required) complain(field, phrase("is required"));
        return std::nullopt;
      }
      const auto parsed =
          parse_local_time(node ? node->text : local_time_text(*known, old_zone), show.time_zone);
      if (!parsed) complain(field, parsed.error());
      return parsed.value_or(0);
    };
    const auto old_start = old_zone.empty() ? std::nullopt : std::optional{show.starts_at};
    const Occasion old = show.occasion();
    show.starts_at = time({"startsAt", phrase("The start")},
                          kind_ == FormOf::copy ? std::nullopt : old_start, true)
                         .value_or(0);
    // Unless the edit names them, the doors and the end move with the start.
    const auto moving = [&](const Field& field, std::optional<TimeMs> before) {
      if (body_.find(field.name)) return time(field, std::nullopt, false);
      return before ? std::optional{*before + show.starts_at - old.starts_at} : std::nullopt;
    };
    show.doors_at = moving({"doorsAt", phrase("The door time")}, old.doors_at);
    // A client may send back the default end that it has read.
    const bool keeps_default_end = old_start && !old.ends_at &&
                                   body_.text_of("endsAt") == local_time_text(old.end(), old_zone);
    if (!keeps_default_end) show.ends_at = moving({"endsAt", phrase("The end")}, old.ends_at);
    const Field opens{"saleOpensAt", phrase("The start of the sale")};
    const Field closes{"saleClosesAt", phrase("The end of the sale")};
    show.sale_opens_at = follows(show.sale_opens_at) ? moving(opens, show.sale_opens_at)
                                                     : time(opens, show.sale_opens_at, false);
    show.sale_closes_at = kind_ == FormOf::date || follows(show.sale_closes_at)
                              ? moving(closes, show.sale_closes_at)
                              : time(closes, show.sale_closes_at, false);
  }

  void read_sale_rules(Show::Details& show) {
    bool needs_account = show.needs_account.has_value();
    read_flag({"needsAccount", phrase("NeedsAccount")}, body_.find("needsAccount"), needs_account);
    show.needs_account.reset();
    if (needs_account) show.needs_account = true;
    if (const auto node = body_.find("limitPerBuyer"))
      show.limit_per_buyer =
          whole(*node, {"limitPerBuyer", phrase("The limit per buyer")}, 1, Show::places_max)
              .value_or(0);
    if (const auto node = body_.find("waitingRoom")) {
      if (node->is_boolean())
        show.waiting_room = node->text == "true" ? ShowForm::waiting_room_default : 0;
      else
        show.waiting_room =
            whole(*node, {"waitingRoom", phrase("The number of shoppers")}, 0, Show::places_max)
                .value_or(0);
    }
    if (const auto node = body_.find("offerMinutes")) {
      const auto minutes =
          whole(*node, {"offerMinutes", phrase("The offer time")}, 1, ShowForm::offer_minutes_max);
      show.offer_ms =
          minutes ? static_cast<DurationMs>(*minutes) * 60'000 : Show::Details{}.offer_ms;
    }
    if (const auto node = body_.find("resaleCapPercent"))
      show.resale_cap_percent = whole(*node, {"resaleCapPercent", phrase("The resale cap")}, 0,
                                      ShowForm::resale_cap_percent_max);
  }

  // A client that does not know of hidden categories must not reveal one.
  Show::Category category(const JsonValue& node, std::size_t index,
                          const std::vector<Show::Category>& before) {
    const auto field = [index](const std::string& name) {
      Phrase subject = phrase("The {0}", name);
      if (name == "name") subject = phrase("The name");
      if (name == "price") subject = phrase("The price");
      if (name == "capacity") subject = phrase("The capacity");

      return Field{std::format("categories[{}].{}", index, name),
                   phrase("{0} of category {1}", subject, index + 1)};
    };
    const auto name = read_label(node.text_of("name"));
    if (!name || name->empty())
      complain(field("name"), name ? phrase("is required") : name.error());
    const auto price = read_show_price(node.text_of("price"), limits_);
    if (!price) complain(field("price"), price.error());
    const auto shares = read_label(node.text_of("sharesWith"));
    if (!shares) complain(field("sharesWith"), shares.error());
    const auto former = read_label(node.text_of("formerName"));
    if (!former) complain(field("formerName"), former.error());
    if (former && name && !former->empty()) renames_.push_back({*former, *name});
    const auto capacity = node.find("capacity");
    const std::string old_name = former.value_or("").empty() ? name.value_or("") : *former;
    const auto old = Show::CategoryIndex{before}.find(old_name);
    bool is_hidden = old && before[*old].is_hidden;
    read_flag(field("hidden"), node.find("hidden"), is_hidden);
    Show::Category read{
        name.value_or(""), price.value_or(Money{}),
        capacity ? whole(*capacity, field("capacity"), 0, Show::places_max) : std::nullopt,
        shares.value_or(""), is_hidden ? std::optional{true} : std::nullopt};
    if (old) read.window = before[*old].window;
    if (old) read.entry = before[*old].entry;
    FormReader rules = part(node, std::format("categories[{}]", index));
    read_sale_window(rules, zone_, read);
    read_entry_rule(rules, read);
    return read;
  }

  std::vector<Show::Category> categories(const JsonValue& list,
                                         const std::vector<Show::Category>& before) {
    std::vector<Show::Category> result;
    const auto nodes = list.children();
    if (!list.is_array() || nodes.size() > Show::categories_max)
      complain({"categories", phrase("Categories")},
               phrase("must be a list of at most {0}", Show::categories_max));
    else
      for (const JsonValue& node : nodes) result.push_back(category(node, result.size(), before));
    return result;
  }

  const ValidationLimits& limits_;
  const FormOf kind_;
  const TimeMs now_;
  std::vector<Show::Rename> renames_;
  std::string zone_;
};

Validated<ShowForm> read_form(const JsonValue& body, const Show::State* current,
                              const ValidationLimits& limits, FormOf kind, TimeMs now = 0,
                              std::string_view zone = {}) {
  return ShowFormReader{body, limits, kind, now, zone}.read(
      current ? ShowForm{current->details, current->categories} : ShowForm{});
}

// The error continues a sentence that begins with the date's number.
std::expected<TimeMs, Phrase> read_date(const JsonValue& node, const Show::Details& model,
                                        TimeMs now) {
  auto start = parse_local_time(node.text, model.time_zone);
  if (!start) return start;
  const TimeMs closes_at = model.moved_to(*start).sale_closes_at.value_or(*start);
  if (*start >= Production::model_start) return std::unexpected<Phrase>{phrase("is too far ahead")};
  if (closes_at <= now)
    return std::unexpected<Phrase>{phrase("is in the past, or too soon to sell")};
  if (model.sale_opens_at >= closes_at)
    return std::unexpected<Phrase>{phrase("is before the start of the sale")};
  return start;
}

}  // namespace

PriceGrid price_grid(const ValidationLimits& limits) {
  return {limits.price_minor_step, {limits.price_minor_min}, {limits.price_minor_max}};
}

Show::Edit ShowForm::edit_by(const UserId& seller) const {
  Show::Edit edit{seller, details, categories};
  if (!renames.empty()) edit.renames = renames;
  return edit;
}

Validated<ShowForm> read_show_form(const JsonValue& body, const Show::State* current,
                                   const ValidationLimits& limits, TimeMs now,
                                   std::string_view zone) {
  const FormOf kind = current && current->origin ? FormOf::date : FormOf::show;
  return read_form(body, current, limits, kind, now, zone);
}

Validated<ShowForm> read_copy_form(const JsonValue& body, const Show::State& source,
                                   const ValidationLimits& limits) {
  auto form = read_form(body, &source, limits, FormOf::copy);
  if (!form || std::ranges::is_permutation(form->categories, source.categories)) return form;
  return std::unexpected{Complaints{
      complaint_of(code::invalid_show, phrase("A copy has the same categories. Edit it afterwards"),
                   "categories")}};
}

Validated<ShowForm> read_production_form(const JsonValue& body, const Show::State* model,
                                         const ValidationLimits& limits, TimeMs now,
                                         std::string_view zone) {
  auto form = read_form(body, model, limits, FormOf::production, 0, zone);
  // A production that is sent back as it was read lists its dates as objects.
  if (form && model && !std::ranges::all_of(body.list_of("dates"), &JsonValue::is_object))
    return std::unexpected{Complaints{complaint_of(
        code::invalid_show,
        phrase("An edit cannot change the dates. Add dates, or edit the show of one date"),
        "dates")}};
  if (!form || model) return form;
  auto dates = read_dates(body, form->details, now);
  if (!dates) return std::unexpected{std::move(dates.error())};
  form->dates = *std::move(dates);
  return form;
}

Validated<std::vector<TimeMs>> read_dates(const JsonValue& body, const Show::Details& model,
                                          TimeMs now) {
  const auto list = body.list_of("dates");
  if (list.empty() || list.size() > Production::dates_max)
    return std::unexpected{Complaints{complaint_of(
        code::invalid_show,
        phrase("Dates must be a list of 1 to {0} start times", Production::dates_max), "dates")}};
  std::vector<TimeMs> dates;
  Complaints complaints;
  for (std::size_t i = 0; i < list.size(); ++i) {
    auto start = read_date(list[i], model, now);
    if (start && std::ranges::contains(dates, *start))
      start = std::unexpected<Phrase>{phrase("appears twice")};
    if (start)
      dates.push_back(*start);
    else
      complaints.push_back(complaint_of(code::invalid_show,
                                        phrase("Date {0} {1}", i + 1, start.error()),
                                        std::format("dates[{}]", i)));
  }
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  return dates;
}

}  // namespace usher::http
