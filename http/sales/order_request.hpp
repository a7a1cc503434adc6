// The bodies that order tickets and join a waiting list.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "actors/market/sales/checkout.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "http/core/form.hpp"

namespace usher::http {

// {ticketIds?, items?: [{category, quantity, together?} | {ticketIds, category?}], code?}, of the
// show that the value to start with has.
extern const Form<OrderRequest> items_form;
extern const Form<OrderRequest> order_form;      // with {showId?}
extern const Form<TicketId> single_ticket_form;  // {ticketId}, as in the course
extern const Form<WantedItem> wish_form;         // {category?, quantity?}

// What makes two requests under one idempotency key the same.
[[nodiscard]] std::vector<std::string> order_fingerprint(const OrderRequest& wanted);

}  // namespace usher::http
