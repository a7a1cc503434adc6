// The bodies that order several tickets and join a waiting list.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "actors/market/sales/checkout.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "http/front/errors.hpp"
#include "http/front/json_value.hpp"

namespace usher::http {

// {showId?, ticketIds?, items?: [{category, quantity, together?} | {ticketIds, category?}]}
[[nodiscard]] std::expected<OrderRequest, Complaint> read_order_request(
    const JsonValue& body, std::optional<ShowId> default_show = {});
// {category?, quantity?}
[[nodiscard]] std::expected<WantedItem, Complaint> read_wish(const JsonValue& body);
// What makes two requests under one idempotency key the same.
[[nodiscard]] std::vector<std::string> order_fingerprint(const OrderRequest& wanted);

}  // namespace usher::http
