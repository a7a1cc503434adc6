// The code of a gift card. The ID of its order is a hash of it, so that it needs no index.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "actors/market/domain/ids.hpp"

namespace usher {

// 80 bits of `secret`, as "ABCD-EFGH-JKMN-PQRS".
[[nodiscard]] std::string gift_card_code(std::string_view secret);
// The order of the card with this code, as people type it. nullopt if it cannot be a code.
[[nodiscard]] std::optional<OrderId> gift_card_id(std::string_view typed);

}  // namespace usher
