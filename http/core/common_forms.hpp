// The forms that several features read.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "actors/market/domain/sales/contact.hpp"
#include "actors/market/domain/sales/payment.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"

namespace usher::http {

// In characters.
inline constexpr std::size_t party_name_length_max = 200;
inline constexpr std::size_t postal_address_length_max = 300;
inline constexpr std::size_t tax_id_length_max = 50;
// So that every text fits its place in the PDF.
inline constexpr std::size_t document_text_lines_max = 6;
inline constexpr std::size_t reason_bytes_max = 1'000;

extern const Form<std::string> token_form;  // {token}, of a link
[[nodiscard]] inline std::string token_in(const Body& body) {
  return token_form.read(body).value();
}

extern const Form<std::string> email_form;    // {email}, to which mail is sent
extern const Form<std::string> address_form;  // {email}, by which an account is found
// {reason}, which is kept permanently. It becomes one line without e-mail addresses, which must not
// outlive their accounts. The value to start with counts if the field is blank.
extern const Form<std::string> reason_form;

extern const Form<Contact> postal_form;            // {name?, address?, taxId?, country?}
extern const Form<Contact> optional_contact_form;  // with {email?}
extern const Form<Contact> contact_form;           // the same, as a body of its own
extern const Form<Contact>
    guest_form;  // likewise, but the name and the e-mail address are required

// How staff have been paid.
[[nodiscard]] as::Choice<Tender> tender_choice(as::Need need);

// nullopt if it is blank.
[[nodiscard]] std::optional<std::string> read_country(const FormField& field);

// The postal fields of a buyer or a seller.
template <class T>
[[nodiscard]] Form<T> party_form(as::Need need) {
  return {
      std::nullopt,
      {{"name", phrase("The name"), as::Line{party_name_length_max, need}, &T::name},
       {"address", phrase("The address"),
        as::Lines{postal_address_length_max, need, document_text_lines_max}, &T::address},
       {"taxId", phrase("The tax number"), as::Line{tax_id_length_max, as::optional}, &T::tax_id},
       {"country", phrase("The country"), [](const FormField& field, T& party) {
          if (field.is_given()) party.country = read_country(field);
        }}}};
}

}  // namespace usher::http
