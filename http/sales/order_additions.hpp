// The parts of an order's body besides its tickets.
#pragma once

#include <string>
#include <vector>

#include "actors/market/sales/checkout.hpp"
#include "http/core/form.hpp"

namespace usher::http {

extern const Form<std::vector<GivenAnswer>> answers_form;  // {answers?, ticketAnswers?}
extern const Form<std::vector<WantedExtra>> extras_form;   // {extras?}
extern const Form<bool> pay_later_form;                    // {payLater?}
extern const Form<bool> invoice_form;                      // {invoice?}

// Adds those of these that the route takes. At the counter, `payment` says whether the order is
// paid later.
[[nodiscard]] Validated<OrderRequest> with_additions(OrderRequest order, const Body& body,
                                                     bool is_at_counter = false);

}  // namespace usher::http
