// The bodies that pay an order, refund it, void its tickets or put them back on sale.
#pragma once

#include <cstddef>
#include <string>

#include "actors/market/sales/payment_service.hpp"
#include "http/core/form.hpp"

namespace usher::http {

struct PaymentRequest {
  std::string token;  // or a payment method
  OrderId order;
};
extern const Form<PaymentRequest> payment_form;  // {token | paymentMethod, orderId}

inline constexpr std::size_t refund_tickets_max = 100;

// Each sets `tickets`, which are sorted and distinct.
extern const Form<RefundRequest> refund_form;  // {ticketIds?, relist?, amount?}
extern const Form<RefundRequest> void_form;    // {ticketIds?, reason}
extern const Form<RefundRequest> relist_form;  // {ticketIds?}

}  // namespace usher::http
