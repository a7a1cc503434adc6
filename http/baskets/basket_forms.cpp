#include "http/baskets/basket_forms.hpp"

#include <algorithm>
#include <format>
#include <utility>

#include "actors/market/domain/price_text.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/shows/form_reader.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http {
namespace basket_forms {
namespace {

using Field = FormReader::Field;

constexpr std::size_t typed_code_length_max = 80;
constexpr std::size_t guest_token_length_max = 512;

std::string item_name(const char* list, std::size_t index) {
  return std::format("{}[{}]", list, index);
}

bool has_value(const JsonValue& object, const char* name) {
  const auto node = object.find(name);
  return node && !FormReader::is_blank(*node);
}

OrderWithToken order_in(FormReader& form, const char* id_name) {
  const Field field{id_name, phrase("The order")};
  std::optional<OrderId> id;
  form.read_id(field, id);
  if (!has_value(form.body(), id_name)) form.complain(field, phrase("is required"));
  OrderWithToken order{id.value_or(OrderId{})};
  form.read_line({"token", phrase("The token")}, guest_token_length_max, order.token,
                 /*is_required=*/false);
  return order;
}

template <class AnId>
std::vector<AnId> ids_in(FormReader& form, const Field& field, std::size_t least,
                         std::size_t most) {
  const auto list = form.body().list_of(field.name);
  std::vector<AnId> ids;
  if (list.size() <= most)
    for (const JsonValue& each : list)
      if (const auto id = AnId::parse(each.text); id && !std::ranges::contains(ids, *id))
        ids.push_back(*id);
  if (ids.size() < least || ids.size() != list.size())
    form.complain(field, phrase("must be a list of {0} to {1} different ids", least, most));
  return ids;
}

// A total may be more than one price.
std::optional<Money> amount_in(FormReader& form, const Field& field, ValidationLimits limits) {
  if (!has_value(form.body(), field.name.c_str())) return std::nullopt;
  limits.price_minor_max = std::int64_t{1} << 53;
  Money amount;
  form.read_amount(field, limits, amount);
  return amount;
}

std::optional<Tender> tender_in(FormReader& form) {
  for (const Tender each : {Tender::cash, Tender::terminal, Tender::transfer})
    if (form.body().text_of("payment") == name_of(each)) return each;
  if (has_value(form.body(), "payment"))
    form.complain({"payment", phrase("Payment")}, phrase("must be cash, terminal or transfer"));
  return std::nullopt;
}

Money price_in(FormReader& form, const Field& field, const ValidationLimits& limits) {
  const auto node = form.body().find(field.name);
  if (!node || FormReader::is_blank(*node)) {
    form.complain(field, phrase("is required"));
    return {};
  }
  const auto price = read_show_price(node->text, limits);
  if (price.value_or(Money{}) == Money{})
    form.complain(field, price ? phrase("must be more than 0") : price.error());
  return price.value_or(Money{});
}

const Field ticket_ids{"ticketIds", phrase("TicketIds")};
const Field waive_fee{"waiveFee", phrase("Waiving the fee")};

}  // namespace
}  // namespace basket_forms

Validated<BasketForm> read_basket(const JsonValue& body, const ValidationLimits& limits) {
  using namespace basket_forms;
  FormReader form{body, code::invalid_basket};
  BasketForm basket;
  const FormReader::Field orders{"orders", phrase("The orders")};
  for (const JsonValue& node : form.objects(orders, Basket::orders_max)) {
    FormReader part = form.part(node, item_name("orders", basket.orders.size()));
    basket.orders.push_back(order_in(part, "id"));
  }
  if (body.list_of("orders").empty()) form.complain(orders, phrase("must not be empty"));
  for (const JsonValue& node :
       form.objects({"giftCards", phrase("The gift cards")}, Basket::gift_cards_max)) {
    FormReader part = form.part(node, item_name("giftCards", basket.gift_cards.size()));
    BasketForm::Card& card = basket.gift_cards.emplace_back();
    part.read_line({"code", phrase("The code")}, typed_code_length_max, card.code);
    card.most = amount_in(part, {"amount", phrase("The amount")}, limits);
  }
  basket.due = amount_in(form, {"due", phrase("The amount")}, limits);
  basket.counter = tender_in(form);
  form.read_line(
      {has_value(body, "paymentMethod") ? "paymentMethod" : "token", phrase("The token")},
      limits.card_token_bytes_max, basket.token, /*is_required=*/false);
  return form.finish(std::move(basket));
}

Validated<std::optional<SurrenderForm>> read_exchange(const JsonValue& body) {
  const auto node = body.find("exchange");
  if (!node || node->is_null()) return std::nullopt;
  FormReader form{body, code::invalid_order};
  FormReader part = form.part(*node, "exchange");
  SurrenderForm given{
      basket_forms::order_in(part, "orderId"),
      basket_forms::ids_in<TicketId>(part, basket_forms::ticket_ids, 1, Order::tickets_max)};
  part.read_flag(basket_forms::waive_fee, node->find("waiveFee"), given.waives_fee);
  return form.finish(std::optional{std::move(given)});
}

Validated<SurrenderForm> read_return(const JsonValue& body) {
  FormReader form{body, code::invalid_refund};
  SurrenderForm given;
  if (const auto named = body.find("ticketIds"); named && !named->is_null())
    given.tickets =
        basket_forms::ids_in<TicketId>(form, basket_forms::ticket_ids, 1, Order::tickets_max);
  form.read_flag(basket_forms::waive_fee, body.find("waiveFee"), given.waives_fee);
  form.read_flag({"giftCard", phrase("Gift card")}, body.find("giftCard"), given.wants_gift_card);
  return form.finish(std::move(given));
}

Validated<Season> read_season_form(const JsonValue& body, const SeasonId& id,
                                   const ValidationLimits& limits) {
  FormReader form{body, code::invalid_season};
  Season season{id, {}};
  form.read_line({"name", phrase("The name")}, season_name_length_max, season.name);
  form.read_lines({"description", phrase("Description")}, season_description_length_max,
                  season.description);
  form.read_flag({"onSale", phrase("On sale")}, body.find("onSale"), season.is_on_sale);
  season.shows = basket_forms::ids_in<ShowId>(form, {"showIds", phrase("The dates")},
                                              Season::nights_min, Season::nights_max);
  const FormReader::Field prices{"prices", phrase("The prices")},
      category{"category", phrase("The category")};
  for (const JsonValue& node : form.objects(prices, Show::categories_max)) {
    FormReader part = form.part(node, basket_forms::item_name("prices", season.prices.size()));
    const std::string name = read_label(node.text_of("category")).value_or("");
    const auto is_same = [&name](const CategoryPrice& each) {
      return folded(each.category) == folded(name);
    };
    if (name.empty())
      part.complain(category, phrase("is required"));
    else if (std::ranges::any_of(season.prices, is_same))
      part.complain(category, phrase("is listed twice"));
    season.prices.push_back(
        {name, basket_forms::price_in(part, {"price", phrase("The price")}, limits)});
  }
  if (body.list_of("prices").empty()) form.complain(prices, phrase("must not be empty"));
  return form.finish(std::move(season));
}

Validated<GiftCardForm> read_gift_card(const JsonValue& body, const ValidationLimits& limits) {
  FormReader form{body, code::invalid_gift_card};
  const FormReader::Field amount{"amount", phrase("The amount")};
  const GiftCardForm card{basket_forms::price_in(form, amount, limits),
                          basket_forms::tender_in(form)};
  if (const Money most{gift_card_value_max * (limits.currency.decimals == 3 ? 1'000 : 100)};
      card.value > most)
    form.complain(amount, phrase("must be at most {0}", price_text(most, limits.currency)));
  return form.finish(card);
}

Validated<std::string> read_gift_card_code(const JsonValue& body) {
  FormReader form{body, code::invalid_gift_card};
  std::string code;
  form.read_line({"code", phrase("The code")}, basket_forms::typed_code_length_max, code);
  return form.finish(std::move(code));
}

}  // namespace usher::http
