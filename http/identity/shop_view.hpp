// What every page needs to know about the shop.
#pragma once

#include <string>

#include "actors/market/core/shop_rules.hpp"
#include "actors/market/domain/identity/identity.hpp"
#include "http/core/options.hpp"

namespace usher::http {

[[nodiscard]] std::string shop_name(const Brand& brand);
[[nodiscard]] std::string shop_json(const Brand& brand, const RouteOptions& options,
                                    const ShopRules& rules);

}  // namespace usher::http
