#include "http/baskets/basket_view.hpp"

#include <algorithm>
#include <numeric>

#include "actors/market/domain/sales/basket_money.hpp"
#include "http/front/base64.hpp"
#include "http/front/json.hpp"
#include "http/shows/occasion_view.hpp"

namespace usher::http {
namespace basket_view {
namespace {

using Kind = BasketPart::Kind;

template <class AnId>
void write_ids(JsonWriter& json, std::string_view name, const std::vector<AnId>& ids) {
  json.key(name).array(ids, [](JsonWriter& out, const AnId& id) { out.text(id.hex()); });
}

void write_terms(JsonWriter& json, const Order::State& order, const SaleViewer& viewer,
                 const Currency& currency) {
  const BasketTerms* terms = order.basket_terms();
  if (!terms) return;
  json.field("needsBasket", true);
  if (const auto& old = terms->replaces) {
    write_ids(json.key("exchange").begin_object().field("orderId", old->order.hex()), "ticketIds",
              old->tickets);
    json.end_object();
  }
  if (const auto& season = terms->season) {
    json.key("season").begin_object().field("id", season->season.hex()).field("name", season->name);
    write_money(json, "total", season->total, currency);
    write_ids(json, "orderIds", season->nights);
    if (!viewer.season_tokens.empty())
      json.key("tokens").array(viewer.season_tokens,
                               [](JsonWriter& out, const std::string& token) { out.text(token); });
    json.end_object();
  }
}

void write_contributions(JsonWriter& json, const Order::Payment& payment,
                         const Currency& currency) {
  if (contributions_of(payment).empty()) return;
  json.key("contributions").begin_array();
  for (const Contribution& each : contributions_of(payment)) {
    json.begin_object().field("basketId", each.basket.hex());
    write_money(json, "amount", each.amount, currency);
    write_money(json, "returned", each.returned, currency);
    write_money(json, "fee", each.fee, currency);
    std::vector<TicketId> tickets = each.lines;
    std::erase_if(tickets, [](const TicketId& line) { return is_extra(line); });
    write_ids(json, "ticketIds", tickets);
    json.field("pending", !each.is_committed).end_object();
  }
  json.end_array();
}

void write_parts(JsonWriter& json, const Order::State& order, const Currency& currency) {
  const Basket& basket = order.basket.value();
  const auto returned = order.captured_payment() ? basket_returns(order).by_part
                                                 : std::vector<Money>(basket.parts.size());
  write_money(json.key("basket").begin_object(), "excess", basket.excess(), currency);
  json.key("parts").begin_array();
  for (std::size_t i = 0; i < returned.size(); ++i) {
    const BasketPart& part = basket.parts[i];
    json.begin_object().field("kind", part.kind == Kind::order     ? "order"
                                      : part.kind == Kind::tickets ? "tickets"
                                                                   : "gift_card");
    write_money(json.field("orderId", part.order.hex()), "amount", part.amount, currency);
    write_money(json, "returned", returned[i], currency);
    json.end_object();
  }
  json.end_array().end_object();
}

void write_card(JsonWriter& json, const Order::State& order, const SaleViewer& viewer,
                const Currency& currency) {
  const GiftCard& card = order.gift_card.value();
  write_money(json.key("giftCard").begin_object(), "value", order.total(), currency);
  write_money(json, "balance", free_value_of(order), currency);
  if (order.captured_payment() && (viewer.is_buyer || viewer.has_sold_card))
    json.field("code", card.code);
  json.end_object();
}

// It leaves the object open.
void begin_season(JsonWriter& json, const UserId& seller, const Season& season) {
  json.begin_object().field("id", season.id.hex()).field("sellerId", seller.text);
  json.field("name", season.name).field("description", season.description);
  write_ids(json.field("onSale", season.is_on_sale), "showIds", season.shows);
}

void write_nights(JsonWriter& json, const SeasonDates& dates, TimeMs now) {
  std::vector<std::size_t> nights(dates.shows.size());
  std::iota(nights.begin(), nights.end(), 0);
  std::ranges::stable_sort(nights, {},
                           [&](std::size_t i) { return dates.shows[i].state->details.starts_at; });
  json.key("nights").array(nights, [&](JsonWriter& out, std::size_t i) {
    const Show::State& show = *dates.shows[i].state;
    const Show::Details& details = show.details;
    out.begin_object().field("showId", dates.season.shows[i].hex()).field("title", details.title);
    write_show_time(out, "startsAt", details.starts_at, details.time_zone);
    out.field("timeZone", details.time_zone).field("venue", details.venue);
    out.field("status", usher::name_of(show.status(now))).end_object();
  });
}

}  // namespace
}  // namespace basket_view

void write_basket_facts(JsonWriter& json, const Order::State& order, const SaleViewer& viewer,
                        const Currency& currency) {
  if (order.show || !order.has_tickets())
    json.field("sellerId", (order.show ? order.show->seller : *order.payee()).text);
  basket_view::write_terms(json, order, viewer, currency);
  for (const Order::Payment& payment : order.payments) {
    if (payment.basket() && payment.status != Order::PaymentStatus::declined)
      json.field("basketId", payment.basket()->basket.hex());
    basket_view::write_contributions(json, payment, currency);
  }
  if (order.basket) basket_view::write_parts(json, order, currency);
  if (order.gift_card) basket_view::write_card(json, order, viewer, currency);
}

std::string quote_json(const BasketPlan& plan, const Currency& currency) {
  using basket_view::Kind;
  const Basket& basket = plan.basket;
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("currency", currency.code).field("sellerId", basket.seller.text);
    write_money(json, "total", basket.sum_of(Kind::order), currency);
    write_money(json, "credit", basket.sum_of(Kind::tickets), currency);
    write_money(json, "fee", plan.fee, currency);
    write_money(json, "due", basket.remainder(), currency);
    write_money(json, "excess", basket.excess(), currency);
    std::vector<Money> taken(plan.balances.size());
    json.key("orders").begin_array();
    for (const BasketPart& part : basket.parts) {
      if (part.kind == Kind::gift_card) taken.at(part.position) = part.amount;
      if (part.kind != Kind::order) continue;
      write_money(json.begin_object().field("orderId", part.order.hex()), "amount", part.amount,
                  currency);
      json.end_object();
    }
    json.end_array().key("giftCards").begin_array();
    for (std::size_t i = 0; i < taken.size(); ++i) {
      write_money(json.begin_object(), "amount", taken[i], currency);
      write_money(json, "balance", plan.balances[i], currency);
      json.end_object();
    }
    json.end_array().end_object();
  });
}

void write_season(JsonWriter& json, const UserId& seller, const Season& season,
                  const Currency& currency) {
  basket_view::begin_season(json, seller, season);
  json.key("prices").array(season.prices, [&](JsonWriter& out, const CategoryPrice& each) {
    write_money(out.begin_object().field("category", each.category), "price", each.price, currency);
    out.end_object();
  });
  json.end_object();
}

std::string season_on_sale_json(const SeasonDates& dates, const SeasonSeats& free,
                                const Currency& currency, TimeMs now) {
  const Season& season = dates.season;
  return json_of([&](JsonWriter& json) {
    basket_view::begin_season(json, dates.seller, season);
    json.field("currency", currency.code).key("prices").begin_array();
    for (std::size_t i = 0; i < season.prices.size(); ++i) {
      const CategoryPrice& each = season.prices[i];
      Money singly;
      for (const Money price : single_prices(dates, each.category)) add_bounded(singly, price);
      write_money(json.begin_object().field("category", each.category), "price", each.price,
                  currency);
      write_money(json.field("available", free.available[i]), "singlePrice", singly, currency);
      json.end_object();
    }
    basket_view::write_nights(json.end_array(), dates, now);
    json.field("planShowId", season.shows.front().hex());
    json.field("freeSeats", base64(free.free_seats)).end_object();
  });
}

}  // namespace usher::http
