#include "http/sales/placing.hpp"

#include <utility>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/sales/checkout.hpp"
#include "base/byte_order_mark.hpp"
#include "base/bytes.hpp"
#include "base/hex.hpp"
#include "http/accounts/access.hpp"
#include "http/codes/typed_code.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/problem.hpp"
#include "http/core/reader.hpp"
#include "http/core/sessions.hpp"
#include "http/core/standing.hpp"
#include "http/front/bearer.hpp"
#include "http/sales/order_request.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {

const Form<std::optional<ShopFileId>> terms_form{
    std::nullopt, {{"termsVersion", [](const FormField& field, std::optional<ShopFileId>& terms) {
                      if (const auto text = field.as_text(); !text || !text->empty())
                        terms = ShopFileId::parse(text.value_or("")).value_or(ShopFileId{});
                    }}}};

static RouteTask<std::optional<ShopFileId>> known_terms(Context& context, const Body& body) {
  const auto terms = co_await terms_form.read(body);
  if (!terms) co_return std::nullopt;
  const auto known = co_await attempt(require_terms(context.call_by({}), *terms));
  if (known) co_return terms;
  if (!is(known.error(), Rejection::not_found)) co_return std::unexpected{problem(known.error())};
  co_return std::unexpected{field_error(
      code::invalid_order, phrase("The shop has no such terms. Reload the page"), "termsVersion")};
}

RouteTask<std::optional<ShopFileId>> terms_in(Context& context, const Body& body) {
  if (body["termsVersion"].is_given()) return known_terms(context, body);
  return known_now<std::optional<ShopFileId>>(std::nullopt);
}

GuestDetails guest_details(const Context& context, const Request& request, const ShowId& show,
                           const Contact& contact) {
  constexpr std::size_t visitor_hash_bytes = 6;  // it is stored for good
  const std::string& key = context.options.auth.key;
  const auto visitor = read_signed_id(key, TokenKind::visitor, bearer_token(request).value_or(""));
  const std::string hash = hmac_of(without_bom(key), show.hex() + visitor.value().id.hex());
  return {contact,
          {language_of(request).tag(), {}},
          {"guest-" + to_hex(hash.substr(0, visitor_hash_bytes))}};
}

RouteTask<> refuse_address(Context& context, const UserId& seller, const Contact& contact) {
  if (contact.email.empty()) co_return {};
  if (const auto wait_s =
          context.allowances[Allowance::guest_addresses].refuse(seller.text, context.steady_now()))
    co_return std::unexpected{too_many_requests(*wait_s)};
  co_return {};
}

RouteTask<> complete_checkout(Context& context, const Request& request, const Body& body,
                              const UserId& caller, Checkout& checkout) {
  const ShowId show = checkout.wanted.show_id();
  checkout.queue_token = queue_token(request, show);
  checkout.terms = co_await terms_in(context, body);
  if (!checkout.wanted.code.empty())
    checkout.code = co_await typed_code(context, request, caller, show, checkout.wanted.code);
  checkout.standing = co_await standing_of(context, request, caller);
  const auto& guest = checkout.guest;
  if (guest) {
    const UserId& pool = checkout.standing.pool;
    checkout.guest->guest.network = pool.text.empty() ? network_pool(context, request) : pool;
  } else {
    checkout.queued_as = queued_visitor(context, request);
  }
  checkout.ties = ties_of(context, request, checkout.standing, guest ? caller : checkout.queued_as);
  co_return {};
}

RouteTask<PlacedOrder> place_as(Context& context, const Request& request, const Body& body,
                                UserId caller, Checkout checkout) {
  co_await complete_checkout(context, request, body, caller, checkout);
  const auto guest = checkout.guest ? std::optional{checkout.guest->contact} : std::nullopt;
  auto placed = co_await place_order(context.call_by(std::move(caller)), std::move(checkout));
  const auto* order = std::get_if<Seen<Order>>(&placed.order);
  if (order && order->state->awaits_proof()) {
    const std::string email =
        guest ? guest->email
              : context.claimed_session(request).value_or(Session{}).email.value_or("");
    // If this fails, the order's page offers to send the link again.
    co_await attempt(mail_link_for(context, request, email, placed.id, *order->state));
  }
  co_return placed;
}

std::vector<std::string> order_fingerprint(const Context& context, const OrderRequest& wanted) {
  auto parts = order_fingerprint(wanted);
  if (wanted.additions.empty()) return parts;
  const Contact& contact = wanted.additions.contact;
  ByteWriter personal;
  personal.text(contact.name)
      .text(contact.address)
      .text(contact.tax_id)
      .text(contact.country.value_or(""));
  for (const GivenAnswer& answer : wanted.additions.answers.given)
    personal.text(answer.question).u64(answer.ticket.value_or(0)).text(answer.value);
  parts.push_back(hmac_of(context.options.auth.key, personal.take()));
  return parts;
}

std::vector<std::string> order_fingerprint(const Context& context, const OrderRequest& wanted,
                                           const Contact& contact) {
  auto parts = order_fingerprint(context, wanted);
  if (contact.country) parts.push_back(*contact.country);
  for (const std::string* text : {&contact.name, &contact.email, &contact.address, &contact.tax_id})
    parts.push_back(hmac_of(context.options.auth.key, *text));
  return parts;
}

}  // namespace usher::http
