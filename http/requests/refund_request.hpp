// The body of POST /api/orders/:id/refunds.
#pragma once

#include "actors/market/sales/payment_service.hpp"
#include "http/front/json_body.hpp"

namespace usher::http {

inline constexpr std::size_t refund_tickets_max = 100;

// Sets `tickets` (sorted, each once) and `relist`. The default refunds the whole order, so anything
// that is not understood is an error, in every profile.
[[nodiscard]] tl::expected<RefundRequest, BodyError> read_refund_request(
    const Request& request, bool relists_by_default = false);

}  // namespace usher::http
