// Converts what earlier releases stored, in a running shop. Every conversion can be interrupted and
// repeated, and writes nothing in a shop that does not need it. Upcasters are in their codecs, and
// account_rewrite.hpp is for a stopped shop.
#pragma once

#include <stop_token>

#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct Migrations {
  bool search = false;            // for edits that tickets missed, and resales without a payout
  bool opening_balances = false;  // of payments from before the ledger
  bool operator==(const Migrations&) const = default;
};

// Answers with those of `wanted` that have succeeded. A failure of one does not prevent the other,
// and none starts after a stop request.
Task<Migrations> migrate(Invocation call, Migrations wanted, std::stop_token stop);

}  // namespace usher
