// The reads behind PaymentService. They block on the disk, so they run on readers.
#pragma once

#include <string>

#include "actors/market/payment_service.hpp"
#include "persistence/journal.hpp"

namespace usher {

[[nodiscard]] Answered<PaymentLocation> locate_payment(const Journal& journal,
                                                       const std::string& reference);
[[nodiscard]] Answered<Page<OrderRow>> list_sales_of(const Journal& journal, const UserId& seller,
                                                     const PageRequest& request);
[[nodiscard]] Answered<Page<OrderRow>> list_all_orders(const Journal& journal,
                                                       const PageRequest& request);

}  // namespace usher
