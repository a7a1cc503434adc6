#include "http/identity/shop_view.hpp"

#include "actors/market/domain/colour.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

std::string shop_name(const Brand& brand) {
  return brand.identity.details.name.empty() ? "Usher" : brand.identity.details.name;
}

std::string shop_json(const Brand& brand, const RouteOptions& options, const ShopRules& rules) {
  const ShopIdentity::Details& shop = brand.identity.details;
  return json_of([&](JsonWriter& json) {
    json.begin_object()
        .field("name", shop_name(brand))
        .field("email", shop.email)
        .field("phone", shop.phone);
    if (const auto colour = Colour::parse(shop.colour)) {
      json.field("colour", shop.colour).field("colourOnLight", colour->on_light().text());
      json.field("colourOnDark", colour->on_dark().text());
    }
    json.key("versions").begin_object();
    for (const ShopIdentity::File& file : brand.identity.files)
      json.field(usher::name_of(file.part), file.id.hex());
    json.end_object().field("sendsMail", options.sends_mail());
    json.field("guestCheckout", rules.guest_places_max > 0);
    if (options.gateway == "stripe_intents")
      json.key("paymentMethods")
          .array(options.payment_methods,
                 [](JsonWriter& out, const std::string& each) { out.value(each); });
    json.end_object();
  });
}

}  // namespace usher::http
