// Numbers one seller's invoices and credit notes. No sale waits for it.
//
//   I1  One event has the numbers and the content of a batch, and each series counts up from 1.
//   I2  A batch stays here until its orders have their copies, and no other is issued meanwhile.
//       The sender reads the orders after this state and sends its version, so no document is
//       issued twice.
//   I3  Test sales have a series of their own. A restore starts new series, because the lost
//       part of the journal may have used further numbers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/sales/document.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

using InvoicerId = Id<struct InvoicerTag>;

struct Invoicer {
  using Key = InvoicerId;

  struct Details {
    Party party;
    std::string prefix;     // of every number
    std::string note;       // such as the ground of an exemption
    std::string time_zone;  // empty: that of the seller's shows, which each draft then names
    bool operator==(const Details&) const = default;
  };
  struct Series {
    std::uint64_t history = 0;  // of the journal in which it began; 0: never restored
    std::string name = {};
    std::uint64_t count = 0;
    bool operator==(const Series&) const = default;
  };

  struct SetDetails {
    Details details;
    bool operator==(const SetDetails&) const = default;

    // An older node would date the documents of a seller without a zone in UTC.
    static constexpr std::uint16_t version_of_empty_zone = 15;
    [[nodiscard]] std::uint16_t required_version() const {
      return details.time_zone.empty() ? version_of_empty_zone : 0;
    }
  };
  struct Issue {
    std::uint64_t history = 0;
    std::vector<Document> drafts;
    bool operator==(const Issue&) const = default;
  };
  struct FinishBatch {
    bool operator==(const FinishBatch&) const = default;
  };
  struct SetBank {
    std::optional<BankAccount> bank;
    bool operator==(const SetBank&) const = default;
  };
  using Command = std::variant<SetDetails, Issue, FinishBatch, SetBank>;

  struct DetailsSet {
    Details details;
    bool operator==(const DetailsSet&) const = default;
  };
  struct Issued {
    std::vector<Document> documents;
    Series live;  // as they are afterwards
    Series test;
    bool operator==(const Issued&) const = default;
  };
  struct BatchFinished {
    bool operator==(const BatchFinished&) const = default;
  };
  struct BankSet {
    std::optional<BankAccount> bank;
    bool operator==(const BankSet&) const = default;
  };
  using Event = std::variant<DetailsSet, Issued, BatchFinished, BankSet>;

  struct State {
    Details details;
    Series live;
    Series test;
    std::vector<Document> batch;
    AddedField<BankAccount> bank = {};  // for orders that are paid later
    bool operator==(const State&) const = default;
  };

  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

}  // namespace usher
