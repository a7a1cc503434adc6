#include "http/invoices/invoice_forms.hpp"

#include "actors/market/shows/local_time.hpp"
#include "http/core/common_forms.hpp"

namespace usher::http {
namespace invoice_forms {
namespace {

constexpr std::size_t account_holder_length_max = 70;  // as in an EPC QR code

const Form<Party> seller_form = party_form<Party>(as::required);

}  // namespace
}  // namespace invoice_forms

const Form<Invoicer::Details> invoice_details_form{
    code::invalid_invoice_details,
    {{invoice_forms::seller_form, &Invoicer::Details::party},
     {"prefix", phrase("The prefix"), as::Line{invoice_prefix_length_max, as::optional},
      &Invoicer::Details::prefix},
     {"note", phrase("The note"),
      as::Lines{invoice_note_length_max, as::optional, document_text_lines_max},
      &Invoicer::Details::note},
     {"timeZone", phrase("Time zone"), [](const FormField& field, Invoicer::Details& details) {
        if (field.is_given()) details.time_zone = field.plain_text();
        if (!details.time_zone.empty() && !is_time_zone(details.time_zone))
          field.refuse(phrase("must be an IANA name such as Europe/Berlin"));
      }}}};

const Form<BankAccount> bank_account_form{
    code::invalid_bank_account,
    {{"holder", phrase("The account holder"), as::Line{invoice_forms::account_holder_length_max},
      &BankAccount::holder},
     {"iban", phrase("The IBAN"),
      [](const FormField& field, BankAccount& bank) {
        bank.iban = parse_iban(field.plain_text()).value_or("");
        if (bank.iban.empty()) field.refuse(phrase("is not valid. Check it for a typing error"));
      }},
     {"bic", phrase("The BIC"), [](const FormField& field, BankAccount& bank) {
        if (field.plain_text().empty()) return;
        bank.bic = parse_bic(field.text()).value_or("");
        if (bank.bic.empty()) field.refuse(phrase("must have 8 or 11 letters and digits"));
      }}}};

}  // namespace usher::http
