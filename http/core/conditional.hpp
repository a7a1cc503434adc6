// Conditional requests: the ETags of what is shown, and what a write depends on.
#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/market.hpp"
#include "http/front/errors.hpp"
#include "http/front/etag.hpp"
#include "http/front/message.hpp"

namespace usher::http {

// Tells the past of a shop from another one that it had before a backup was restored: versions and
// ids of that one are given again. 0: no backup ever was.
using History = std::uint32_t;
// As tags and the cursors of lists carry it: "-5f2c81aa"; nothing for 0.
[[nodiscard]] std::string history_mark(History history);

inline constexpr Version never = 0;  // no aggregate that exists has this version

// "3" for an aggregate's fourth event. Its JSON is a function of id and version.
[[nodiscard]] std::string version_etag(Version version);
// The same for an order; weak while `expiresInMs` runs, because the version stays meanwhile.
[[nodiscard]] std::string order_etag(Version version, const Order::State& order);
// Of a list: which rows in which version. Order rows have a running clock: weak.
[[nodiscard]] std::string list_etag(const Page<TicketRow>& page);
[[nodiscard]] std::string list_etag(const Page<OrderRow>& page);

// The tag as clients see it: "3-5f2c81aa" where a backup was restored. A copy that a browser has
// from before would pass for what is there now.
[[nodiscard]] std::string etag_in(History history, std::string_view etag);

// What a write depends on. A tag that is no version of ours names none; a weak one counts as its
// version.
struct WriteConditions {
  std::optional<std::vector<Version>> if_match;  // one of them must stand; nullopt: any
  bool if_absent = false;                        // If-None-Match: *
  std::vector<Version> if_none_match;            // none of these may stand
  // Versions of if_match that are named only without the history mark, in a restored shop.
  std::vector<Version> unmarked = {};
};
// A complaint about a header that is there but names nothing, and about dates: nothing here has
// one, and a condition that is not looked at would be a write that nobody wanted.
[[nodiscard]] std::expected<WriteConditions, Complaint> conditions_of(const Request& request,
                                                                      History history = 0);

}  // namespace usher::http
