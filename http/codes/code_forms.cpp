#include "http/codes/code_forms.hpp"

#include <utility>

#include "actors/market/domain/sales/order.hpp"
#include "base/text.hpp"
#include "http/core/common_forms.hpp"
#include "http/front/text.hpp"
#include "http/shows/imports/cells.hpp"
#include "http/shows/show_form.hpp"

namespace usher::http {
namespace code_forms {
namespace {

constexpr std::size_t length_min = 4;  // characters, without blanks and dashes
constexpr std::uint64_t uses_max = 1'000'000'000;

void check_name(const FormField& form, CodeDraft& code) {
  std::string plain = folded(code.text);
  std::erase_if(plain, [](char c) { return c == ' ' || c == '-'; });
  if (code.current && code.text != code.current->text)
    form["code"].refuse(phrase("cannot be renamed. Switch it off, and make another"));
  else if (!code.text.empty() && count_code_points(plain) < length_min)
    form["code"].refuse(phrase("must have at least {0} characters", length_min));
}

bool names_discount(const FormField& form) {
  return form["percentOff"].is_given() || form["amountOff"].is_given();
}

void set_categories(const FormField& field, CodeDraft& code, const std::vector<FormField>& items) {
  code.categories.clear();
  for (const FormField& item : items) {
    const auto name = read_label(item.text());
    if (!name || name->empty())
      field.refuse(phrase("Each category"), name ? phrase("must be a name") : name.error());
    code.categories.push_back(name.value_or(""));
  }
}

Form<CodeDraft>::Row::Read time_of(std::optional<TimeMs> Voucher::Terms::* time) {
  return [time](const FormField& field, CodeDraft& code) {
    as::read_local_time(field, code.zone.empty() ? "UTC" : code.zone, code.*time);
  };
}

// A discount that is wrong has its own error.
void check_purpose(const FormField& form, CodeDraft& code) {
  const FormField percent = form["percentOff"], amount = form["amountOff"];
  const bool has_discount =
      names_discount(form) ? !percent.is_blank() || (!amount.is_blank() && amount.text() != "0")
                           : code.discount.percent > 0 || code.discount.amount != Money{};
  if (!has_discount && code.categories.empty() && !code.opens_presale)
    percent.refuse(phrase("A code"),
                   phrase("must give a discount, or open a category or a presale"));
}

}  // namespace
}  // namespace code_forms

const Form<CodeDraft> code_form{
    code::invalid_code,
    {{"code", phrase("The code"), as::Line{code_length_max, as::optional}, &CodeDraft::text},
     code_forms::check_name,
     {"showId", phrase("The show"), as::Id<ShowId>{}, &CodeDraft::show},
     {"productionId", phrase("The production"), as::Id<ProductionId>{}, &CodeDraft::production},
     [](const FormField& form, CodeDraft& code) {
       if (code.show && code.production)
         form["productionId"].refuse(phrase("A code"),
                                     phrase("is for a show or for a production, not for both"));
       // One kind of discount replaces the other.
       if (code_forms::names_discount(form)) code.discount = {.grid = price_grid(form.limits())};
     },
     {"percentOff", phrase("The percentage"), as::Whole{1, 100},
      [](CodeDraft& code, as::Whole::Value percent) {
        code.discount.percent = percent.value_or(0);
      }},
     {"amountOff", phrase("The amount"), as::Amount{},
      [](const FormField& field, CodeDraft& code, Money amount) {
        code.discount.amount = amount;
        if (code.discount.percent > 0 && amount != Money{})
          field.refuse(phrase("A code"), phrase("takes off a percentage or an amount, not both"));
      }},
     {"categories", phrase("Categories"),
      as::List{0, Show::categories_max,
               phrase("must be a list of at most {0} names", Show::categories_max), as::optional},
      code_forms::set_categories},
     {"presale", phrase("Presale"), as::Flag{}, &CodeDraft::opens_presale},
     {"active", phrase("Active"), as::Flag{}, &CodeDraft::is_active},
     {"timeZone",
      [](const FormField& field, CodeDraft& code) {
        if (!field.plain_text().empty()) code.zone = field.text();
      }},
     {"validFrom", phrase("The start"), code_forms::time_of(&CodeDraft::valid_from)},
     {"validUntil", phrase("The end"), code_forms::time_of(&CodeDraft::valid_until)},
     [](const FormField& form, CodeDraft& code) {
       if (code.valid_until && code.valid_until <= code.valid_from)
         form["validUntil"].refuse(phrase("must be after the start"));
     },
     {"maxUses", phrase("The limit on uses"), as::Whole{1, code_forms::uses_max},
      [](const FormField& field, CodeDraft& code, as::Whole::Value uses) {
        if (code.current && uses && !code.current->terms.uses_max)
          field.refuse(phrase("cannot be added, because this code has not counted its uses"));
        code.uses_max = uses;
      }},
     {"maxTickets", phrase("The limit on tickets"), as::Whole{1, Order::tickets_max},
      &CodeDraft::tickets_max},
     code_forms::check_purpose}};

const Form<std::string> typed_code_form{
    code::invalid_code,
    {{"code", phrase("The code"), as::Line{2 * code_length_max, as::optional}, itself}}};

}  // namespace usher::http
