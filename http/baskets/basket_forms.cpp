#include "http/baskets/basket_forms.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/price_text.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "base/text.hpp"
#include "http/core/common_forms.hpp"

namespace usher::http {
namespace basket_forms {
namespace {

constexpr std::size_t typed_code_length_max = 80;
constexpr std::size_t guest_token_length_max = 512;

Form<OrderWithToken> order_named_by(std::string_view id_name) {
  return {std::nullopt,
          {{id_name, phrase("The order"), as::Id<OrderId>{as::required},
            [](OrderWithToken& order, std::optional<OrderId> id) {
              order.id = id.value_or(OrderId{});
            }},
           {"token", phrase("The token"), as::Line{guest_token_length_max, as::optional},
            &OrderWithToken::token}}};
}

template <class AnId>
as::Values<AnId> different_ids(std::size_t min, std::size_t max, as::Need need = as::required) {
  return {{min, max, phrase("must be a list of {0} to {1} different ids", min, max), need},
          as::parse_id<AnId>};
}

template <class T>
FormRow<T> total_row(std::string_view name, std::optional<Money> T::* total) {
  return {name, phrase("The amount"), as::Amount{.is_total = true},
          [total](const FormField& field, T& form, Money amount) {
            if (!field.is_blank()) form.*total = amount;
          }};
}

// A payment method takes precedence over a token.
void read_card(const FormField& field, BasketForm& basket) {
  if (basket.token.empty())
    as::Line{field.limits().card_token_bytes_max, as::optional}.read(field, basket.token);
}

const Form<OrderWithToken> basket_order_form = order_named_by("id");
const Form<OrderWithToken> old_order_form = order_named_by("orderId");

const Form<BasketForm::Card> card_form{
    std::nullopt,
    {{"code", phrase("The code"), as::Line{typed_code_length_max}, &BasketForm::Card::code},
     total_row("amount", &BasketForm::Card::most)}};

const Form<SurrenderForm> exchanged_form{
    std::nullopt,
    {{old_order_form, &SurrenderForm::order},
     {"ticketIds", phrase("The field {0}", "ticketIds"),
      different_ids<TicketId>(1, Order::tickets_max), &SurrenderForm::tickets},
     {"waiveFee", phrase("Waiving the fee"), as::Flag{}, &SurrenderForm::waives_fee}}};

const Form<CategoryPrice> price_form{
    std::nullopt,
    {{"category", phrase("The category"), as::Name{}, &CategoryPrice::category},
     {"price", phrase("The price"), as::Price{}, &CategoryPrice::price}}};

void add_prices(Season& season, const std::vector<FormField>& items) {
  for (const FormField& item : items) {
    CategoryPrice price;
    price_form.read(item, price);
    const auto is_same = [name = folded(price.category)](const CategoryPrice& each) {
      return !name.empty() && folded(each.category) == name;
    };
    if (std::ranges::any_of(season.prices, is_same))
      item["category"].refuse(phrase("The category"), phrase("is listed twice"));
    season.prices.push_back(std::move(price));
  }
}

}  // namespace
}  // namespace basket_forms

const Form<BasketForm> basket_form{
    code::invalid_basket,
    {{"orders", phrase("The orders"),
      as::Records{basket_forms::basket_order_form, Basket::orders_max, as::required},
      &BasketForm::orders},
     {"giftCards", phrase("The gift cards"),
      as::Records{basket_forms::card_form, Basket::gift_cards_max}, &BasketForm::gift_cards},
     basket_forms::total_row("due", &BasketForm::due),
     {"payment", phrase("Payment"), tender_choice(as::nullable), &BasketForm::counter},
     {"paymentMethod", phrase("The token"), basket_forms::read_card},
     {"token", phrase("The token"), basket_forms::read_card}}};

const Form<std::optional<SurrenderForm>> exchange_form{
    code::invalid_order,
    {{"exchange",
      {},
      as::described(FieldShape::Type::object, {}, {}, &basket_forms::exchanged_form),
      [](const FormField& field, std::optional<SurrenderForm>& given) {
        if (field.is_given() && !field.is_null())
          basket_forms::exchanged_form.read(field, given.emplace());
      }}}};

const Form<SurrenderForm> return_form{
    code::invalid_refund,
    {{"ticketIds", phrase("The field {0}", "ticketIds"),
      basket_forms::different_ids<TicketId>(1, Order::tickets_max, as::nullable),
      &SurrenderForm::tickets},
     {"waiveFee", phrase("Waiving the fee"), as::Flag{}, &SurrenderForm::waives_fee},
     {"giftCard", phrase("Gift card"), as::Flag{}, &SurrenderForm::wants_gift_card}}};

const Form<Season> season_form{
    code::invalid_season,
    {{"name", phrase("The name"), as::Line{season_name_length_max}, &Season::name},
     {"description", phrase("Description"), as::Lines{season_description_length_max, as::optional},
      &Season::description},
     {"onSale", phrase("On sale"), as::Flag{}, &Season::is_on_sale},
     {"showIds", phrase("The dates"),
      basket_forms::different_ids<ShowId>(Season::nights_min, Season::nights_max), &Season::shows},
     {"prices", phrase("The prices"),
      as::Objects{basket_forms::price_form, Show::categories_max, as::required},
      basket_forms::add_prices}}};

const Form<GiftCardForm> gift_card_form{
    code::invalid_gift_card,
    {{"amount", phrase("The amount"), as::Price{}, &GiftCardForm::value},
     {"payment", phrase("Payment"), tender_choice(as::nullable), &GiftCardForm::counter},
     [](const FormField& form, GiftCardForm& card) {
       const Currency& currency = form.limits().currency;
       if (const Money most{gift_card_value_max * (currency.decimals == 3 ? 1'000 : 100)};
           card.value > most)
         form["amount"].refuse(phrase("must be at most {0}", price_text(most, currency)));
     }}};

const Form<std::string> gift_card_code_form{
    code::invalid_gift_card,
    {{"code", phrase("The code"), as::Line{basket_forms::typed_code_length_max}, itself}}};

}  // namespace usher::http
