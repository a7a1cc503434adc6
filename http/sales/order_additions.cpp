#include "http/sales/order_additions.hpp"

#include <algorithm>
#include <format>
#include <set>
#include <utility>

#include "actors/market/shows/local_time.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/office_forms.hpp"
#include "http/shows/imports/cells.hpp"
#include "http/shows/offer_form.hpp"

namespace usher::http {
namespace order_additions {
namespace {

using Field = FormReader::Field;

constexpr std::size_t account_holder_length_max = 70;  // as in an EPC QR code
constexpr DurationMs usual_time_to_pay_ms = DurationMs{14} * 86'400'000;

void add_answers(FormReader& form, const JsonValue& object, const std::string& name,
                 std::optional<std::uint64_t> ticket, std::vector<GivenAnswer>& answers) {
  const auto members = object.children();
  const auto is_too_long = [](const JsonValue& each) {
    return each.key.size() > question_id_bytes_max;
  };
  if (!object.is_object() || members.size() > Question::per_show_max ||
      std::ranges::any_of(members, is_too_long))
    return form.complain(
        {name, phrase("The answers")},
        phrase("must be an object with the IDs of at most {0} questions", Question::per_show_max));
  FormReader part = form.part(object, name);
  std::set<std::string_view> read;
  for (const JsonValue& member : members) {
    if (!read.insert(member.key).second) continue;
    GivenAnswer answer{std::string{member.key}, ticket, {}};
    if (const JsonValue last = object.find(member.key).value(); last.is_boolean())
      answer.value = last.text == "true" ? "yes" : "no";
    else
      part.read_line({answer.question, phrase("The answer")}, Question::text_length_max,
                     answer.value,
                     /*is_required=*/false);
    if (!answer.value.empty()) answers.push_back(std::move(answer));
  }
}

std::vector<GivenAnswer> answers_in(FormReader& form) {
  std::vector<GivenAnswer> answers;
  if (const auto own = form.body().find("answers"); own && !own->is_null())
    add_answers(form, *own, "answers", std::nullopt, answers);
  const auto tickets = form.objects({"ticketAnswers", phrase("The answers")}, Order::tickets_max);
  for (std::size_t i = 0; i < tickets.size(); ++i)
    add_answers(form, tickets[i], std::format("ticketAnswers[{}]", i), i, answers);
  return answers;
}

// A quantity or an amount of zero orders nothing.
std::vector<WantedExtra> extras_in(FormReader& form, const ValidationLimits& limits) {
  std::vector<WantedExtra> extras;
  const auto nodes = form.objects({"extras", phrase("Extras")}, Show::extras_max);
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    FormReader part = form.part(nodes[i], std::format("extras[{}]", i));
    WantedExtra extra{read_label(nodes[i].text_of("name")).value_or("")};
    if (extra.name.empty()) part.complain({"name", phrase("The name")}, phrase("is required"));
    if (const auto node = nodes[i].find("quantity"))
      extra.quantity =
          part.whole(*node, {"quantity", phrase("The quantity")}, 0, Order::lines_max - 1)
              .value_or(0);
    if (const auto node = nodes[i].find("amount")) {
      const auto amount = read_show_price(FormReader::is_blank(*node) ? "0" : node->text, limits);
      if (!amount) part.complain({"amount", phrase("The amount")}, amount.error());
      extra.amount = amount.value_or(Money{});
    }
    if (extra.quantity > 0 && extra.amount != Money{}) extras.push_back(std::move(extra));
  }
  return extras;
}

}  // namespace
}  // namespace order_additions

Validated<OrderRequest> with_additions(OrderRequest order, const JsonValue& body,
                                       const ValidationLimits& limits, bool is_at_counter) {
  OrderAdditions& additions = order.additions;
  auto answers = read_answers(body);
  if (!answers) return std::unexpected{std::move(answers.error())};
  additions.answers.given = *std::move(answers);
  FormReader form{body, code::invalid_order};
  additions.extras = order_additions::extras_in(form, limits);
  const FormReader::Field later{"payLater", phrase("Paying later")};
  bool pays_later = is_at_counter && body.text_of("payment") == "later";
  if (!is_at_counter) form.read_flag(later, body.find(later.name), pays_later);
  if (pays_later && !is_at_counter && limits.makes_payouts)
    form.complain(later, phrase("needs a shop without payouts"));
  if (pays_later) {
    additions.pay_later = PayLater{is_at_counter};
    form.read_flag({"invoice", phrase("Invoice")}, body.find("invoice"),
                   additions.pay_later->wants_invoice);
    for (const auto& field : {FormReader::Field{"name", phrase("The name")},
                              FormReader::Field{"address", phrase("The address")}})
      if (additions.pay_later->wants_invoice &&
          trimmed(body.text_of(field.name), " \t\r\n").empty())
        form.complain(field, phrase("is required for an invoice"));
  }
  if (!pays_later)
    form.refuse_given({"invoice", "payBy"},
                      phrase("can only be given for an order that is paid later"));
  if (pays_later && !is_at_counter) {
    auto contact = read_contact(body);
    if (!contact) return std::unexpected{std::move(contact.error())};
    additions.contact = *std::move(contact);
    additions.contact.email.clear();
  }
  if (is_at_counter && body.text_of("payment") == "basket")
    additions.basket_terms = BasketTerms{/*by_staff=*/true};
  if (!additions.empty()) order.show = order.show_id();
  return form.finish(std::move(order));
}

Validated<std::vector<GivenAnswer>> read_answers(const JsonValue& body) {
  FormReader form{body, code::invalid_answer};
  return form.finish(order_additions::answers_in(form));
}

Validated<TimeMs> read_pay_by(const JsonValue& body, const Occasion& show, TimeMs now) {
  FormReader form{body, code::invalid_order};
  const FormReader::Field field{"payBy", phrase("The deadline")};
  const auto node = body.find(field.name);
  if (!node || FormReader::is_blank(*node))
    return std::min(now + order_additions::usual_time_to_pay_ms,
                    now < show.starts_at ? show.starts_at : show.end());
  const auto next_day = start_of_day(node->text, show.time_zone, 1);
  const auto time = next_day ? *next_day - 60'000 : parse_local_time(node->text, show.time_zone);
  const TimeMs earliest = start_of_day(node->text, show.time_zone).value_or(time.value_or(0));
  if (!time)
    form.complain(field, time.error());
  else if (*time <= now || earliest > show.end())
    form.complain(field, phrase("must be in the future, and not after the show"));
  return form.finish(std::min(time.value_or(0), show.end()));
}

Validated<Receipt> read_receipt(const JsonValue& body, const ValidationLimits& limits) {
  FormReader form{body, code::invalid_receipt};
  Receipt receipt{{}, Tender::complimentary, {}};
  for (const Tender each : {Tender::cash, Tender::terminal, Tender::transfer})
    if (body.text_of("payment") == name_of(each)) receipt.tender = each;
  if (receipt.tender == Tender::complimentary)
    form.complain({"payment", phrase("Payment")}, phrase("must be cash, terminal or transfer"));
  const FormReader::Field amount{"amount", phrase("The amount")};
  if (const auto node = body.find(amount.name); node && !FormReader::is_blank(*node)) {
    ValidationLimits any = limits;
    any.price_minor_min = any.price_minor_step = 1;
    const auto read = read_show_price(node->text, any);
    if (read.value_or(Money{}) == Money{})
      form.complain(amount, read ? phrase("must be more than 0") : read.error());
    receipt.amount = read.value_or(Money{});
  }
  return form.finish(receipt);
}

Validated<BankAccount> read_bank_account(const JsonValue& body) {
  FormReader form{body, code::invalid_bank_account};
  BankAccount bank;
  form.read_line({"holder", phrase("The account holder")},
                 order_additions::account_holder_length_max, bank.holder);
  bank.iban = parse_iban(body.text_of("iban")).value_or("");
  if (bank.iban.empty())
    form.complain({"iban", phrase("The IBAN")},
                  phrase("is not valid. Check it for a typing error"));
  if (const auto bic = body.text_of("bic"); !bic.empty()) {
    bank.bic = parse_bic(bic).value_or("");
    if (bank.bic.empty())
      form.complain({"bic", phrase("The BIC")}, phrase("must have 8 or 11 letters and digits"));
  }
  return form.finish(std::move(bank));
}

}  // namespace usher::http
