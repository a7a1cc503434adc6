// A code that a seller gives out. It grants a discount, opens hidden categories, or opens a
// presale. The source says "voucher", because a ticket's QR code is called a code too.
//
// decide() keeps these invariants for a voucher with a limit on its uses:
//   V1  No use is reserved once the paid orders and the reserved ones have reached the limit.
//   V2  A use is reserved before its order is placed. It is released only when that order has ended
//       unpaid, or can no longer be placed. The reminder `check_uses` stays until that is known.
// A voucher without a limit counts nothing, so its orders write nothing to it.
//
// Vouchers with one text and different scopes are siblings. The first lists the others' scopes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/shows/show.hpp"
#include "base/phrase.hpp"

namespace usher {

struct UsesToCheck;

struct Voucher {
  using Key = VoucherId;

  static constexpr std::size_t reserved_max = 2'000;  // because each event copies them in memory
  // A state with more reservations is stored and sent as its summary.
  static constexpr std::size_t listed_max = 8;
  // Longer than any append can stall, and than the clocks of two nodes can differ.
  static constexpr DurationMs check_margin_ms = 60'000;
  static constexpr std::size_t siblings_max = 400;

  using Scope = ShowId;  // or a production's id; all zero for all of the seller's shows

  struct Terms {
    // Without either of these two, it is for all of the seller's shows.
    std::optional<ShowId> show = {};
    std::optional<ProductionId> production = {};
    Discount discount = {};
    std::vector<std::string> categories = {};  // empty: all tickets that are not hidden
    bool opens_presale = false;
    std::optional<TimeMs> valid_from = {};
    std::optional<TimeMs> valid_until = {};
    std::optional<std::uint64_t> uses_max = {};     // orders, across all dates
    std::optional<std::uint64_t> tickets_max = {};  // that it covers in one order
    bool is_active = true;
    bool operator==(const Terms&) const = default;

    [[nodiscard]] Scope scope() const {
      return production ? Scope{production->bytes()} : show.value_or(Scope{});
    }
    [[nodiscard]] bool is_for(const ShowId& id, const Show::State& state) const;
    // For each of the show's categories, whether the voucher applies to it.
    [[nodiscard]] std::vector<bool> covered_in(const Show::State& state) const;
    // Why it cannot be used at this time, for the buyer, or empty.
    [[nodiscard]] Phrase why_not_valid(TimeMs now) const;
  };
  // Each attempt to place an order reserves for itself, so that a repeated request can release its
  // reservation without touching the first. The attempts of one order count as one use.
  struct Reservation {
    OrderId attempt;
    OrderId order;
    TimeMs check_at = 0;
    bool operator==(const Reservation&) const = default;
  };

  struct Create {
    UserId seller;
    std::string text;
    Terms terms;
    bool operator==(const Create&) const = default;
  };
  struct Edit {  // it cannot give a limit to a voucher that has none
    UserId by;
    Terms terms;
    bool operator==(const Edit&) const = default;
  };
  struct Reserve {
    OrderId attempt;
    OrderId order;
    TimeMs place_by = 0;  // the allocator refuses the attempt afterwards
    bool operator==(const Reserve&) const = default;
  };
  struct Settle {
    OrderId attempt;
    bool is_used = false;
    bool operator==(const Settle&) const = default;
  };
  struct Postpone {  // the order is still open
    OrderId attempt;
    TimeMs check_at = 0;
    bool operator==(const Postpone&) const = default;
  };
  struct Remind {
    ReminderName name = ReminderName::check_uses;
    bool operator==(const Remind&) const = default;
  };
  struct AddSibling {  // rejected as code_exists for the voucher's own scope
    Scope scope;
    bool operator==(const AddSibling&) const = default;
  };
  using Command = std::variant<Create, Edit, Reserve, Settle, Postpone, Remind, AddSibling>;

  struct Defined {
    UserId seller;
    std::string text;
    Terms terms;
    TimeMs at = 0;
    AddedField<Scope> new_sibling = {};
    bool operator==(const Defined&) const = default;
  };
  struct Reserved {  // or postponed
    Reservation reservation;
    bool operator==(const Reserved&) const = default;
  };
  struct Settled {
    OrderId attempt;
    bool is_used = false;
    bool operator==(const Settled&) const = default;
  };
  using Event = std::variant<Defined, Reserved, Settled>;

  struct State {
    UserId seller;
    std::string text;
    Terms terms;
    TimeMs created_at = 0;
    std::uint64_t used = 0;                 // by paid orders, even if they were refunded later
    std::vector<Reservation> reservations;  // in the order of their last events
    std::uint64_t repeats = 0;              // the reservations beyond the first of each order
    std::uint64_t omitted = 0;              // the reservations that a summary leaves out
    AddedField<std::vector<Scope>> siblings = {};
    bool operator==(const State&) const = default;

    [[nodiscard]] bool has_sibling(const Scope& scope) const;
    [[nodiscard]] std::size_t reserved() const;  // orders
    // The state with only the number of its reservations. The rules below do not accept it.
    [[nodiscard]] State summary() const;
  };

  using Effect = UsesToCheck;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State& state);
};

struct UsesToCheck {
  std::vector<Voucher::Reservation> reservations;
  bool operator==(const UsesToCheck&) const = default;
};

}  // namespace usher
