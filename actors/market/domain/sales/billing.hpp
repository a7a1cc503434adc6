// Which invoices and credit notes an order needs. Together they add up to what stays with the
// seller of its payment, so they agree with the ledger whatever happens to the order.
#pragma once

#include <optional>

#include "actors/market/domain/sales/order.hpp"

namespace usher {

[[nodiscard]] bool awaits_document(const Order::State& order);
// Without the parts that the invoicer sets. The first one lacks `supply` too.
[[nodiscard]] std::optional<Document> next_document(const OrderId& id, const Order::State& order);

}  // namespace usher
