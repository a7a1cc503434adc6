// The time zone of a seller's days and months, and of every time that is entered without a zone.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>

#include "actors/market/domain/invoices/invoicer.hpp"
#include "actors/market/domain/organisations/organisation.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// So many shows or organisations are read to find a zone.
inline constexpr std::size_t zone_rows_max = 50;

// The zone of the invoice details. Without one, it is that of the seller's oldest published show,
// so later shows move no month. Drafts count only until a show is published. `invoicer` may be
// null. nullopt if the seller has neither a zone nor a show.
[[nodiscard]] std::optional<std::string> seller_zone_from(
    const Invoicer::State* invoicer, std::span<const AggregateRow<Show>> oldest_first);

// The seller whose zone is the shop's: the one with its earliest listed show, or else the
// newest approved organisation.
[[nodiscard]] std::optional<UserId> main_seller_from(
    std::span<const AggregateRow<Show>> earliest_first,
    std::span<const AggregateRow<Organisation>> newest_first);

// These read the facts for the two rules above. An empty `seller` means the shop.
Task<std::optional<std::string>> find_seller_zone(Invocation call, UserId seller);
// The same, with UTC for a seller who has no zone.
Task<std::string> seller_zone(Invocation call, UserId seller);

}  // namespace usher
