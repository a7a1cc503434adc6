// Identities of the marketplace.
#pragma once

#include <compare>
#include <string>

#include "actors/runtime/model/added_field.hpp"  // for every struct of the domain
#include "base/ids.hpp"

namespace usher {

// An order and its payments have the slot of their ticket: they share a shard.
using TicketId = Id<struct TicketTag>;
using OrderId = Id<struct OrderTag>;
using PaymentId = Id<struct PaymentTag>;
using GiftId = Id<struct GiftTag>;
using ShopFileId = Id<struct ShopFileTag>;
using ShowId = Id<struct ShowTag>;  // its tickets have its slot
using ProductionId = Id<struct ProductionTag>;
using SeasonId = Id<struct SeasonTag>;
using VoucherId = Id<struct VoucherTag>;
using OrganisationId = Id<struct OrganisationTag>;  // in hex, it is the id of a seller

// Who signed in. Any text: existing suites forge sessions for users that never signed up.
struct UserId {
  std::string text;
  auto operator<=>(const UserId&) const = default;
};

}  // namespace usher
