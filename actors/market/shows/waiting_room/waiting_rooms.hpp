// The queue in front of a show's sale. A visitor's `token` is the one from the last visit, or
// empty. It restores the place if the room has lost it in a failover.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "actors/market/core/standing.hpp"
#include "actors/market/domain/shows/waiting_room.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class Door;

struct WaitingRoomOptions {
  std::string token_key;
  WaitingRoom::Rules rules;  // without those that each show sets
};

struct RoomVisit {
  std::shared_ptr<const WaitingRoom::State> room;  // null: the show has no waiting room now
  std::string token;                               // empty: the visitor has no place
};

class WaitingRooms {
 public:
  WaitingRooms(Door& door, WaitingRoomOptions options)
      : door_(door), options_(std::move(options)) {}

  Task<RoomVisit> visit(Invocation call, ShowId id, WaitingRoom::Action action, std::string token,
                        CallerStanding standing) const;
  // Rejected as waiting_room if the show has a room that has not admitted the caller. Gives whether
  // the show has a room.
  Task<bool> require_admission(Invocation call, ShowId id, std::string token) const;
  // Gives the caller's slot to the next visitor. The caller may order until the admission expires.
  void note_order_placed(const Invocation& call, ShowId id) const;

 private:
  struct Visited;
  Task<Visited> enter(Invocation call, ShowId id, WaitingRoom::Action action, std::string token,
                      CallerStanding standing) const;

  Door& door_;
  const WaitingRoomOptions options_;
};

}  // namespace usher
