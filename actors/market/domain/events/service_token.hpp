// What a service shows to say who it is: a secret of 256 random bits, told once. Here it stands by
// its hash, so whoever reads the journal can't use it.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "actors/market/domain/rejection.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

// SHA-256 of the secret: says nothing about it.
struct TokenId {
  std::array<std::uint8_t, 32> bytes{};
  auto operator<=>(const TokenId&) const = default;
};

// All that a token can be for. Persisted: never renumber.
enum class Scope : std::uint8_t {
  subscriptions = 1,  // to make and use them
  events = 2,         // to read the feed, of all users
  cluster = 3,        // to look at the nodes, and to change them
};
constexpr Scope last_of(Scope) { return Scope::cluster; }
inline constexpr std::array<std::pair<Scope, std::string_view>, 3> scope_names = {
    {{Scope::subscriptions, "subscriptions"},
     {Scope::events, "events"},
     {Scope::cluster, "cluster"}}};

struct ServiceToken {
  using Key = TokenId;

  struct Grant {
    std::string service;  // whose subscriptions it reaches; several tokens may have the same
    std::vector<Scope> scopes;
    std::vector<std::string> subjects;  // patterns: it sees no others
    TimeMs expires_at = 0;
    bool operator==(const Grant&) const = default;
  };

  struct Issue {
    Grant grant;
    bool operator==(const Issue&) const = default;
  };
  struct Revoke {
    bool operator==(const Revoke&) const = default;
  };
  using Command = std::variant<Issue, Revoke>;

  struct Issued {
    Grant grant;
    TimeMs at = 0;
    bool operator==(const Issued&) const = default;
  };
  struct Revoked {
    TimeMs at = 0;
    bool operator==(const Revoked&) const = default;
  };
  using Event = std::variant<Issued, Revoked>;

  struct State {
    Grant grant;
    TimeMs issued_at = 0;
    bool is_revoked = false;
    bool operator==(const State&) const = default;

    [[nodiscard]] bool is_in_force(TimeMs now) const {
      return !is_revoked && now < grant.expires_at;
    }
    [[nodiscard]] bool is_for(Scope scope) const;
  };

  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

}  // namespace usher

template <>
struct std::hash<usher::TokenId> {
  std::size_t operator()(const usher::TokenId& id) const noexcept {
    std::size_t h = 0;  // it is a hash already
    for (std::size_t i = 0; i < sizeof h; ++i) h = (h << 8) | id.bytes[i];
    return h;
  }
};
