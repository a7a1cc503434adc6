// A subscription: which events a service wants, from where on, and how they are handed out; and
// those that nobody could deal with, its dead letters. Who has which event, and how far all got, is
// no history: actors/market/subscriptions keeps that.
//
//   S1  A name belongs to its service: another's is another subscription.
//   S2  Each beginning (made, made again, replayed) is a new generation; what an older one handed
//       out means nothing any more.
//   S3  New subjects hold from the end of the log on; before it, those of then.
//   S4  An event becomes a dead letter once.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/rejection.hpp"
#include "actors/runtime/model/added_field.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

struct SubscriptionId {
  std::string service;  // empty: the operator's own
  std::string name;
  auto operator<=>(const SubscriptionId&) const = default;
};

// An event's place in its shard: twice the offset of its record, and one more for the second event
// that a record may show.
using Place = std::uint64_t;
// One for each shard; of those that are missing: the beginning.
using Places = std::vector<Place>;

struct Subscription {
  using Key = SubscriptionId;

  static constexpr std::size_t letters_max = 1'000;
  static constexpr std::size_t changes_max = 16;  // of subjects, in one generation
  static constexpr std::size_t secrets_max = 10;  // of a webhook, that hold at a time

  // What may be changed while it lives.
  struct Definition {
    std::vector<std::string> subjects;    // patterns
    DurationMs ack_wait_ms = 5'000;       // without a word an event is handed out again
    std::uint64_t in_flight_max = 1'000;  // events that its members have at a time
    std::uint64_t deliveries_max = 10;    // then it is a dead letter
    bool waits_behind_letters = false;  // the later events of its aggregate do, until it is settled
    std::string url;                    // a webhook: Usher sends them there. Empty: members ask
    // Of a webhook: the ID of the service token that put it last, or "operator".
    AddedField<std::string, 15, UntilUpgrade::omitted> put_by = {};
    bool operator==(const Definition&) const = default;
  };
  struct Start {
    std::string from;  // as it was asked for: two that say the same are the same
    Places places;
    bool operator==(const Start&) const = default;
  };
  struct Letter {
    std::uint64_t shard = 0;
    Place place = 0;
    std::uint64_t deliveries = 0;
    TimeMs at = 0;
    bool operator==(const Letter&) const = default;
  };

  struct Put {
    Definition definition;
    Start start;
    Places end;  // of the log, now
    bool operator==(const Put&) const = default;
  };
  struct Delete {
    bool operator==(const Delete&) const = default;
  };
  struct Replay {
    Start start;
    bool operator==(const Replay&) const = default;
  };
  struct Bury {  // by whoever hands its events out
    std::uint64_t generation = 0;
    Letter letter;
    bool operator==(const Bury&) const = default;
  };
  struct Settle {  // somebody has dealt with the letter, or given it up
    std::uint64_t shard = 0;
    Place place = 0;
    bool operator==(const Settle&) const = default;
  };
  struct Rotate {  // a webhook signs with this from now on, and with the former ones for a while
    std::string secret;  // sealed
    DurationMs overlap_ms = 0;
    bool operator==(const Rotate&) const = default;
  };
  struct Stop {  // its webhook wants no more; until it is put again
    std::uint64_t generation = 0;
    std::string why;
    bool operator==(const Stop&) const = default;
  };
  using Command = std::variant<Put, Delete, Replay, Bury, Settle, Rotate, Stop>;

  struct Made {
    Definition definition;
    Start start;
    TimeMs at = 0;
    bool operator==(const Made&) const = default;
  };
  struct Changed {
    Definition definition;
    Places end;  // new subjects hold from here on
    bool operator==(const Changed&) const = default;
  };
  struct Deleted {
    TimeMs at = 0;
    bool operator==(const Deleted&) const = default;
  };
  struct Replayed {
    Start start;
    TimeMs at = 0;
    bool operator==(const Replayed&) const = default;
  };
  struct Buried {
    Letter letter;
    bool operator==(const Buried&) const = default;
  };
  struct Settled {
    std::uint64_t shard = 0;
    Place place = 0;
    bool operator==(const Settled&) const = default;
  };
  struct Rotated {
    std::string secret;
    TimeMs former_until = 0;
    bool operator==(const Rotated&) const = default;
  };
  struct Stopped {
    std::string why;
    TimeMs at = 0;
    bool operator==(const Stopped&) const = default;
  };
  using Event = std::variant<Made, Changed, Deleted, Replayed, Buried, Settled, Rotated, Stopped>;

  struct Former {
    std::vector<std::string> subjects;
    Places until;
    bool operator==(const Former&) const = default;
  };
  struct State {
    Definition definition;
    Start start;
    std::uint64_t generation = 0;
    bool is_deleted = false;
    bool is_replay = false;
    std::vector<Former> former;   // the oldest first
    std::vector<Letter> letters;  // the oldest first
    TimeMs made_at = 0;
    std::string secret, former_secret;  // of its webhook, sealed: secrets_at() reads them
    TimeMs former_until = 0;
    std::string stopped;  // why its webhook is sent nothing; empty: it is
    bool operator==(const State&) const = default;

    [[nodiscard]] bool may_begin(const std::string& from) const {  // says who puts it again
      return is_replay || from == start.from;
    }
    [[nodiscard]] bool wants(std::string_view subject, std::uint64_t shard, Place place) const;
    [[nodiscard]] const Letter* find_letter(std::uint64_t shard, Place place) const;
    // By which the webhook signs then, the newest first.
    [[nodiscard]] std::vector<std::string> secrets_at(TimeMs now) const;
  };

  // Whoever hands its events out has to look at it again.
  struct TellDelivery {
    bool operator==(const TellDelivery&) const = default;
  };
  using Effect = std::variant<TellDelivery>;
  using Decision = Decided<Event, Effect>;

  // Put again it goes on where it is. Once it was replayed, where it began is no longer what
  // whoever made it had asked for, and who puts it as ever means the same one. already_exists: it
  // is there and began elsewhere, or its subjects were changed too often (Put); there are as many
  // letters, or secrets, as there may be (Bury, Rotate). not_found also of a generation that is
  // gone.
  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

}  // namespace usher

template <>
struct std::hash<usher::SubscriptionId> {
  std::size_t operator()(const usher::SubscriptionId& id) const noexcept {
    return std::hash<std::string>{}(id.service + '/' + id.name);
  }
};
