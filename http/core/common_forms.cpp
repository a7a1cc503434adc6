#include "http/core/common_forms.hpp"

#include <algorithm>
#include <cctype>

#include "actors/market/language/language.hpp"
#include "actors/market/mail/mime.hpp"
#include "base/text.hpp"
#include "http/front/text.hpp"

namespace usher::http {
namespace common_forms {
namespace {

std::string without_addresses(std::string text) {
  for (auto at = text.find('@'); at != std::string::npos; at = text.find('@')) {
    const auto begin = text.rfind(' ', at) + 1;  // 0 if there is no space
    text.replace(begin, std::min(text.find(' ', at), text.size()) - begin, "[address]");
  }
  return text;
}

void read_reason(const FormField& field, std::string& reason) {
  if (auto given = field.as_text().value_or(""); !given.empty()) reason = std::move(given);
  if (reason.size() > reason_bytes_max || !is_utf8(reason) || without_blanks(reason).empty())
    return field.report(phrase("Give a reason of at most {0} bytes", reason_bytes_max));
  reason = without_addresses(single_line(without_blanks(reason), reason_bytes_max));
}

}  // namespace
}  // namespace common_forms

as::Choice<Tender> tender_choice(as::Need need) {
  return as::named({Tender::cash, Tender::terminal, Tender::transfer},
                   phrase("must be cash, terminal or transfer"), need);
}

std::optional<std::string> read_country(const FormField& field) {
  std::string country{without_blanks(field.text())};
  for (char& c : country) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  if (is_iso_country(country)) return country;
  if (!field.is_blank()) field.refuse(phrase("must be a code of two letters, such as DE"));
  return std::nullopt;
}

const Form<std::string> token_form{std::nullopt, {{"token", {}, as::Text{}, itself}}};

const Form<std::string> email_form{code::invalid_email,
                                   {{"email", phrase("The e-mail address"), as::Email{}, itself}}};

const Form<std::string> address_form{code::invalid_email,
                                     {{"email", [](const FormField& field, std::string& email) {
                                         email = without_blanks(field.plain_text());
                                         if (!is_email(email))
                                           field.report(phrase("Email must be valid"));
                                       }}}};

const Form<std::string> reason_form{code::reason_required,
                                    {{"reason",
                                      {},
                                      as::described(FieldShape::Type::text, {}, reason_bytes_max),
                                      common_forms::read_reason}}};

const Form<Contact> postal_form = party_form<Contact>(as::optional);

const Form<Contact> optional_contact_form{
    std::nullopt,
    {postal_form,
     {"email", phrase("The e-mail address"), as::Email{as::optional}, &Contact::email}}};

const Form<Contact> contact_form{code::invalid_contact, {optional_contact_form}};

const Form<Contact> guest_form{
    code::invalid_contact,
    {postal_form,
     {"email", phrase("The e-mail address"), as::Email{}, &Contact::email},
     [](const FormField& form, Contact& contact) {
       if (without_blanks(contact.name).empty())
         form["name"].refuse(phrase("The name"), phrase("is required"));
     }}};

}  // namespace usher::http
