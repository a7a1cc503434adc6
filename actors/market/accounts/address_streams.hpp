// The account streams that releases up to 0.3.0 named by the address. No view lists them.
#pragma once

#include <functional>

#include "actors/market/domain/accounts/account.hpp"
#include "persistence/journal.hpp"

namespace usher {

// Visits those of one shard until `visit` returns false. Returns false if they cannot be read.
[[nodiscard]] bool for_each_address_stream(const Journal& journal, ShardNumber shard,
                                           const std::function<bool(const Email&)>& visit);

}  // namespace usher
