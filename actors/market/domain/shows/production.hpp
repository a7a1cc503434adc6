// A production: one description, seating plan and price list for many dates. Its model is kept by
// the rules of a show. Each date is a show in a slot of its own, which follows the model (S5).
//
// A change is one commit here. The reminder `update_dates` stays until every date has followed it,
// and the ids of the dates are stored first, so a crash can neither lose nor repeat one.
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

struct Production {
  using Key = ProductionId;

  static constexpr std::size_t dates_max = 366;
  // Each date stores a copy of the plan. This bounds the pieces of all copies: 256 MiB.
  static constexpr std::size_t copied_pieces_max = 4'096;
  // The model's start, 1 January 2200. It is later than every date, so its sale never closes.
  static constexpr TimeMs model_start = 7'258'118'400'000;

  struct Date {
    ShowId show;
    TimeMs starts_at = 0;                       // at its creation
    std::uint64_t revision = 0;                 // that it is known to have followed
    std::optional<Show::CommonMove> move = {};  // the latest one since it was added
    bool operator==(const Date&) const = default;
  };

  struct Create {
    Show::Create model;
    std::vector<Date> dates;
    bool operator==(const Create&) const = default;
  };
  // Edit, StorePlanPiece, MarkSeats, SetPicture, or MoveTo, which applies to all dates even if it
  // is repeated.
  struct Change {
    Show::Command command;
    // Any other revision is rejected as stale_version. Unlike the version, it stays the same while
    // dates catch up.
    AddedField<std::uint64_t> if_revision = {};
    bool operator==(const Change&) const = default;
  };
  struct AddDates {  // those that it has already are skipped
    UserId by;
    std::vector<Date> dates;
    bool operator==(const AddDates&) const = default;
  };
  struct FinishDate {
    ShowId show;
    std::uint64_t revision = 0;
    bool operator==(const FinishDate&) const = default;
  };
  struct Remind {
    ReminderName name = ReminderName::update_dates;
    bool operator==(const Remind&) const = default;
  };
  using Command = std::variant<Create, Change, AddDates, FinishDate, Remind>;

  struct Changed {
    Show::Event change;
    TimeMs at = 0;
    bool operator==(const Changed&) const = default;
  };
  struct DatesAdded {
    std::vector<Date> dates;
    TimeMs at = 0;
    bool operator==(const DatesAdded&) const = default;
  };
  struct DateFinished {
    ShowId show;
    std::uint64_t revision = 0;
    bool operator==(const DateFinished&) const = default;
  };
  using Event = std::variant<Changed, DatesAdded, DateFinished>;

  struct State {
    Show::State show;  // its version is that of this stream, so its plan's pieces can be found
    std::vector<std::uint64_t> numbers;  // see Show::Model
    std::uint64_t next_number = 0;
    std::vector<Date> dates;
    std::uint64_t revision = 0;
    TimeMs changed_at = 0;
    bool operator==(const State&) const = default;

    [[nodiscard]] Show::Model model() const;
    [[nodiscard]] bool is_behind(const Date& date) const { return date.revision < revision; }
    // It has neither the plan nor the opening of the sale, which come when it follows.
    [[nodiscard]] Show::Create first_draft(const ProductionId& id, const Date& date) const;
  };

  // Only the reminder sets it off, because the request that makes a change does the work itself.
  struct UpdateDates {
    bool operator==(const UpdateDates&) const = default;
  };
  using Effect = UpdateDates;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State& state);
  // Why decide() has answered invalid_show, for the seller.
  static Phrase objection(const State* state, const Command& command);
};

}  // namespace usher
