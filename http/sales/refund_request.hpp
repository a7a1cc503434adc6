// The bodies of POST /api/orders/:id/refunds, .../void and .../relist.
#pragma once

#include "actors/market/sales/payment_service.hpp"
#include "http/core/validation.hpp"
#include "http/front/json_body.hpp"

namespace usher::http {

inline constexpr std::size_t refund_tickets_max = 100;

// Sets `tickets` (sorted, each once), `relist` and `amount`. The default refunds the whole order,
// so anything that is not understood is an error, in every profile.
[[nodiscard]] std::expected<RefundRequest, Complaint> read_refund_request(
    const JsonValue& body, bool relists_by_default = false, const ValidationLimits& limits = {});
// Sets `tickets` and `void_reason`, just as strictly.
[[nodiscard]] std::expected<RefundRequest, Complaint> read_void_request(const JsonValue& body);
[[nodiscard]] std::expected<RefundRequest, Complaint> read_relist_request(const JsonValue& body);

}  // namespace usher::http
