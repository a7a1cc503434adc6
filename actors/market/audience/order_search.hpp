// Who is coming: finding a seller's orders, and the addresses of buyers and holders. The caller has
// checked who asks.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "actors/market/audience/audience_service.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// A door reference is in no index, so one search reads at most this many tickets for it.
inline constexpr std::size_t reference_tickets_max = 250'000;

struct SearchResult {
  std::vector<OrderRow> rows;
  bool is_truncated = false;  // more orders may match
};

// Orders for the seller's shows, newest first, and at most AudienceService::found_max. The text is
// a name, an e-mail address, an order's number, the id of an order or ticket, a ticket's code or
// door reference, a document's number or a gateway's id. Without `show`, a door reference is looked
// for in the shows that are not over. With it, the text may also be a seat. The operator names no
// seller.
Task<SearchResult> search_orders(Invocation call, UserId seller, std::string text,
                                 std::optional<ShowId> show);

// The seller's guests with exactly this address.
Task<std::vector<UserId>> guests_with(Invocation call, UserId seller, std::string email,
                                      std::optional<ShowId> show);

using Addresses = std::map<UserId, std::string>;
Task<Addresses> addresses_of(Invocation call, std::set<UserId> users);

// Of the show's valid tickets.
struct HolderCounts {
  std::size_t with_address = 0;
  std::size_t without_address = 0;
};
Task<HolderCounts> count_holders(Invocation call, ShowId show);

}  // namespace usher
