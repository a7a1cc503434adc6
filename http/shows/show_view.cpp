#include "http/shows/show_view.hpp"

#include <algorithm>
#include <set>

#include "actors/market/shows/local_time.hpp"
#include "http/front/etag.hpp"
#include "http/front/json.hpp"
#include "http/shows/description_html.hpp"
#include "http/shows/occasion_view.hpp"
#include "http/shows/seat_view.hpp"

namespace usher::http {
namespace {

std::optional<std::uint64_t> unless_zero(std::uint64_t number) {
  return number == 0 ? std::nullopt : std::optional{number};
}

std::uint64_t total_capacity(const Show::State& show) {
  std::uint64_t sum = show.plan.seats();
  for (const MarkedSeats& range : show.seat_marks())
    if (range.mark.kind == SeatKind::unsold) sum -= std::min(sum, range.count);
  for (const auto& category : show.categories)
    if (!category.extra) sum += category.capacity.value_or(0);
  return sum;
}

std::string total_price_text(const ShowView& view, std::size_t number,
                             const Discount& discount = {}) {
  const Show::Category& category = view.show.categories[number];
  const Pricing pricing = view.show.details.pricing(category.extra);
  return to_decimal(price_ticket(category.price, pricing, discount).total, view.currency);
}

void write_type_rules(JsonWriter& json, const ShowView& view, const Show::Category& category) {
  if (const auto& window = category.window) {
    write_show_time(json, "saleOpensAt", window->opens_at, view.show.details.time_zone);
    write_show_time(json, "saleClosesAt", window->closes_at, view.show.details.time_zone);
    json.field("onSale", category.is_in_window(view.now));
  }
  if (const auto& extra = category.extra) {
    if (extra->is_donation) json.field("donation", true);
    if (extra->tax_rate) json.key("taxRate").raw(tax_rate_text(*extra->tax_rate));
  }
  if (!category.entry) return;
  json.field("entry", std::string_view{category.entry->is_daily ? "daily" : "window"});
  if (category.entry->is_daily) return;
  json.field("entryMinutesBefore", category.entry->opens_before_ms / 60'000);
  json.field("entryMinutesAfter", category.entry->closes_after_ms / 60'000);
}

void write_question(JsonWriter& json, const Question& question) {
  json.begin_object().field("id", question.id).field("kind", name_of(question.kind));
  json.field("text", question.text).field("perTicket", question.is_per_ticket);
  json.field("required", question.is_required);
  if (!question.options.empty())
    json.key("options").array(question.options,
                              [](JsonWriter& out, const std::string& each) { out.text(each); });
  json.end_object();
}

void write_checkout_rules(JsonWriter& json, const ShowView& view) {
  const Show::Details& details = view.show.details;
  if (details.questions) json.key("questions").array(*details.questions, write_question);
  if (const auto& terms = details.pay_later)
    json.field("payLaterDays", terms->within_ms / 86'400'000)
        .field("payLaterPlaces", terms->places_max);
  if (details.resale_fee) json.key("resaleFee").raw(to_decimal(*details.resale_fee, view.currency));
  if (details.address_above)
    json.key("addressAbove").raw(to_decimal(*details.address_above, view.currency));
}

void write_pricing(JsonWriter& json, const ShowView& view) {
  const Pricing pricing = view.show.details.pricing();
  json.key("taxRate").raw(pricing.tax ? tax_rate_text(pricing.tax->rate) : "null");
  json.field("taxIncluded", !pricing.tax || !pricing.tax->is_added);
  json.key("bookingFee").raw(to_decimal(pricing.fee.amount, view.currency));
  json.field("feeIncluded", !pricing.fee.is_added);
}

// It leaves the object open.
void begin_show_category(JsonWriter& json, const ShowView& view, std::size_t number,
                         Show::Quota quota) {
  const Show::Category& category = view.show.categories[number];
  const Show::Category& owner = view.show.categories[quota.owner];
  json.begin_object().field("name", category.name);
  json.key("price").raw(to_decimal(category.price, view.currency));
  json.key("totalPrice").raw(total_price_text(view, number));
  if (category.is_hidden) json.field("hidden", true);
  if (category.capacity) json.field("capacity", category.capacity);
  if (!category.shares.empty()) json.field("sharesWith", view.name_of(quota.owner));
  if (owner.is_hidden && !owner.capacity) json.field("planLabel", hidden_label(quota.owner));
  if (!owner.capacity) json.field("seats", quota.capacity);
  if (view.availability) json.field("available", view.counts_of(number).free);
  if (const auto accessible = view.counts_of(number).accessible)
    json.field("accessible", *accessible);
  write_type_rules(json, view, category);
}

void write_offer(JsonWriter& json, const ShowView& view, const std::vector<std::size_t>& numbers) {
  json.begin_array();
  const auto quotas = view.show.quotas();
  const auto covered = view.code ? view.code->terms.covered_in(view.show) : std::vector<bool>{};
  std::size_t position = 0;
  for (const std::size_t i : numbers) {
    const Show::Category& category = view.show.categories[i];
    begin_show_category(json, view, i, quotas[i]);
    if (i != position++ && !category.extra) json.field("index", i);
    const Discount discount = view.code && covered[i] ? view.code->terms.discount : Discount{};
    if (view.code && covered[i]) json.key("codePrice").raw(total_price_text(view, i, discount));
    if (const Pricing pricing = view.show.details.pricing(category.extra);
        pricing.adds_tax_to_order())
      json.key("netPrice")
          .raw(to_decimal(price_ticket(category.price, pricing, discount).net, view.currency));
    json.end_object();
  }
  json.end_array();
}

void write_quota_counts(JsonWriter& json, const QuotaCounts& counts) {
  json.field("available", counts.free).field("held", counts.held).field("sold", counts.sold);
}

}  // namespace

QuotaCounts ShowView::counts_of(std::size_t category) const {
  if (!availability || category >= availability->categories.size()) return {};
  return availability->categories[category];
}

std::vector<std::size_t> ShowView::seen(bool are_extras) const {
  const auto covered = code ? code->terms.covered_in(show) : std::vector<bool>{};
  std::vector<std::size_t> found;
  for (const bool is_hidden : {false, true})
    for (std::size_t i = 0; i < show.categories.size(); ++i)
      if (show.categories[i].is_hidden.has_value() == is_hidden &&
          show.categories[i].extra.has_value() == are_extras &&
          (!is_hidden || is_for_member || (code && covered[i])))
        found.push_back(i);
  return found;
}

std::string ShowView::name_of(std::size_t category) const {
  const bool is_seen =
      !show.categories[category].is_hidden || std::ranges::contains(categories(), category);
  return is_seen ? show.categories[category].name : hidden_label(category);
}

std::uint64_t ShowView::available() const {
  if (is_for_member || !show.has_hidden_categories()) return availability->total.free;
  const auto quotas = show.quotas();
  std::set<std::size_t> counted;
  std::uint64_t free = 0;
  for (const std::size_t i : categories())
    if (counted.insert(quotas[i].owner).second) free += counts_of(i).free;
  return free;
}

Availability availability_of_draft(const Show::State& show) {
  Availability all;
  all.total.free = total_capacity(show);
  for (const Show::Quota& quota : show.quotas()) all.categories.push_back({quota.capacity, 0, 0});
  all.free_seats.assign((show.plan.places() + 7) / 8, '\xff');
  for (const MarkedSeats& range : show.seat_marks()) {
    if (!range.mark.is_off_sale() || range.first + range.count > show.plan.places()) continue;
    if (range.mark.kind != SeatKind::unsold) all.total.free -= range.count;
    for (std::uint64_t seat = range.first; seat < range.first + range.count; ++seat)
      all.free_seats[seat / 8] &= static_cast<char>(~(1U << (seat % 8)));
  }
  return all;
}

void write_sale_rules(JsonWriter& json, const ShowView& view) {
  const Show::State& show = view.show;
  const Show::Details& details = show.details;
  json.field("limitPerBuyer", unless_zero(details.limit_per_buyer));
  json.field("waitingRoom", unless_zero(details.waiting_room));
  if (details.needs_account) json.field("needsAccount", true);
  json.field("offerMinutes", details.offer_ms / 60'000);
  json.field("resaleCapPercent", details.resale_cap_percent);
  if (const auto& terms = details.returns) {
    json.field("returnHoursBefore", terms->closes_before_ms / 3'600'000);
    json.key("returnFee").raw(to_decimal(terms->fee, view.currency));
  }
  if (const auto& terms = details.exchanges) {
    json.field("exchangeHoursBefore", terms->closes_before_ms / 3'600'000);
    json.key("exchangeFee").raw(to_decimal(terms->fee, view.currency));
  }
  write_checkout_rules(json, view);
  write_pricing(json, view);
  json.field("seats", show.plan.seats()).field("capacity", total_capacity(show));
  if (show.plan.seats() > 0) json.field("planTag", hex_hash(plan_identity(show)));
}

void write_categories(JsonWriter& json, const ShowView& view) {
  write_offer(json.key("categories"), view, view.categories());
  if (const auto extras = view.seen(/*are_extras=*/true); !extras.empty())
    write_offer(json.key("extras"), view, extras);
}

std::string picture_path(const ShowId& id, const StoredPicture& picture, bool is_production) {
  return (is_production ? "/api/productions/" : "/api/shows/") + id.hex() +
         "/picture?v=" + picture.digest;
}

void write_picture(JsonWriter& json, const std::string& path) {
  json.key("picture")
      .begin_object()
      .field("large", path)
      .field("small", path + "&size=small")
      .end_object();
}

void write_description_html(JsonWriter& json, const Show::Details& details) {
  if (!details.description.empty())
    json.field("descriptionHtml", description_html(details.description));
}

void write_show(JsonWriter& json, const ShowView& view) {
  const Show::State& show = view.show;
  const Show::Details& details = show.details;
  json.begin_object().field("id", view.id.hex()).field("version", show.version - 1);
  json.field("userId", show.seller.text).field("status", name_of(show.status(view.now)));
  json.field("title", details.title).field("description", details.description);
  if (view.availability) write_description_html(json, details);
  if (details.picture) write_picture(json, picture_path(view.id, *details.picture));
  json.field("venue", details.venue).field("organizer", details.organizer);
  json.field("timeZone", details.time_zone);
  write_show_time(json, "startsAt", details.starts_at, details.time_zone);
  const Occasion occasion = details.occasion();
  json.field("address", occasion.address);
  write_show_time(json, "doorsAt", occasion.doors_at, details.time_zone);
  write_show_time(json, "endsAt", occasion.end(), details.time_zone);
  json.field("hasDefaultEnd", !occasion.ends_at);
  write_show_time(json, "saleOpensAt", details.sale_opens_at, details.time_zone);
  write_show_time(json, "saleClosesAt", details.sale_closes_at, details.time_zone);
  write_sale_rules(json, view);
  bool is_sold_out = view.is_sold_out;
  if (view.availability) {
    json.field("available", view.available());
    is_sold_out =
        (view.categories().empty() ? view.availability->total.free : view.available()) == 0;
  }
  json.field("soldOut", show.is_listed() && is_sold_out);
  if (view.code) {
    json.key("code").begin_object().field("code", view.code->text);
    json.field("presale", view.code->terms.opens_presale);
    json.field("maxTickets", view.code->terms.tickets_max).end_object();
  }
  if (show.is_taken_down) json.field("takenDown", true);
  if (show.stage == Show::Stage::cancelled)
    json.field("cancellationFinished", show.cancellation_finished);
  if (show.origin) json.field("productionId", show.origin->production.hex());
  if (show.origin && !show.is_taken_down && show.origin->model.details.title != details.title)
    json.field("productionTitle", show.origin->model.details.title);
  if (view.has_other_dates) json.field("otherDates", true);
  if (view.availability && show.marks) write_seat_kinds(json.key("seatKinds"), *show.marks);
  write_categories(json, view);
  json.end_object();
}

void write_sales_totals(JsonWriter& json, const ShowView& view, const ShowSales& sales) {
  write_quota_counts(json, view.availability->total);
  json.field("checkedIn", sales.checked_in).field("orders", sales.orders);
  json.field("waiting", view.availability->waiting);
  json.key("takings").raw(to_decimal(sales.takings, view.currency));
  json.key("refunded").raw(to_decimal(sales.refunded, view.currency));
}

std::string show_sales_json(const ShowView& view, const ShowSales& sales) {
  return json_of([&](JsonWriter& json) {
    write_sales_totals(json.begin_object(), view, sales);
    std::vector<std::size_t> tickets, extras;
    for (std::size_t i = 0; i < view.show.categories.size(); ++i)
      (view.show.categories[i].extra ? extras : tickets).push_back(i);
    const auto write_counts = [&](JsonWriter& out, std::size_t i) {
      out.begin_object().field("name", view.show.categories[i].name);
      write_quota_counts(out, view.counts_of(i));
      out.end_object();
    };
    json.key("categories").array(tickets, write_counts);
    if (!extras.empty()) json.key("extras").array(extras, write_counts);
    json.field("intervalMs", sales.bucket_ms).key("timeline").begin_array();
    for (const SalesBucket& bucket : sales.buckets) {
      json.begin_object().field("from", iso_time(bucket.from)).field("tickets", bucket.tickets);
      json.key("takings").raw(to_decimal(bucket.takings, view.currency)).end_object();
    }
    json.end_array().end_object();
  });
}

}  // namespace usher::http
