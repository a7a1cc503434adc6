// How the runtime hosts queued mail.
#pragma once

#include <string>
#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

[[nodiscard]] inline std::string outbox_lane(MailLane lane) {
  return std::to_string(static_cast<int>(lane));
}

template <>
struct Hosted<Mail> : HostedPlainly<Mail> {
  static constexpr bool born_elsewhere = true;
  static std::vector<ViewRow> rows(const MailId& id, const Mail::State& mail);
  static bool is_repeatable(const Mail::Command& command) {
    return std::holds_alternative<Mail::Finish>(command);
  }
};

}  // namespace usher
