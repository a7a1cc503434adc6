// The shop's own part of the books: what the gateway charges it, and whether the books can be
// trusted after a restore. There is one, and no sale depends on it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/market/domain/sales/ledger.hpp"
#include "actors/runtime/model/added_field.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

using TreasuryId = Id<struct TreasuryTag>;
inline constexpr TreasuryId the_treasury{};

struct Treasury {
  using Key = TreasuryId;

  static constexpr std::size_t days_max = 400;  // the costs of earlier days can no longer change
  static constexpr std::size_t records_max = 8 * days_max;
  static constexpr DurationMs day_ms = 86'400'000;
  // The category of money that belongs to other services on the gateway's account.
  static constexpr std::string_view foreign = "foreign";
  // What an offline restore records as its time. The nodes of a cluster are restored one by one and
  // must get the same records, so Open sets the real time later.
  static constexpr TimeMs undated = 0;

  // What the gateway has taken in the part of a UTC day that lies within one day of the shop's
  // zone.
  struct DayCosts {
    PaymentMode mode = PaymentMode::live;
    // Twelve hours before booked_at(), which is noon in UTC for the part that has it, and otherwise
    // the start of the part.
    TimeMs day = 0;
    Money total;
    AddedField<Money> paid_out = {};  // to the shop's bank, less what came from it; never zero
    // If set, `total` is no fee. It is `foreign`, or the gateway's name for a kind of change.
    AddedField<std::string, 15> category = {};
    bool operator==(const DayCosts&) const = default;

    [[nodiscard]] TimeMs booked_at() const { return day + day_ms / 2; }
    [[nodiscard]] bool has_key_of(const DayCosts& other) const {
      return mode == other.mode && day == other.day && category == other.category;
    }
  };

  struct Open {             // changes nothing if it exists, unless its restore is undated
    TimeMs started_at = 0;  // of the node, which becomes the time of a restore
    std::optional<TimeMs> backup_end = {};  // set if a backup without a treasury was restored
    bool operator==(const Open&) const = default;
  };
  struct FinishRestore {  // reconciliation has caught up with the gateway
    bool operator==(const FinishRestore&) const = default;
  };
  struct RecordCosts {  // all of that day so far
    DayCosts costs;
    bool operator==(const RecordCosts&) const = default;

    // An older node would record a whole UTC day again, beside its parts.
    static constexpr std::uint16_t version_of_day_parts = 15;
    [[nodiscard]] static std::uint16_t required_version() { return version_of_day_parts; }
  };
  struct SetVenue {
    static constexpr std::uint16_t since = 15;
    bool is_venue = false;
    bool operator==(const SetVenue&) const = default;
  };
  using Command = std::variant<Open, FinishRestore, RecordCosts, SetVenue>;

  struct RestoreChanged {
    std::optional<TimeMs> restored_at;
    AddedField<TimeMs> backup_end = {};
    bool operator==(const RestoreChanged&) const = default;
  };
  struct CostsChanged {
    DayCosts costs;
    Entry entry;                     // without postings if only the payouts have changed
    AddedField<Entry> payouts = {};  // for a venue's books
    bool operator==(const CostsChanged&) const = default;
  };
  struct VenueSet {
    bool is_venue = false;
    bool operator==(const VenueSet&) const = default;
  };
  using Event = std::variant<RestoreChanged, CostsChanged, VenueSet>;

  struct State {
    std::optional<TimeMs> restored_at = {};  // until it is reconciled, nothing is paid out
    std::vector<DayCosts> costs = {};        // oldest first
    // The time of the backup's last record. Another restore before the reconciliation keeps it,
    // because what the first one lost is still to be recovered.
    AddedField<TimeMs> backup_end = {};
    // True or empty: the shop sells its own tickets. An export without a running node reads it.
    AddedField<bool, 15> is_venue = {};
    bool operator==(const State&) const = default;
  };

  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

}  // namespace usher
