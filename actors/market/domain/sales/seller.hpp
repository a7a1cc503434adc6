// A seller's payout accounts at the gateway: at most one for each payment mode, so that an account
// made with test keys never receives a live payment.
#pragma once

#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/rejection.hpp"
#include "actors/market/domain/sales/payment.hpp"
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

struct Seller {
  using Key = SellerId;

  // The first account of a mode stays: a command that names another changes nothing.
  struct RecordAccount {
    PayoutAccount account;
    bool operator==(const RecordAccount&) const = default;
  };
  using Command = std::variant<RecordAccount>;

  struct AccountRecorded {
    PayoutAccount account;
    bool operator==(const AccountRecorded&) const = default;
  };
  using Event = std::variant<AccountRecorded>;

  struct State {
    std::vector<PayoutAccount> accounts;
    bool operator==(const State&) const = default;
    [[nodiscard]] const PayoutAccount* account_in(PaymentMode mode) const;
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
