// A seller's payout accounts at the gateway: at most one for each payment mode, so that an account
// made with test keys never receives a live payment. It also decides what happens to the seller's
// payable balance, one step at a time: debts are paid from it, and the rest is transferred.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/rejection.hpp"
#include "actors/market/domain/sales/ledger.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

struct SellerId {
  std::string text;  // the user's id
  auto operator<=>(const SellerId&) const = default;
};

struct PayoutAccount {
  PaymentMode mode = PaymentMode::unrecorded;
  std::string id;
  bool ready = false;  // it can receive transfers
  bool operator==(const PayoutAccount&) const = default;
};

using PayoutId = Id<struct PayoutTag>;

// A transfer that Usher made to a payee, as the gateway reports it.
struct Transfer {
  std::string reference;
  PayoutId step;  // that made it
  PaymentMode mode = PaymentMode::live;
  Money amount;
  Money reversed = {};
  TimeMs at = 0;  // by the gateway's clock
  bool operator==(const Transfer&) const = default;
};

// What a payee has to give back for one payment.
struct PayeeDebt {
  OrderId order;
  PaymentId payment;
  Money credited;  // Order::Offset::credited
  Money amount;
  bool is_direct = false;  // the order itself reverses the gateway's transfer
  bool operator==(const PayeeDebt&) const = default;
};

// A payee's money in all shards, read after the payee's state.
struct PayeeStanding {
  PaymentMode mode = PaymentMode::live;
  Money payable = {};
  Money at_risk = {};                 // released, and then disputed
  std::vector<PayeeDebt> debts = {};  // the oldest
  bool is_blocked = false;
  std::int64_t unit = 1;  // every transfer is a multiple of it
  bool is_asked = false;  // somebody waits, so an earlier refusal is no reason to pause
  bool operator==(const PayeeStanding&) const = default;
};

// Each step can be repeated until it is finished.
struct PayoutStep {
  enum class Kind : std::uint8_t { offset = 1, reversal = 2, transfer = 3 };
  PayoutId id = {};
  Kind kind = Kind::transfer;
  PaymentMode mode = PaymentMode::live;
  Money amount = {};
  std::vector<PayeeDebt> offsets = {};
  std::optional<Transfer> reverses = {};  // as it was before
  Money least = {};                       // of a reversal: less would pay no debt
  bool operator==(const PayoutStep&) const = default;
};
constexpr PayoutStep::Kind last_of(PayoutStep::Kind) { return PayoutStep::Kind::transfer; }

struct Payouts {
  std::optional<PayoutStep> step = {};
  std::vector<Transfer> transfers = {};  // the newest, which can still be reversed
  TimeMs forgotten_until = 0;            // transfers up to this time are posted and no longer kept
  std::uint64_t refusals = 0;            // in a row
  TimeMs refused_at = 0;
  std::string refusal = {};
  std::optional<Money> reversal_max = {};  // the payee did not have twice as much
  bool operator==(const Payouts&) const = default;
};

struct Seller {
  using Key = SellerId;

  static constexpr std::size_t transfers_max = 200;

  // The first account of a mode stays: a command that names another changes nothing.
  struct RecordAccount {
    PayoutAccount account;
    bool operator==(const RecordAccount&) const = default;
  };
  // Starts next_step(), if there is one. Ask it with the version that was read before the standing.
  struct StartStep {
    PayoutId id;
    PayeeStanding standing;
    bool operator==(const StartStep&) const = default;
  };
  // Posts what is new in them, and finishes the step if they show it done.
  struct RecordTransfers {
    UserId payee;
    std::vector<Transfer> transfers;
    bool operator==(const RecordTransfers&) const = default;
  };
  struct FinishStep {
    PayoutId id;
    std::string refusal = {};  // empty: it is done
    bool operator==(const FinishStep&) const = default;
  };
  using Command = std::variant<RecordAccount, StartStep, RecordTransfers, FinishStep>;

  struct AccountRecorded {
    PayoutAccount account;
    bool operator==(const AccountRecorded&) const = default;
  };
  struct StepStarted {
    PayoutStep step;
    bool operator==(const StepStarted&) const = default;
  };
  struct TransferChanged {
    Transfer transfer;
    Entry entry;
    bool operator==(const TransferChanged&) const = default;
  };
  struct StepFinished {
    std::string refusal;
    TimeMs at = 0;
    bool operator==(const StepFinished&) const = default;
  };
  using Event = std::variant<AccountRecorded, StepStarted, TransferChanged, StepFinished>;

  struct State {
    std::vector<PayoutAccount> accounts;
    AddedField<Payouts> payouts = {};
    bool operator==(const State&) const = default;
    [[nodiscard]] const PayoutAccount* account_in(PaymentMode mode) const;
    [[nodiscard]] std::optional<PayoutStep> next_step(const PayeeStanding& standing,
                                                      TimeMs now) const;
  };

  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

}  // namespace usher

template <>
struct std::hash<usher::SellerId> {
  std::size_t operator()(const usher::SellerId& id) const noexcept {
    return std::hash<std::string>{}(id.text);
  }
};
