#include "http/tickets/ticket_forms.hpp"

#include <algorithm>

#include "actors/market/domain/price_text.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"
#include "http/front/ascii.hpp"
#include "http/front/text.hpp"

namespace usher::http {
namespace ticket_forms {
namespace {

Phrase what_is_wrong(const FoundFault& found) {
  switch (found.fault) {
    case TextFault::control:
      return phrase("Title must not contain control characters ({0})",
                    code_point_name(found.character));
    case TextFault::direction_change:
      return phrase("Title must not contain characters that reorder text ({0})",
                    code_point_name(found.character));
    default:
      return phrase("Title must have something visible");
  }
}

void read_title(const FormField& field, Offer& offer) {
  const ValidationLimits& limits = field.limits();
  std::string& title = offer.title;
  title = field.as_text().value_or("");
  if (title.empty()) return field.report(code::title_required, phrase("Title is required"));
  if (!limits.any_title && !cannot_fit(title, limits.title_length_max)) {
    title = normal_form(title);
    if (const auto found = fault_of_line(title))
      field.report(code::invalid_title, what_is_wrong(*found));
  }
  if (count_code_points(title) > limits.title_length_max)
    field.report(code::title_too_long,
                 phrase("Title must be at most {0} characters", limits.title_length_max));
}

// Explains an amount in a local notation, such as "19,99", "1 000" or "$5". Returns nullopt for
// the inputs whose message the contract fixes: words, hexadecimal and surrounding blanks.
std::optional<Phrase> price_notation_error(std::string_view text, const Currency& currency) {
  const auto price = parse_money(trimmed(text), currency);
  if (price || price.error() != MoneyError::not_a_number || text.starts_with("0x") ||
      (is_ascii(text) && std::none_of(text.begin(), text.end(), is_digit)))
    return std::nullopt;
  const std::string example = currency.decimals == 0 ? "1234" : "1234.50";
  if (text.find(',') == std::string_view::npos)
    return phrase(
        "Price must be a plain number such as {0}: digits 0-9 without a currency sign, spaces or "
        "thousands separators",
        example);
  if (currency.decimals == 0)
    return phrase("Price must not contain a comma: use no thousands separators, as in {0}",
                  example);
  return phrase(
      "Price must not contain a comma: use a decimal point and no thousands separators, as in {0}",
      example);
}

// Numbers are read from the text that they were sent as.
struct TicketPrice {
  using Value = Money;
  bool is_edit = false;

  void read(const FormField& field, Money& value) const {
    const ValidationLimits& limits = field.limits();
    const std::string_view text = field.plain_text();
    const auto price = parse_money(text, limits.currency);
    const auto fails_as = [&](MoneyError error) {
      return !price && price.error() == error && !text.starts_with('-');
    };
    const auto in_words = [&](std::int64_t minor) {
      return price_phrase(Money{minor}, limits.currency);
    };
    if (fails_as(MoneyError::out_of_range) || (price && price->minor > limits.price_minor_max))
      return field.report(code::price_too_high,
                          phrase("Price must be at most {0}", in_words(limits.price_minor_max)));
    if (fails_as(MoneyError::too_many_decimals))
      return field.report(limits.currency.decimals == 0 ? phrase("Price must be a whole number")
                          : limits.currency.decimals == 2
                              ? phrase("Price must have at most two decimals")
                              : phrase("Price must have at most three decimals"));
    if (!price && limits.explains_price_notation)
      if (auto error = price_notation_error(text, limits.currency))
        return field.report(*std::move(error));
    if (!price || price->minor <= 0)
      return field.report(is_edit ? phrase("Price must be provided and must be greater than 0")
                                  : phrase("Price must be greater than 0"));
    if (price->minor < limits.price_minor_min)
      return field.report(code::price_too_low,
                          phrase("Price must be at least {0}", in_words(limits.price_minor_min)));
    if (price->minor % limits.price_minor_step != 0)
      return field.report(
          phrase("Price must be a multiple of {0}", in_words(limits.price_minor_step)));
    value = *price;
  }

  [[nodiscard]] FieldShape shape() const { return {.type = FieldShape::Type::number}; }
};

Form<Offer> offer_form(bool is_edit) {
  return {code::invalid_price,
          {{"title", {}, as::described(FieldShape::Type::text, 1), read_title},
           {"price", {}, TicketPrice{is_edit}, &Offer::price}}};
}

void read_cap(const FormField& field, std::optional<Money>& cap) {
  if (field.is_null()) return;
  cap = Money{};
  if (parse_money(field.text(), field.limits().currency) != Money{})
    TicketPrice{}.read(field, *cap);
}

}  // namespace
}  // namespace ticket_forms

const Form<Offer> new_ticket_form = ticket_forms::offer_form(/*is_edit=*/false);
const Form<Offer> edited_ticket_form = ticket_forms::offer_form(/*is_edit=*/true);

const Form<Money> resale_form{code::invalid_price,
                              {{"price", {}, ticket_forms::TicketPrice{}, itself}}};
const Form<std::optional<Money>> resale_cap_form{code::invalid_price,
                                                 {{"price", ticket_forms::read_cap}}};

}  // namespace usher::http
