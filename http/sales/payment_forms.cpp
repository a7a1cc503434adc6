#include "http/sales/payment_forms.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/price_text.hpp"
#include "http/core/common_forms.hpp"
#include "http/front/ascii.hpp"

namespace usher::http {
namespace payment_forms {
namespace {

// As people write it, with a last digit that follows from the others (Luhn).
bool is_card_number(std::string_view text) {
  constexpr int digits_min = 12, digits_max = 19;
  int digits = 0, sum = 0;
  for (auto c = text.rbegin(); c != text.rend(); ++c) {
    if (*c == ' ' || *c == '-') continue;
    if (!is_digit(*c)) return false;
    const int value = (*c - '0') * (digits++ % 2 == 0 ? 1 : 2);
    sum += value / 10 + value % 10;
  }
  return digits >= digits_min && digits <= digits_max && sum % 10 == 0;
}

// A token takes precedence, whatever else the course's clients send with it.
void read_method(const FormField& field, PaymentRequest& payment) {
  if (!payment.token.empty()) return;
  if (!field.is_given()) return field.sibling("token").report(phrase("Token must be provided"));
  payment.token = field.text_or_number();
  if (!payment.token.starts_with("pm_"))
    field.report(phrase("paymentMethod must be an id that starts with pm_"));
}

// What an order is told of its payment is kept for ever.
void check_token(const FormField& form, PaymentRequest& payment) {
  if (is_card_number(payment.token))
    form["token"].report(phrase("Token must be the payment service's, not a card number"));
  if (payment.token.size() > form.limits().card_token_bytes_max)
    form["token"].report(code::token_too_long, phrase("Token is too long"));
}

// The default is the whole order, so another body must not count as {}.
void require_object(const FormField& form, RefundRequest&) {
  if (!form.is_object()) form.report(phrase("The body must be an object"));
}

Form<RefundRequest>::Row ticket_ids() {
  const Phrase cause =
      phrase("ticketIds must be a list of 1 to {0} ticket ids", refund_tickets_max);
  return {"ticketIds",
          {},
          as::Values<TicketId>{{1, refund_tickets_max, cause, as::optional},
                               as::parse_id<TicketId>,
                               as::Duplicates::allowed},
          [](RefundRequest& refund, std::vector<TicketId> ids) {
            std::ranges::sort(ids);
            ids.erase(std::ranges::unique(ids).begin(), ids.end());
            refund.tickets = std::move(ids);
          }};
}

void read_amount(const FormField& field, RefundRequest& refund) {
  if (!field.is_given()) return;
  const ValidationLimits& limits = field.limits();
  const Money amount = parse_money(field.text(), limits.currency).value_or(Money{});
  if (amount.minor <= 0 || amount.minor % limits.price_minor_step != 0)
    field.report(phrase("Amount must be a positive multiple of {0}",
                        price_phrase({limits.price_minor_step}, limits.currency)));
  refund.amount = amount;
  if (!field.sibling("relist").is_given() && refund.tickets.empty()) refund.relist = false;
}

// The buyer reads it, so a number or a flag is no reason.
void read_void_reason(const FormField& form, RefundRequest& refund) {
  if (form["reason"].is_string()) return reason_form.read(form, refund.void_reason.emplace());
  form["reason"].report(code::reason_required,
                        phrase("Give a reason of at most {0} bytes", reason_bytes_max));
}

}  // namespace
}  // namespace payment_forms

const Form<PaymentRequest> payment_form{
    code::token_required,
    {{"token",
      {},
      as::described(FieldShape::Type::text, 1),
      [](const FormField& field, PaymentRequest& payment) {
        payment.token = field.text_or_number();
      }},
     {"paymentMethod", payment_forms::read_method},
     payment_forms::check_token,
     {"orderId",
      {},
      as::CourseId<OrderId>{phrase("OrderId must be provided"), code::order_id_required},
      &PaymentRequest::order}}};

const Form<RefundRequest> refund_form{
    code::invalid_refund,
    {payment_forms::require_object,
     {"relist", phrase("Relist"), as::Flag{}, &RefundRequest::relist},
     payment_forms::ticket_ids(),
     {"amount", payment_forms::read_amount}},
    Reports::first};

const Form<RefundRequest> void_form{code::invalid_refund,
                                    {payment_forms::require_object,
                                     payment_forms::ticket_ids(),
                                     {reason_form, payment_forms::read_void_reason}},
                                    Reports::first};

const Form<RefundRequest> relist_form{
    code::invalid_refund,
    {payment_forms::require_object, payment_forms::ticket_ids(),
     [](const FormField&, RefundRequest& refund) { refund.only_relists = true; }},
    Reports::first};

}  // namespace usher::http
