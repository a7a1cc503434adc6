// Seasons: what a seller offers, saving and ordering one, and its renewals.
#include <algorithm>
#include <utility>

#include "actors/market/baskets/renewals.hpp"
#include "actors/market/domain/sales/order_number.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/market/shows/shared_reads.hpp"
#include "actors/market/venues/venue_records.hpp"
#include "http/accounts/access.hpp"
#include "http/audience/audience_forms.hpp"
#include "http/baskets/access.hpp"
#include "http/baskets/basket_forms.hpp"
#include "http/baskets/basket_view.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/reader.hpp"
#include "http/core/repeats.hpp"
#include "http/core/sessions.hpp"
#include "http/front/end_turn.hpp"
#include "http/front/json.hpp"
#include "http/sales/order_additions.hpp"
#include "http/sales/order_request.hpp"
#include "http/sales/placing.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {
namespace season_routes {
namespace {

void write_seasons(JsonWriter& json, const Currency& currency, const UserId& seller,
                   const std::vector<Season>& seasons) {
  json.array(seasons, [&](JsonWriter& out, const Season& season) {
    write_season(out, seller, season, currency);
  });
}

// Each visitor of a show's page asks for these, so a node of a cluster shares one read.
struct Offers {
  static constexpr DurationMs age_ms_max = 1'000;
  static constexpr std::size_t cache_bytes_max = std::size_t{4} * 1024 * 1024;

  std::string json;

  [[nodiscard]] std::size_t bytes() const {
    constexpr std::size_t overhead = 4'096;
    return overhead + json.size();
  }
};
using OfferCache = SharedReads<Offers>;

Task<OfferCache::Value> read_offers(Invocation call, UserId seller, Currency currency) {
  auto venue = co_await read_venue(call, seller);
  std::erase_if(venue.seasons, [](const Season& each) { return !each.is_on_sale; });
  if (venue.sells_gift_cards || !venue.seasons.empty()) {
    const auto status = co_await status_of_seller(call, seller);
    if (status != SellerStatus::active) venue = {};
  }
  const PayoutRules payouts = call.market.payments.payout_rules();
  const auto offers = std::make_shared<Offers>();
  JsonWriter json{offers->json};
  json.begin_object();
  json.field("baskets", true);
  json.field("takesGiftCards", venue.has_sold_gift_cards && !payouts.pays_out);
  json.field("giftCards", venue.sells_gift_cards && !payouts.pays_out);
  write_seasons(json.key("seasons"), currency, seller, venue.seasons);
  json.end_object();
  co_return OfferCache::Value{offers};
}

// GET /api/sellers/:id/offers  ->  200 | 503
Reply get_offers(std::shared_ptr<OfferCache> cache, Context& context, const Request& request) {
  const UserId seller{std::string{request.path_param("id")}};
  const OfferCache::Read read = [call = context.call_by({}), seller,
                                 currency = context.options.currency()](
                                    const OfferCache::Value&, Callback<OfferCache::Value> done) {
    read_offers(call, seller, currency).start(std::move(done));
  };
  auto reading = context.services.cluster_feed
                     ? from_callback<OfferCache::Value>(std::bind_front(
                           &OfferCache::get, cache, seller.text, context.steady_now(), read))
                     : read_offers(context.call_by({}), seller, context.options.currency());
  const auto offers = co_await std::move(reading);
  co_return json_response(200, offers->json);
}

// GET /api/seasons  ->  200 | 401 | 403 | 503
Reply list_seasons(Context& context, const Request&, const UserId& seller) {
  const auto venue = co_await read_venue(context.call_by({}), seller);
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           write_seasons(json, context.options.currency(), seller, venue.seasons);
                         }));
}

// The answer to a repeated PUT.
Reply get_saved(Context& context, const Request&, const UserId& seller, const SeasonId& id) {
  const auto venue = co_await read_venue(context.call_by({}), seller);
  const Season* season = venue.season(id);
  if (!season) co_return not_found();
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           write_season(json, seller, *season, context.options.currency());
                         }));
}

// PUT /api/seasons/:id {name, description?, onSale?, showIds, prices}  ->  200 | 400 | 401 | 403 |
// 409 | 429 | 503
Reply put_season(Context& context, const Request& request, const Body& body, const UserId& seller,
                 const SeasonId& id) {
  const Season empty{id, {}};
  const auto season = co_await season_form.read(body, empty);
  co_await charge_storage(context, request, seller, 1, request.body.size());
  co_await save_season(context.call_by(seller), seller, season);
  co_return co_await get_saved(context, request, seller, id);
}

// DELETE /api/seasons/:id  ->  204 | 401 | 403 | 404 | 503
Reply delete_season(Context& context, const Request&, const UserId& seller, const SeasonId& id) {
  const Venue::Command remove = Venue::RemoveSeason{id};
  co_await change_venue(context.call_by({}), seller, remove);
  co_return no_content();
}

UserId seller_in(const Request& request) { return {std::string{request.path_param("seller")}}; }

// GET /api/sellers/:seller/seasons/:id  ->  200 | 404 | 503
Reply get_season(Context& context, const Request& request, const SeasonId& id) {
  const auto caller = co_await attempt(user_or_key(context, request));
  const Invocation call = context.call_by(caller.value_or(Principal{}));
  const auto dates = co_await read_season(call, seller_in(request), id);
  const auto free = co_await free_in_season(call, dates);
  co_return private_json(
      200, season_on_sale_json(dates, free, context.options.currency(), context.market.now()));
}

// Only staff give it.
const Form<std::string> by_basket_form{code::invalid_order,
                                       {{"payment", [](const FormField& field, std::string&) {
                                           if (!field.is_blank() && field.text() != "basket")
                                             field.report(phrase("A season is paid by a basket"));
                                         }}}};

// POST /api/sellers/:seller/seasons/:id/orders {items, name?, email?, payment?, answers?, ...}
//   ->  201 | 400 | 401 | 403 | 404 | 409 | 422 | 429 | 503
Reply post_season_order(Context& context, const Request& request, const Body& body,
                        const Principal& caller, const SeasonId& id) {
  const auto shopper = co_await shopper_of(context, body, caller, seller_in(request));
  co_await by_basket_form.read(body);
  const Invocation call = context.call_by(caller);
  const auto dates = co_await read_season(call, seller_in(request), id);
  if (!dates.season.is_on_sale && !shopper.is_staff) co_return not_found();
  const OrderRequest first_night{dates.season.shows.front(), {}};
  auto items = co_await items_form.read(body, first_night);
  if (!items.code.empty())
    co_return field_error(code::invalid_code, phrase("A code does not apply to a season"), "code");
  items = co_await with_additions(std::move(items), body, shopper.is_staff);
  if (!items.additions.extras.empty())
    co_return field_error(code::invalid_order, phrase("A season cannot have extras"), "extras");
  if (items.additions.pay_later)
    co_return field_error(code::invalid_order, phrase("A season must be paid at once"), "payLater");
  items.additions.language = language_of(request).tag();
  const auto claimed = co_await attempt_of(context, request);
  SeasonOrder wanted{
      OrderId{claimed.id},
      claimed.is_repeat,
      {std::move(items), context.options.order_lifetime_ms, {std::nullopt, context.deadline()}}};
  if (shopper.is_staff) {
    wanted.counter = AtCounter{{}, PaymentMode::live, shopper.contact};
  } else {
    if (!shopper.account)
      for (const ShowId& show : dates.season.shows) {
        wanted.checkout.guest = guest_details(context, request, show, shopper.contact);
        wanted.counted_as.push_back(wanted.checkout.guest->counted_as);
      }
    co_await complete_checkout(context, request, body, *caller.user, wanted.checkout);
  }
  const auto last = co_await order_season(call, dates, wanted);
  const auto token = co_await token_for(context, shopper, last.id);
  const SeasonNight& season = *last.state.season();
  co_return private_json(
      201, json_of([&](JsonWriter& json) {
        json.begin_object().field("orderId", last.id.hex());
        json.key("orderIds").array(season.nights, [](JsonWriter& out, const OrderId& night) {
          out.text(night.hex());
        });
        write_money(json, "total", season.total, context.options.currency());
        json.field("expiresAt", iso_time(last.state.deadline));
        if (!token.empty()) json.field("token", token);
        json.end_object();
      }));
}

std::string renewals_json(const Request& request, const Renewals& done) {
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("reserved", done.reserved);
    json.key("failed").array(done.failed, [&](JsonWriter& out, const Renewals::Failed& each) {
      out.begin_object()
          .field("orderId", each.order.hex())
          .field("orderNumber", OrderNumber::of(each.order).text());
      out.field("reason", error_text(request, problem(each.why).errors.value().complaints.front()))
          .end_object();
    });
    if (done.next) json.field("next", *done.next);
    json.end_object();
  });
}

const Form<WantedRenewals> renewals_form{
    std::nullopt,
    {{"from",
      {},
      as::Text{},
      [](WantedRenewals& wanted, const std::string& id) {
        wanted.from = SeasonId::parse(id).value_or(SeasonId{});
      }},
     {"after", [](const FormField& field, WantedRenewals& wanted) {
        if (!field.plain_text().empty()) wanted.after = field.text();
      }}}};

// POST /api/seasons/:id/renewals {from, payBy, after?}  ->  200 | 400 | 401 | 403 | 404 | 503
Reply post_renewals(Context& context, const Request& request, const Body& body,
                    const UserId& seller, const SeasonId& id) {
  const auto caller = co_await user_or_key(context, request);
  const Invocation call = context.call_by(caller);
  const auto dates = co_await read_season(call, seller, id);
  const auto start_of = [](const Seen<Show>& show) { return show.state->details.starts_at; };
  const Occasion first = std::ranges::min(dates.shows, {}, start_of).state->details.occasion();
  auto wanted = co_await renewals_form.read(body);
  wanted.pay_by = co_await read_pay_by(body, first, context.market.now());
  end_turn(request);
  const auto done = co_await reserve_renewals(call, dates, wanted);
  co_return private_json(200, renewals_json(request, done));
}

}  // namespace
}  // namespace season_routes

void add_season_routes(Routes& routes) {
  using namespace season_routes;
  const auto editor = allowed_to(Action::manage_show, seller_for);
  const auto offers = std::make_shared<OfferCache>(Offers::age_ms_max, Offers::cache_bytes_max);
  const Route order{post_season_order, can_issue_tickets, form_body, buyer_or_staff,
                    path_id<SeasonId>};
  routes.on("GET", "/api/sellers/:id/offers", {std::bind_front(get_offers, offers)})
      .on("GET", "/api/seasons", {list_seasons, allowed_to(Action::view_sale, seller_for)})
      .on("PUT", "/api/seasons/:id", takes(season_form),
          {put_season, form_body, editor, path_id<SeasonId>},
          replayed_by({get_saved, editor, path_id<SeasonId>}))
      .on("DELETE", "/api/seasons/:id", {delete_season, editor, path_id<SeasonId>})
      .on("POST", "/api/seasons/:id/renewals", takes(renewals_form, pay_by_form),
          {post_renewals, form_body, editor, path_id<SeasonId>}, harmless_repeats)
      .on("GET", "/api/sellers/:seller/seasons/:id", {get_season, path_id<SeasonId>})
      .on("POST", "/api/sellers/:seller/seasons/:id/orders",
          takes(items_form, contact_form, by_basket_form, extras_form, answers_form, pay_later_form,
                terms_form),
          order, replayed_by(order));
}

}  // namespace usher::http
