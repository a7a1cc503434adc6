// Who orders a season or a gift card: an account, a guest, or the box office for a guest.
#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/admission/guest_links.hpp"
#include "actors/market/organisations/membership.hpp"
#include "http/baskets/access.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/front/bearer.hpp"
#include "http/sales/placing.hpp"

namespace usher::http {
namespace shoppers {
namespace {

const Form<Contact> no_contact_form{
    code::invalid_contact, {[](const FormField& form, Contact&) {
      for (const char* name : {"name", "email", "address", "taxId", "country"})
        form[name].refuse_if_set(phrase("can only be given by a guest or the box office"));
    }}};

}  // namespace
}  // namespace shoppers

RouteTask<Principal> buyer_or_staff(Context& context, const Request& request) {
  if (!has_kind(bearer_token(request).value_or(""), TokenKind::visitor))
    co_return co_await user_or_key(context, request);
  const auto visitor = co_await user_or_visitor(context, request);
  co_return Principal{visitor.user};
}

RouteTask<Shopper> shopper_of(Context& context, const Body& body, Principal caller, UserId seller) {
  Shopper shopper;
  if (!body["payment"].is_blank()) {
    shopper.is_staff = true;
    co_await authorise(context.call_by(caller), Action::sell_at_counter, seller);
    shopper.contact = co_await contact_form.read(body);
    co_await refuse_address(context, seller, shopper.contact);
  } else if (!caller.user) {
    co_return std::unexpected{not_authorized()};
  } else if (is_visitor(*caller.user)) {
    shopper.contact = co_await guest_form.read(body);
  } else {
    co_await shoppers::no_contact_form.read(body);
    shopper.account = caller.user;
  }
  co_return shopper;
}

RouteTask<std::string> token_for(Context& context, const Shopper& shopper, OrderId order) {
  if (shopper.is_staff || shopper.account) co_return std::string{};
  const auto token = co_await attempt(guest_token(context.call_by({}), {order, 0}));
  if (!token) co_return std::unexpected{problem(failed_with(Failure::unknown).error())};
  co_return *token;
}

RouteTask<bool> is_staff_of(Context& context, const Request& request, UserId seller) {
  const auto caller = co_await attempt(user_or_key(context, request));
  if (!caller) co_return false;
  const auto allowed =
      co_await attempt(authorise(context.call_by(*caller), Action::sell_at_counter, seller));
  co_return allowed.has_value();
}

}  // namespace usher::http
