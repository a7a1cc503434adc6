#include "http/identity/shop_forms.hpp"

#include "actors/market/domain/colour.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"

namespace usher::http {
namespace shop_forms {
namespace {

constexpr as::Line short_text{60, as::optional};
constexpr as::Lines legal_text{40'000, as::optional};

void set_colour(const FormField& field, ShopIdentity::Details& shop, const std::string& text) {
  if (const auto colour = Colour::parse(text))
    shop.colour = colour->text();
  else if (!text.empty())
    field.refuse(phrase("must have the form #1a2b3c"));
}

}  // namespace
}  // namespace shop_forms

const Form<ShopIdentity::Details> shop_form{
    code::invalid_identity,
    {{"name", phrase("The name"), shop_forms::short_text, &ShopIdentity::Details::name},
     {"phone", phrase("The phone number"), shop_forms::short_text, &ShopIdentity::Details::phone},
     {"colour", phrase("The colour"), shop_forms::short_text, shop_forms::set_colour},
     {"email", phrase("The e-mail address"), as::Email{as::optional},
      &ShopIdentity::Details::email}}};

const Form<std::string> legal_text_form{
    code::invalid_identity,
    {{"text", phrase("The text"), shop_forms::legal_text, itself},
     [](const FormField& form, std::string&) {
       if (!form["text"].is_given()) form["text"].refuse(phrase("is required"));
     }}};

}  // namespace usher::http
