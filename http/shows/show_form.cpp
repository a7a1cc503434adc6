#include "http/shows/show_form.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/shows/production.hpp"
#include "actors/market/shows/local_time.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"
#include "http/shows/offer_form.hpp"

namespace usher::http {
namespace show_forms {
namespace {

constexpr std::size_t name_length_max = 200, description_length_max = 5'000;  // characters
constexpr std::uint64_t waiting_room_default = 500, resale_cap_percent_max = 1'000;
constexpr std::uint64_t day_minutes = 1'440, offer_minutes_max = 7 * day_minutes;
constexpr std::uint64_t relative_minutes_max = 30 * day_minutes;  // of a production's times
constexpr std::uint64_t return_hours_max = 8'760;                 // a year
constexpr DurationMs minute_ms = 60'000, hour_ms = 60 * minute_ms;

using Kind = ShowDraft::Kind;
using Row = Form<ShowDraft>::Row;
using Number = as::Whole::Value;
using Time = std::optional<TimeMs>;

void read_zone(const FormField& field, ShowDraft& show) {
  if (field.is_given()) show.time_zone = field.plain_text();
  if (show.time_zone.empty()) show.time_zone = show.default_zone;
  show.has_valid_zone = is_time_zone(show.time_zone);
  if (!show.has_valid_zone)
    field.refuse(phrase("must be an IANA name such as Europe/Berlin"));
  else if (const std::string& old = show.before.time_zone;
           show.kind == Kind::production && !old.empty() && show.time_zone != old)
    field.refuse(phrase("cannot be changed for a whole production"));
}

const Form<ShowDraft> heading_form{
    std::nullopt,
    {{"title", phrase("Title"),
      [](const FormField& field, ShowDraft& show) {
        as::Line{field.limits().title_length_max}.read(field, show.title);
      }},
     {"venue", phrase("Venue"), as::Line{name_length_max}, &ShowDraft::venue},
     {"organizer", phrase("Organizer"), as::Line{name_length_max, as::optional},
      &ShowDraft::organizer},
     {"address", phrase("Address"), as::Line{name_length_max, as::optional},
      [](ShowDraft& show, std::string address) {
        show.address.reset();
        if (!address.empty()) show.address = std::move(address);
      }},
     {"description", phrase("Description"), as::Lines{description_length_max, as::optional},
      &ShowDraft::description},
     {"timeZone", phrase("Time zone"), read_zone}}};

// ---- the times of one date

// If the field is absent, the known time keeps its local reading.
Time local_time(const FormField& field, const ShowDraft& show, Time known) {
  if (field.is_given() ? field.is_blank() : !known) return std::nullopt;
  const auto parsed = parse_local_time(
      field.is_given() ? field.text() : local_time_text(*known, show.before.time_zone),
      show.time_zone);
  if (!parsed) field.refuse(parsed.error());
  return parsed.value_or(0);
}

// If the field is absent, the known time moves with the start.
Time moving_time(const FormField& field, const ShowDraft& show, Time known) {
  if (field.is_given()) return local_time(field, show, std::nullopt);
  return known ? Time{*known + show.starts_at - show.before.starts_at} : std::nullopt;
}

void read_start(const FormField& field, ShowDraft& show) {
  const bool is_known = !show.before.time_zone.empty() && show.kind != Kind::copy;
  const Time start = local_time(field, show, is_known ? Time{show.starts_at} : std::nullopt);
  if (!start) field.refuse(phrase("is required"));
  show.starts_at = start.value_or(0);
}

// A client may send back the default end that it has read.
void read_end(const FormField& field, ShowDraft& show) {
  const Occasion old = show.before.occasion();
  if (old.time_zone.empty() || old.ends_at ||
      field.plain_text() != local_time_text(old.end(), old.time_zone))
    show.ends_at = moving_time(field, show, old.ends_at);
}

const Form<ShowDraft> times_form{
    std::nullopt,
    {{"startsAt", phrase("The start"), read_start},
     {"doorsAt", phrase("The door time"),
      [](const FormField& field, ShowDraft& show) {
        show.doors_at = moving_time(field, show, show.doors_at);
      }},
     {"endsAt", phrase("The end"), read_end},
     {"saleOpensAt", phrase("The start of the sale"),
      [](const FormField& field, ShowDraft& show) {
        const auto read = show.follows(show.sale_opens_at) ? moving_time : local_time;
        show.sale_opens_at = read(field, show, show.sale_opens_at);
      }},
     {"saleClosesAt", phrase("The end of the sale"), [](const FormField& field, ShowDraft& show) {
        const bool moves = show.kind == Kind::date || show.follows(show.sale_closes_at);
        show.sale_closes_at = (moves ? moving_time : local_time)(field, show, show.sale_closes_at);
      }}}};

// ---- the times of a production

Time from_start(Number minutes, int direction) {
  if (!minutes) return std::nullopt;
  return Production::model_start + direction * static_cast<DurationMs>(*minutes) * minute_ms;
}

const Form<ShowDraft> relative_times_form{
    std::nullopt,
    {[](const FormField&, ShowDraft& show) { show.starts_at = Production::model_start; },
     {"doorsMinutesBefore", phrase("The door time"), as::Whole{0, relative_minutes_max},
      [](ShowDraft& show, Number minutes) { show.doors_at = from_start(minutes, -1); }},
     {"durationMinutes", phrase("The duration"), as::Whole{1, relative_minutes_max},
      [](ShowDraft& show, Number minutes) { show.ends_at = from_start(minutes, 1); }},
     {"saleClosesMinutesBefore", phrase("The end of the sale"), as::Whole{0, relative_minutes_max},
      [](ShowDraft& show, Number minutes) { show.sale_closes_at = from_start(minutes, -1); }},
     {"saleOpensAt", phrase("The start of the sale"), [](const FormField& field, ShowDraft& show) {
        as::read_local_time(field, show.time_zone, show.sale_opens_at);
      }}}};

// ---- the terms of the sale

void read_waiting_room(const FormField& field, ShowDraft& show) {
  Number shoppers = show.waiting_room;
  if (field.is_boolean())
    shoppers = field.text() == "true" ? waiting_room_default : 0;
  else
    as::Whole{0, Show::places_max}.read(field, shoppers);
  show.waiting_room = shoppers.value_or(0);
}

using Terms = decltype(&Show::Details::returns);

Row deadline_row(std::string_view name, Phrase label, Terms terms) {
  return {name, std::move(label), as::Whole{0, return_hours_max},
          [terms](const FormField& field, ShowDraft& show, Number hours) {
            if (field.is_blank()) return (show.*terms).reset();
            Show::ReturnTerms offered = (show.*terms).value_or(Show::ReturnTerms{});
            offered.closes_before_ms = static_cast<DurationMs>(hours.value_or(0)) * hour_ms;
            show.*terms = offered;
          }};
}

Row fee_row(std::string_view name, Phrase label, Terms terms, std::string_view deadline) {
  return {
      name, std::move(label), as::Amount{},
      [terms, deadline](const FormField& field, ShowDraft& show, Money fee) {
        if (auto& offered = show.*terms)
          offered->fee = fee;
        else if (fee != Money{} && fee != (show.before.*terms).value_or(Show::ReturnTerms{}).fee)
          field.sibling(deadline).refuse(phrase("is required"));
      }};
}

struct Charges {
  bool includes_tax = true;
  Number tax_rate;
  Money fee;
  bool includes_fee = true;
};

const Form<Charges> charges_form{
    std::nullopt,
    {{"taxIncluded", phrase("The field {0}", "taxIncluded"), as::Flag{}, &Charges::includes_tax},
     {"taxRate", phrase("The tax rate"), as::TaxRate{}, &Charges::tax_rate},
     {"bookingFee", phrase("The booking fee"), as::Amount{}, &Charges::fee},
     {"feeIncluded", phrase("The field {0}", "feeIncluded"), as::Flag{}, &Charges::includes_fee}}};

void read_charges(const FormField& form, ShowDraft& show) {
  const BookingFee fee = show.fee.value_or(BookingFee{});
  Charges charges{!show.tax || !show.tax->is_added,
                  show.tax ? Number{show.tax->rate} : std::nullopt, fee.amount, !fee.is_added};
  charges_form.read(form, charges);
  show.tax.reset();
  if (charges.tax_rate) show.tax = SalesTax{*charges.tax_rate, !charges.includes_tax};
  show.fee.reset();
  if (charges.fee != Money{}) show.fee = BookingFee{charges.fee, !charges.includes_fee};
  if (!show.grid && (show.tax || show.fee)) show.grid = price_grid(form.limits());
}

const Form<ShowDraft> terms_form{
    std::nullopt,
    {{"needsAccount", phrase("The field {0}", "needsAccount"), as::Flag{},
      [](ShowDraft& show, bool is_needed) {
        show.needs_account = is_needed ? std::optional{true} : std::nullopt;
      }},
     {"limitPerBuyer", phrase("The limit per buyer"), as::Whole{1, Show::places_max},
      [](ShowDraft& show, Number limit) { show.limit_per_buyer = limit.value_or(0); }},
     {"waitingRoom", phrase("The number of shoppers"), read_waiting_room},
     {"offerMinutes", phrase("The offer time"), as::Whole{1, offer_minutes_max},
      [](ShowDraft& show, Number minutes) {
        show.offer_ms =
            minutes ? static_cast<DurationMs>(*minutes) * minute_ms : Show::Details{}.offer_ms;
      }},
     {"resaleCapPercent", phrase("The resale cap"), as::Whole{0, resale_cap_percent_max},
      &ShowDraft::resale_cap_percent},
     deadline_row("returnHoursBefore", phrase("The deadline for returns"), &ShowDraft::returns),
     fee_row("returnFee", phrase("The return fee"), &ShowDraft::returns, "returnHoursBefore"),
     deadline_row("exchangeHoursBefore", phrase("The deadline for exchanges"),
                  &ShowDraft::exchanges),
     fee_row("exchangeFee", phrase("The exchange fee"), &ShowDraft::exchanges,
             "exchangeHoursBefore"),
     {charges_form, read_charges}}};

Form<ShowDraft> form_with(const Form<ShowDraft>& times) {
  return {code::invalid_show,
          {heading_form, Row{times}.when([](const ShowDraft& show) { return show.has_valid_zone; }),
           terms_form, offer_form}};
}

const Form<ShowDraft> show_form = form_with(times_form);
const Form<ShowDraft> production_form = form_with(relative_times_form);

Validated<ShowForm> read_draft(const Body& body, const Show::State* current, Kind kind,
                               TimeMs now = 0, std::string_view zone = {}) {
  const Show::Details before = current ? current->details : Show::Details{};
  ShowDraft start{before, kind, now, std::string{zone}, before, {}};
  if (current) start.offer = current->categories;
  const Form<ShowDraft>& form = kind == Kind::production ? production_form : show_form;
  return form.read(body, std::move(start)).transform([](ShowDraft draft) {
    return ShowForm{static_cast<Show::Details&&>(draft), std::move(draft.offer),
                    std::move(draft.renames)};
  });
}

// ---- the dates of a production

struct Dates {
  const Show::Details* model = nullptr;
  TimeMs now = 0;
  std::vector<TimeMs> starts = {};
};

// The error continues a sentence that begins with the date's number.
std::expected<TimeMs, Phrase> read_date(const JsonValue& node, const Show::Details& model,
                                        TimeMs now) {
  auto start = parse_local_time(node.text(), model.time_zone);
  if (!start) return start;
  const TimeMs closes_at = model.moved_to(*start).sale_closes_at.value_or(*start);
  if (*start >= Production::model_start) return std::unexpected<Phrase>{phrase("is too far ahead")};
  if (closes_at <= now)
    return std::unexpected<Phrase>{phrase("is in the past, or too soon to sell")};
  if (model.sale_opens_at >= closes_at)
    return std::unexpected<Phrase>{phrase("is before the start of the sale")};
  return start;
}

void add_dates(Dates& dates, const std::vector<FormField>& items) {
  for (const FormField& item : items) {
    auto start = read_date(item, *dates.model, dates.now);
    if (start && std::ranges::contains(dates.starts, *start))
      start = std::unexpected<Phrase>{phrase("appears twice")};
    if (start)
      dates.starts.push_back(*start);
    else
      item.report(phrase("Date {0} {1}", item.index() + 1, start.error()));
  }
}

const Form<Dates> dates_form{
    code::invalid_show,
    {{"dates",
      {},
      as::List{1, Production::dates_max,
               phrase("Dates must be a list of 1 to {0} start times", Production::dates_max)},
      add_dates}}};

}  // namespace
}  // namespace show_forms

const AnyForm& show_fields = show_forms::show_form;
const AnyForm& production_fields = show_forms::production_form;
const AnyForm& date_fields = show_forms::dates_form;

PriceGrid price_grid(const ValidationLimits& limits) {
  return {limits.price_minor_step, {limits.price_minor_min}, {limits.price_minor_max}};
}

Show::Edit ShowForm::edit_by(const UserId& seller) const {
  Show::Edit edit{seller, details, categories};
  if (!renames.empty()) edit.renames = renames;
  return edit;
}

Validated<ShowForm> read_show_form(const Body& body, const Show::State* current, TimeMs now,
                                   std::string_view zone) {
  const auto kind = current && current->origin ? ShowDraft::Kind::date : ShowDraft::Kind::show;
  return show_forms::read_draft(body, current, kind, now, zone);
}

Validated<ShowForm> read_copy_form(const Body& body, const Show::State& source) {
  auto form = show_forms::read_draft(body, &source, ShowDraft::Kind::copy);
  if (!form || std::ranges::is_permutation(form->categories, source.categories)) return form;
  return std::unexpected{Complaints{
      complaint_of(code::invalid_show, phrase("A copy has the same categories. Edit it afterwards"),
                   "categories")}};
}

Validated<ShowForm> read_production_form(const Body& body, const Show::State* model, TimeMs now,
                                         std::string_view zone) {
  auto form = show_forms::read_draft(body, model, ShowDraft::Kind::production, 0, zone);
  // A production that is sent back as it was read lists its dates as objects.
  if (form && model && !std::ranges::all_of(body["dates"].items(), &JsonValue::is_object))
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

Validated<std::vector<TimeMs>> read_dates(const Body& body, const Show::Details& model,
                                          TimeMs now) {
  return show_forms::dates_form.read(body, {&model, now}).transform([](show_forms::Dates dates) {
    return std::move(dates.starts);
  });
}

}  // namespace usher::http
