#include "http/shows/production_view.hpp"

#include <algorithm>
#include <cstdlib>
#include <optional>

#include "http/shows/occasion_view.hpp"
#include "http/shows/show_view.hpp"

namespace usher::http {
namespace production_view {
namespace {

std::string_view stage_name(Show::Stage stage) {
  if (stage == Show::Stage::draft) return "draft";
  if (stage == Show::Stage::published) return "published";
  return stage == Show::Stage::stopped ? "stopped" : "cancelled";
}

void begin_production(JsonWriter& json, const ProductionId& id, const Show::State& model) {
  json.begin_object().field("id", id.hex()).field("userId", model.seller.text);
  json.field("status", stage_name(model.stage)).field("title", model.details.title);
  json.field("venue", model.details.venue).field("timeZone", model.details.time_zone);
}

std::optional<std::int64_t> minutes_from_start(std::optional<TimeMs> time) {
  if (!time) return std::nullopt;
  return std::abs(*time - Production::model_start) / 60'000;
}

void write_terms(JsonWriter& json, const ProductionView& view) {
  const Show::State& model = view.production.show;
  const Show::Details& details = model.details;
  json.field("doorsMinutesBefore", minutes_from_start(details.doors_at));
  json.field("durationMinutes", minutes_from_start(details.ends_at));
  json.field("saleClosesMinutesBefore", minutes_from_start(details.sale_closes_at));
  write_show_time(json, "saleOpensAt", details.sale_opens_at, details.time_zone);
  const ShowId id{view.id.bytes()};
  const ShowView as_show{
      id, model, nullptr, view.currency, view.now, false, /*is_for_member=*/true};
  write_sale_rules(json, as_show);
  write_categories(json, as_show);
}

std::optional<Money> lowest_price(const Show::State& show, TimeMs now) {
  std::optional<Money> lowest;
  const auto quotas = show.quotas();
  for (std::size_t i = 0; i < quotas.size(); ++i) {
    const Show::Category& category = show.categories[i];
    if (quotas[i].capacity == 0 || category.is_hidden || category.extra ||
        !category.is_in_window(now))
      continue;
    const Money price = price_ticket(category.price, show.details.pricing()).total;
    lowest = std::min(lowest.value_or(price), price);
  }
  return lowest;
}

std::string problem_of(const Production::State& production, const DateView& each, TimeMs now) {
  const Show::State* show = each.show.get();
  if (!show || !show->origin) return {};
  const Show::State& model = production.show;
  const bool has_own_plan = !production.is_behind(each.date) &&
                            show->plan.digest != model.plan.digest &&
                            show->stage != Show::Stage::cancelled;
  if (!has_own_plan || !show->origin->problem.empty()) return show->origin->problem;
  if (model.plan.lineage && now < show->trade_ends_at())
    return "This date has another seating plan than the production, so change its seats on the "
           "date itself";
  if (!model.marks || show->plan.root() == model.plan.root()) return {};
  return "This date has another seating plan than the production, so hold and mark its seats on "
         "the date itself";
}

void write_date(JsonWriter& json, const ProductionView& view, const DateView& each) {
  const Show::State* show = each.show.get();
  json.begin_object().field("id", each.date.show.hex());
  json.field("status", show ? name_of(show->status(view.now)) : "unavailable");
  write_show_time(json, "startsAt", each.starts_at(),
                  (show ? *show : view.production.show).details.time_zone);
  json.field("soldOut", each.is_sold_out);
  if (const auto price = show ? lowest_price(*show, view.now) : std::nullopt)
    json.key("lowestPrice").raw(to_decimal(*price, view.currency));
  if (view.is_for_member) {
    json.field("pending", view.production.is_behind(each.date));
    if (const std::string problem = problem_of(view.production, each, view.now); !problem.empty())
      json.field("problem", problem);
  }
  json.end_object();
}

// The public gets it through a date, so that it is gone when the dates are taken down.
void write_common_picture(JsonWriter& json, const ProductionView& view,
                          const std::vector<DateView>& dates) {
  const auto& picture = view.production.show.details.picture;
  if (!picture) return;
  if (view.is_for_member)
    return write_picture(json,
                         picture_path(ShowId{view.id.bytes()}, *picture, /*is_production=*/true));
  for (const DateView& each : dates)
    if (each.show && each.show->details.picture == picture)
      return write_picture(json, picture_path(each.date.show, *picture));
}

}  // namespace
}  // namespace production_view

std::string production_json(const ProductionView& view, std::vector<DateView> dates) {
  std::ranges::stable_sort(dates, {}, &DateView::starts_at);
  const Show::Details& details = view.production.show.details;
  return json_of([&](JsonWriter& json) {
    production_view::begin_production(json, view.id, view.production.show);
    json.field("description", details.description).field("organizer", details.organizer);
    write_description_html(json, details);
    production_view::write_common_picture(json, view, dates);
    json.field("address", details.address.value_or(""));
    if (view.is_for_member) production_view::write_terms(json, view);
    json.key("dates").array(dates, [&](JsonWriter& out, const DateView& each) {
      production_view::write_date(out, view, each);
    });
    json.end_object();
  });
}

void write_production_summary(JsonWriter& json, const ProductionId& id,
                              const Production::State& production) {
  production_view::begin_production(json, id, production.show);
  json.field("dateCount", production.dates.size()).end_object();
}

}  // namespace usher::http
