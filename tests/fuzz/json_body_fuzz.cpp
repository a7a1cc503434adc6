// Any body: it is refused, or every rule answers, and what a rule lets through keeps its promise.
#include <cstdint>
#include <cstdlib>

#include "http/accounts/account_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/validation.hpp"
#include "http/front/text.hpp"
#include "http/sales/order_request.hpp"
#include "http/sales/payment_forms.hpp"
#include "http/tickets/ticket_forms.hpp"
#include "tests/fuzz/target.hpp"
#include "tests/support/forms.hpp"

namespace json_body_fuzz {

namespace {

using namespace usher;
using namespace usher::http;

void demand(bool promise) {
  if (!promise) std::abort();
}

template <class T>
void demand_complaints(const Validated<T>& result) {
  if (result) return;
  demand(!result.error().empty());
  for (const auto& complaint : result.error())
    demand(!complaint.message.empty() &&
           (!complaint.field.empty() || complaint.code == code::invalid_credentials));
}

void check_credentials(const Body& body, const ValidationLimits& limits) {
  const auto credentials = sign_up_form.read(body);
  demand_complaints(credentials);
  demand_complaints(sign_in_form.read(body));
  if (!credentials) return;
  const auto length = count_code_points(credentials->password);
  demand(length >= limits.password_length_min && length <= limits.password_length_max);
  demand(without_blanks(credentials->password) == credentials->password);
  demand(is_email(credentials->account.text));
  demand(account_name(credentials->account.text) == credentials->account);
}

void check_offer(const Body& body, const ValidationLimits& limits) {
  const auto offer = new_ticket_form.read(body);
  demand_complaints(offer);
  if (!offer) return;
  demand(!offer->title.empty() && is_utf8(offer->title));
  demand(count_code_points(offer->title) <= limits.title_length_max);
  demand(offer->price.minor > 0 && offer->price.minor <= limits.price_minor_max);
  demand(parse_money(to_decimal(offer->price, usd), usd) == offer->price);
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string_view text{reinterpret_cast<const char*>(data), size};
  const ValidationLimits limits{
      .title_length_max = 10, .price_minor_max = 1'000'000, .explains_price_notation = true};
  static const FieldShape shape =
      takes(sign_up_form, new_ticket_form, single_ticket_form, payment_form, order_form, wish_form);
  const test::SentBody sent{text, shape, limits, {.depth_max = 8}};
  if (const auto& parsed = sent.document(); !parsed) {
    demand(parsed.error().status == 400 && !parsed.error().complaint.message.empty());
    return 0;
  }
  demand(is_utf8(text));
  const Body body = sent.body();
  for (const std::string_view name : body.names())
    demand(shape.find(name) && is_utf8(body[name].as_text().value_or("")));
  check_credentials(body, limits);
  check_offer(body, limits);
  demand_complaints(single_ticket_form.read(body));
  demand_complaints(payment_form.read(body));
  const auto order = order_form.read(body);
  demand(!order || (!order->items.empty() && order->items.size() <= Order::tickets_max));
  const auto wish = wish_form.read(body);
  demand(!wish || wish->quantity <= Order::tickets_max);
  const auto refund = test::read_form(refund_form, text);
  demand(refund ? refund->tickets.size() <= refund_tickets_max
                : refund.error().front().code == code::invalid_refund);
  return 0;
}

const usher::fuzz::Target registration{"json_body", test_one_input};

}  // namespace json_body_fuzz
