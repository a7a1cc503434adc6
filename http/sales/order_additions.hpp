// The parts of an order's body besides its tickets, and what staff record for a reservation.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/audience/reservations.hpp"
#include "actors/market/sales/checkout.hpp"
#include "http/core/validation.hpp"

namespace usher::http {

// Adds {extras?, answers?, ticketAnswers?, payLater?, invoice?}. At the counter, `payment` says
// whether the order is paid later.
[[nodiscard]] Validated<OrderRequest> with_additions(OrderRequest order, const JsonValue& body,
                                                     const ValidationLimits& limits,
                                                     bool is_at_counter = false);
// {answers?, ticketAnswers?}
[[nodiscard]] Validated<std::vector<GivenAnswer>> read_answers(const JsonValue& body);

// The field `payBy`: a local time, or a date, which lasts until its end. It is at most the end of
// the show. If it is absent, the default is two weeks, or the start of the show if that is sooner.
[[nodiscard]] Validated<TimeMs> read_pay_by(const JsonValue& body, const Occasion& show,
                                            TimeMs now);
// {payment, amount?}. The amount is zero if it is absent.
[[nodiscard]] Validated<Receipt> read_receipt(const JsonValue& body,
                                              const ValidationLimits& limits);
// {holder, iban, bic?}
[[nodiscard]] Validated<BankAccount> read_bank_account(const JsonValue& body);

}  // namespace usher::http
