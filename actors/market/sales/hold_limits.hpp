// The limits on what one buyer holds without paying (ShopRules). They are counted from the buyer's
// stored orders, so they hold across shows, nodes and restarts. They apply from cluster version 13.
#pragma once

#include <cstdint>

#include "actors/market/core/task.hpp"
#include "actors/market/market.hpp"

namespace usher {

class RemoteQueries;

class HoldLimits {
 public:
  // Defines the queries. The argument must outlive this object.
  explicit HoldLimits(RemoteQueries& queries);

  [[nodiscard]] static bool are_on(const ShopRules& rules);
  // Whether the caller may hold so many more places. With 0, whether those held now are within
  // the limit. Rejections: too_many_unpaid_places, and too_many_holds unless `places` is 0.
  Task<> require_room(Invocation call, std::uint64_t places, DurationMs hold_ms) const;
  // The same for all guests at one network address together.
  Task<> require_room_for_guests(Invocation call, UserId network, std::uint64_t places,
                                 DurationMs hold_ms) const;
  // Whether the caller may wait for so many places of the show. An offer is never withheld, so the
  // caller's wishes for other shows count as held.
  Task<> require_room_to_wait(Invocation call, ShowId show, std::uint64_t places) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher
