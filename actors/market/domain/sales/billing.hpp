// Which invoices and credit notes an order needs. Together they add up to what stays with the
// seller of its payment, so they agree with the ledger whatever happens to the order. An invoice
// that was issued before the payment is credited if the order ends unpaid.
#pragma once

#include <optional>

#include "actors/market/domain/sales/order.hpp"

namespace usher {

// Whether the contact has an address, and its invoice names the buyer in another way.
[[nodiscard]] bool is_misaddressed(const Document& invoice, const Contact& contact);
[[nodiscard]] const Document* latest_invoice(const Order::State& order);  // may be null
[[nodiscard]] Money invoiced_total(const Order::State& order);            // of all its documents

[[nodiscard]] bool awaits_document(const Order::State& order);
// Without the parts that the invoicer sets. The first one lacks `supply` too.
[[nodiscard]] std::optional<Document> next_document(const OrderId& id, const Order::State& order);

}  // namespace usher
