// How the runtime hosts mail, audit entries and waiting rooms.
#pragma once

#include <string>
#include <vector>

#include "actors/market/accounts/customer_codec.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

// Persisted: never renumber.
namespace views {
inline constexpr View outbox{40};     // lane, due time, mail id; only mail without an outcome
inline constexpr View audit_log{41};  // entry id by time
}  // namespace views

[[nodiscard]] inline std::string outbox_lane(bool urgent) { return urgent ? "0" : "1"; }

template <>
struct Hosted<Mail> : HostedPlainly<Mail> {
  static constexpr bool born_elsewhere = true;
  static std::vector<ViewRow> rows(const MailId& id, const Mail::State& mail);
  static bool is_repeatable(const Mail::Command& command) {
    return std::holds_alternative<Mail::Finish>(command);
  }
};

template <>
struct Hosted<AuditEntry> : HostedPlainly<AuditEntry> {
  static std::vector<ViewRow> rows(const AuditId& id, const AuditEntry::State& entry);
};

template <>
struct Hosted<WaitingRoom> {
  using Wait = NothingMore;
  static bool is_repeatable(const WaitingRoom::Command&) { return true; }
  static std::optional<WaitingRoom::Command> taking_back(const WaitingRoom::State&) { return {}; }
};

}  // namespace usher
