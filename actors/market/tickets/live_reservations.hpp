// How many live orders each buyer has, for the limit that one buyer may have at once. Derived,
// never stored: a buyer's orders are read from the view of them when he first asks, and followed
// from then on; a restart reads them again. Among several nodes the one that leads the buyer's slot
// counts, and the next one reads. The claim is made before the ticket is asked, so two
// reservations that are decided on two shards at the same time can't both take the last place. Not
// thread-safe: it is the state of one actor (buyer_limit.hpp).
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "actors/market/domain/ids.hpp"

namespace usher {

class LiveReservations {
 public:
  // The live orders that are durable now; nullopt: they can't be read. Calls back once.
  using Loaded = std::function<void(std::optional<std::vector<OrderId>>)>;
  // `quiet_ms`: for so long no claim of his has been concluded here; 0 if that is not known.
  using Load = std::function<void(const UserId& buyer, DurationMs quiet_ms, Loaded done)>;

  enum class Claim {
    granted,      // also to a repeat of the request for an order that counts already
    too_many,     // the buyer has as many as he may
    unavailable,  // nobody can tell
  };
  // What became of a granted claim.
  enum class Outcome {
    reserved,  // it is in the view from now on, and counts until the order has ended
    not_done,  // certainly not
    unknown,   // it may be in the view one day: it counts, and the buyer is not read again
  };

  // Longer than any ask waits: what is in no view by then was not done.
  static constexpr DurationMs in_doubt_ms = 600'000;

  // `buyers_max`: so many are remembered; those that have been away longest are read again.
  // `steady_ms`: if it is there, whoever is refused for what has been unknown for too long is read
  // again. (A node that is alone starts again when it does not know.)
  LiveReservations(std::size_t live_max, std::size_t buyers_max, Load load,
                   std::function<DurationMs()> steady_ms = {})
      : live_max_(live_max),
        buyers_max_(buyers_max),
        load_(std::move(load)),
        steady_ms_(std::move(steady_ms)) {}

  // Calls `then` once: at once, or when the buyer's orders were read.
  // `epoch`: of the shard by which it is here that he is counted. Under another one he is read
  // again, as others may have counted in between.
  void claim(const UserId& buyer, const OrderId& order, std::function<void(Claim)> then,
             std::uint64_t epoch = 0);
  // To each claim that was granted, once.
  void conclude(const UserId& buyer, const OrderId& order, Outcome outcome);
  // Whoever is answered that an order has ended is behind this call. Again, or unknown: nothing.
  void ended(const OrderId& order);
  // By which he is refused. Who has read that one of them has ended may be ahead of what was heard
  // here: of an order that ran out nobody is answered.
  [[nodiscard]] std::vector<OrderId> taken_by(const UserId& buyer) const;

  [[nodiscard]] std::size_t buyers() const;

 private:
  struct Waiting {
    OrderId order;
    std::function<void(Claim)> then;
  };
  struct Place {
    std::size_t open_claims = 0;
    std::size_t unknown = 0;  // claims of an outcome that nobody knows
    bool is_taken = false;    // by an order that is, or may be, durable
    DurationMs since_ms = 0;  // steady time of the last claim of unknown outcome
  };
  struct Buyer {
    UserId user;
    bool is_known = false;  // false: being read
    std::uint64_t epoch = 0;
    std::size_t open_claims = 0;  // of all his orders, those that have ended too
    DurationMs concluded_ms = 0;  // steady time of the last of them
    std::unordered_map<OrderId, Place> live;
    std::vector<Waiting> waiting;  // for the reading
  };
  using Buyers = std::list<Buyer>;  // the one that asked last is the first
  using Told = std::vector<std::pair<std::function<void(Claim)>, Claim>>;

  void load(const UserId& user, std::uint64_t epoch, DurationMs quiet_ms);
  [[nodiscard]] bool is_to_be_read_again(const Buyer& buyer, const OrderId& order,
                                         std::uint64_t epoch) const;
  [[nodiscard]] bool is_old_doubt(const Place& place) const;
  [[nodiscard]] bool is_all_in_view(const Buyer& buyer) const;
  void forget_what_is_read(Buyers::iterator buyer);
  Claim decide(Buyer& buyer, const OrderId& order);
  void on_loaded(const UserId& user, std::uint64_t epoch,
                 std::optional<std::vector<OrderId>> orders);
  void forget(Buyers::iterator buyer);
  void note_end(const OrderId& order);
  void forget_order(const OrderId& order, Buyers::iterator of);
  void make_room();

  const std::size_t live_max_;
  const std::size_t buyers_max_;
  const Load load_;
  const std::function<DurationMs()> steady_ms_;
  Buyers buyers_;
  std::unordered_map<std::string, Buyers::iterator> by_name_;
  // Of those that count. An order is one buyer's, but another may name it.
  std::unordered_multimap<OrderId, Buyers::iterator> by_order_;
  // The last of those that have ended: the repeat of a request may be answered by a ticket that has
  // not heard of it yet, and a reading may be older than the end. (One that is older than all these
  // counts too much, which taken_by() is there to find out.)
  std::unordered_set<OrderId> ended_lately_;
  std::deque<OrderId> ended_in_turn_;
  DurationMs forgotten_ms_ = 0;  // the latest concluded_ms of those that were forgotten
};

}  // namespace usher
