// Gift cards: offering, selling, listing and printing them, and their balance.
#include "actors/market/baskets/gift_cards.hpp"

#include <utility>

#include "actors/market/admission/guest_links.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/payouts.hpp"
#include "actors/market/mail/printed_tickets.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/market/venues/venue_records.hpp"
#include "http/accounts/access.hpp"
#include "http/baskets/access.hpp"
#include "http/baskets/basket_forms.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/downloads.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/reader.hpp"
#include "http/core/repeats.hpp"
#include "http/core/sessions.hpp"
#include "http/core/standing.hpp"
#include "http/front/json.hpp"
#include "http/page/page_head.hpp"
#include "http/sales/payment_access.hpp"
#include "http/sales/placing.hpp"

namespace usher::http {
namespace gift_card_routes {
namespace {

// GET /api/seller/gift-cards  ->  200 | 401 | 403 | 503
Reply get_offer(Context& context, const Request&, const UserId& seller) {
  const auto venue = co_await read_venue(context.call_by({}), seller);
  const auto sums =
      co_await sums_of(context.call_by({}), seller, context.market.ledger.gateway().mode());
  const Currency& currency = context.options.currency();
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.begin_object()
                               .field("onSale", venue.sells_gift_cards)
                               .field("currency", currency.code);
                           write_money(json, "outstanding", {-sums.all[LedgerAccount::gift_cards]},
                                       currency);
                           json.end_object();
                         }));
}

const Form<bool> on_sale_form{
    code::invalid_gift_card,
    {{"onSale", phrase("The field {0}", "onSale"), as::Flag{as::required}, itself}}};

// PUT /api/seller/gift-cards {onSale}  ->  200 | 400 | 401 | 403 | 409 | 503
Reply put_offer(Context& context, const Request& request, const Body& body, const UserId& seller) {
  const bool is_on = co_await on_sale_form.read(body);
  if (is_on && context.market.payments.payout_rules().pays_out)
    co_return error_response(409, code::basket_refused,
                             phrase("Gift cards need a shop without payouts"));
  if (is_on) co_await require_approval(context.call_by(seller), seller, "");
  const Venue::Command offer = Venue::OfferGiftCards{is_on};
  co_await change_venue(context.call_by({}), seller, offer);
  co_return co_await get_offer(context, request, seller);
}

// POST /api/sellers/:id/gift-cards {amount, name?, email?, payment?}
//   ->  201 | 400 | 401 | 403 | 409 | 422 | 429 | 503
Reply post_card(Context& context, const Request& request, const Body& body,
                const Principal& caller) {
  const auto form = co_await gift_card_form.read(body);
  const UserId seller{std::string{request.path_param("id")}};
  const auto shopper = co_await shopper_of(context, body, caller, seller);
  const auto claimed = co_await attempt_of(context, request);
  const GiftCardOrder wanted{seller,
                             form.value,
                             claimed.secret,
                             context.options.order_lifetime_ms,
                             shopper.account,
                             shopper.contact,
                             {language_of(request).tag()}};
  const Invocation call = context.call_by(caller);
  auto ordering =
      form.counter ? sell_gift_card(call, wanted, *form.counter) : order_gift_card(call, wanted);
  const auto card = co_await std::move(ordering);
  const auto token = co_await token_for(context, shopper, card.id);
  Response response = private_json(201, json_of([&](JsonWriter& json) {
                                     json.begin_object().field("orderId", card.id.hex());
                                     if (!token.empty()) json.field("token", token);
                                     json.end_object();
                                   }));
  response.header("Location", "/api/orders/" + card.id.hex() + "/payment");
  co_return response;
}

Reply list_cards(MoneyList list, Context& context, const Request& request, const UserId& owner,
                 const Paging& paging) {
  const auto page = co_await page_from(context.market.ledger.orders_in(list, owner, paging.wanted));
  const SaleViewer viewer{list == MoneyList::bought_gift_cards, list == MoneyList::sold_gift_cards};
  co_return paging.response(request, page, [&](JsonWriter& json, const OrderRow& row) {
    write_sale(json, row.id, row.state, viewer, context.options.currency());
  });
}

// GET /api/gift-cards?limit&after  ->  200 | 400 | 401 | 410 | 503
Reply list_own_cards(Context& context, const Request& request, const Session& session,
                     const Paging& paging) {
  return list_cards(MoneyList::bought_gift_cards, context, request, session.user, paging);
}

// GET /api/orders/:id/gift-card.pdf  ->  200 | 401 | 403 | 404 | 409 | 429 | 503
Reply download_card(Context& context, const Request& request, const SaleAccess& sale) {
  const Order::State& card = *sale.order.state;
  if (!card.gift_card) co_return not_found();
  if (!sale.viewer.is_buyer)
    co_await authorise(context.call_by(sale.caller), Action::sell_at_counter,
                       card.gift_card->seller);
  if (!sale.viewer.is_buyer && !sale.viewer.has_sold_card) co_return not_authorized();
  if (!card.captured_payment())
    co_return error_response(409, code::nothing_to_print, phrase("This gift card is not paid"));
  co_await refuse_download(context, sale.caller);
  auto pages = co_await printable_gift_card(context.call_by({}), card, context.options.currency(),
                                            language_of(request), origin_of(context, request));
  const std::string title = file_title_of(pages.front().title);
  co_return co_await pdf_download(context, sale.caller, std::move(pages),
                                  "gift-card-" + sale.id.hex(), title);
}

// POST /api/gift-cards/balances {code}  ->  200 | 400 | 429 | 503
Reply post_balance(Context& context, const Request& request, const Body& body) {
  const auto code = co_await gift_card_code_form.read(body);
  const auto card = co_await typed_card(context, request, code, "code");
  const UserId& seller = card.state.gift_card.value().seller;
  const bool is_staff = co_await is_staff_of(context, request, seller);
  co_return private_json(
      200, json_of([&](JsonWriter& json) {
        write_money(json.begin_object(), "balance", free_value_of(card.state),
                    context.options.currency());
        json.field("currency", context.options.currency().code).field("sellerId", seller.text);
        if (card.state.captured_payment()->is_test()) json.field("test", true);
        if (is_staff) json.field("orderId", card.id.hex());
        json.end_object();
      }));
}

}  // namespace
}  // namespace gift_card_routes

// The limit is applied after the look-up, so that right codes use up nothing.
RouteTask<OrderRow> typed_card(Context& context, const Request& request, std::string code,
                               std::string field) {
  auto found = co_await attempt(find_gift_card(context.call_by({}), std::move(code)));
  RateLimiter& guesses = context.allowances[Allowance::gift_card_guesses];
  const auto guesser =
      co_await charge_caller(context, request, Allowance::gift_card_guesses, context.steady_now());
  if (found || !is(found.error(), Rejection::unknown_gift_card)) guesses.give_back(guesser);
  if (!found) co_return std::unexpected{problem(at_field(found.error(), field).error())};
  co_return *std::move(found);
}

void add_gift_card_routes(Routes& routes) {
  using namespace gift_card_routes;
  const auto clerk = allowed_to(Action::sell_at_counter, seller_for);
  const auto manager = allowed_to(Action::manage_invoices, seller_for);
  const Route order{post_card, can_issue_tickets, form_body, buyer_or_staff};
  routes.on("GET", "/api/seller/gift-cards", {get_offer, clerk})
      .on("PUT", "/api/seller/gift-cards", takes(on_sale_form), {put_offer, form_body, manager},
          replayed_by({get_offer, manager}))
      .on("GET", "/api/seller/gift-cards/sold",
          {std::bind_front(list_cards, MoneyList::sold_gift_cards), clerk, Paged{}})
      .on("GET", "/api/gift-cards", {list_own_cards, signed_in, Paged{}})
      .on("POST", "/api/sellers/:id/gift-cards", takes(gift_card_form, contact_form), order,
          replayed_by(order))
      .on("GET", "/api/orders/:id/gift-card.pdf", {download_card, access_sale})
      .on("POST", "/api/gift-cards/balances", takes(gift_card_code_form), {post_balance, form_body},
          harmless_repeats);
}

}  // namespace usher::http
