#include "http/shows/structured_data.hpp"

#include <algorithm>
#include <cctype>

#include "actors/market/shows/local_time.hpp"
#include "http/front/json.hpp"
#include "http/front/text.hpp"
#include "http/shows/description_html.hpp"

namespace usher::http {
namespace structured_data {
namespace {

void write_offer(JsonWriter& json, const ShowView& view, std::size_t number) {
  const Show::State& show = view.show;
  const Show::Category& category = show.categories[number];
  std::string currency{view.currency.code};
  for (char& c : currency) c = static_cast<char>(std::toupper(c));
  const Money total = price_ticket(category.price, show.details.pricing()).total;
  json.begin_object().field("@type", "Offer").field("name", category.name);
  json.key("price").raw(to_decimal(total, view.currency));
  json.field("priceCurrency", currency);
  if (show.status(view.now) != Show::Status::on_sale || !category.is_in_window(view.now))
    json.field("availability", "https://schema.org/OutOfStock");
  else if (view.availability)
    json.key("availability")
        .text(view.counts_of(number).free > 0 ? "https://schema.org/InStock"
                                              : "https://schema.org/SoldOut");
  if (const auto opens = show.details.sale_opens_at)
    json.field("validFrom", offset_time_text(*opens, show.details.time_zone));
  json.field("validThrough", offset_time_text(show.sale_closes_at(), show.details.time_zone));
  json.end_object();
}

// A show that was moved before cluster version 14 has only the notice of its latest change.
void write_status(JsonWriter& json, const Show::State& show) {
  const TimeMs start = show.details.starts_at;
  const TimeMs former =
      show.former_start.value_or(show.notice ? show.notice->before.starts_at : start);
  if (show.stage == Show::Stage::cancelled)
    json.field("eventStatus", "https://schema.org/EventCancelled");
  else if (former == start)
    json.field("eventStatus", "https://schema.org/EventScheduled");
  else
    json.field("eventStatus", "https://schema.org/EventRescheduled")
        .field("previousStartDate", offset_time_text(former, show.details.time_zone));
}

void write_place_and_organizer(JsonWriter& json, const Show::Details& details) {
  json.key("location").begin_object().field("@type", "Place").field("name", details.venue);
  json.field("address", details.address.value_or(details.venue)).end_object();
  if (details.organizer.empty()) return;
  json.key("organizer").begin_object().field("@type", "Organization");
  json.field("name", details.organizer).end_object();
}

void write_image(JsonWriter& json, const ShowView& view, const std::string& origin) {
  if (const auto& picture = view.show.details.picture; picture && !origin.empty())
    json.field("image", origin + picture_path(view.id, *picture));
}

void write_event(JsonWriter& json, const ShowView& view, const std::string& origin) {
  const Show::Details& details = view.show.details;
  json.field("@type", "Event").field("name", details.title);
  if (!origin.empty()) json.field("url", origin + "/shows/" + view.id.hex());
  write_image(json, view, origin);
  json.field("startDate", offset_time_text(details.starts_at, details.time_zone));
  json.field("endDate", offset_time_text(details.occasion().end(), details.time_zone));
  if (details.doors_at)
    json.field("doorTime", offset_time_text(*details.doors_at, details.time_zone));
  write_status(json, view.show);
  write_place_and_organizer(json, details);
  json.key("offers").begin_array();
  const auto quotas = view.show.quotas();
  for (const std::size_t i : view.categories())
    if (quotas[i].capacity > 0) write_offer(json, view, i);
  json.end_array();
}

}  // namespace
}  // namespace structured_data

std::string show_schema_json(const ShowView& view, const std::string& origin) {
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("@context", "https://schema.org");
    structured_data::write_event(json, view, origin);
    json.field("description", description_text(view.show.details.description)).end_object();
  });
}

std::string production_schema_json(const ProductionId& id, const Show::Details& common,
                                   const std::vector<ShowView>& dates, const std::string& origin) {
  const Show::Details &first = dates.front().show.details, &last = dates.back().show.details;
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("@context", "https://schema.org").field("@type", "EventSeries");
    json.field("name", common.title).field("description", description_text(common.description));
    if (!origin.empty()) json.field("url", origin + "/productions/" + id.hex());
    structured_data::write_image(json, dates.front(), origin);
    json.field("startDate", offset_time_text(first.starts_at, first.time_zone));
    json.field("endDate", offset_time_text(last.occasion().end(), last.time_zone));
    structured_data::write_place_and_organizer(json, common);
    json.key("subEvent").array(dates, [&](JsonWriter& out, const ShowView& date) {
      structured_data::write_event(out.begin_object(), date, origin);
      out.end_object();
    });
    json.end_object();
  });
}

void Sitemap::add(const ShowId& id, const Show::State& show) {
  changes_["/shows/" + id.hex()] = show.changed_at;
  if (!show.origin) return;
  TimeMs& latest = changes_["/productions/" + show.origin->production.hex()];
  latest = std::max(latest, show.changed_at);
}

std::string Sitemap::xml(const std::string& origin) const {
  const std::string begin = "<url><loc>" + escaped_for_html(origin);
  std::string xml =
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
      "<urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n" +
      begin + "/</loc></url>\n";
  for (const auto& [path, at] : changes_)
    xml.append(begin).append(path).append("</loc><lastmod>").append(iso_time(at)) +=
        "</lastmod></url>\n";
  return xml + "</urlset>\n";
}

}  // namespace usher::http
