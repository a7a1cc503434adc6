// The bodies that set a seller's invoice details and bank account.
#pragma once

#include <cstddef>

#include "actors/market/domain/invoices/invoicer.hpp"
#include "http/core/form.hpp"

namespace usher::http {

// In characters.
inline constexpr std::size_t invoice_prefix_length_max = 16;
inline constexpr std::size_t invoice_note_length_max = 500;

extern const Form<Invoicer::Details> invoice_details_form;
extern const Form<BankAccount> bank_account_form;

}  // namespace usher::http
