// The shop's keys for signing ticket codes: one aggregate, so they are replicated and backed up.
//   K1  At least one key is not revoked.
//   K2  A code keeps its signing key, and so its text, until that key is revoked.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/tickets/ticket.hpp"

namespace usher {

using TicketKeysId = Id<struct TicketKeysTag>;  // always zero

struct SigningKey {
  using Number = std::array<std::uint8_t, 2>;
  std::array<std::uint8_t, 32> seed{};  // secret
  std::array<std::uint8_t, 32> public_key{};
  TimeMs signs_from = 0;
  bool revoked = false;
  // The seed, encrypted under the shop's data key. `seed` is then stored as zeros.
  AddedField<std::string> sealed_seed = {};
  bool operator==(const SigningKey&) const = default;
  [[nodiscard]] Number number() const { return {public_key[0], public_key[1]}; }
  [[nodiscard]] bool has_seed() const { return !sealed_seed || seed != decltype(seed){}; }
};

struct TicketKeys {
  using Key = TicketKeysId;

  static constexpr std::size_t keys_max = 100;  // revoked keys give way to new ones

  struct Add {
    SigningKey key;
    bool only_as_first = false;
    // True or empty: add it only if the newest key is not encrypted. An older node of a live shop
    // may have no data key.
    AddedField<bool, 15> only_after_plain = {};
    bool operator==(const Add&) const = default;
  };
  struct Revoke {
    SigningKey::Number number{};
    bool operator==(const Revoke&) const = default;
  };
  using Command = std::variant<Add, Revoke>;

  struct Added {
    SigningKey key;
    bool operator==(const Added&) const = default;
  };
  struct Revoked {
    SigningKey::Number number{};
    bool operator==(const Revoked&) const = default;
  };
  using Event = std::variant<Added, Revoked>;

  struct State {
    std::vector<SigningKey> keys;  // oldest first
    bool operator==(const State&) const = default;
    [[nodiscard]] const SigningKey* find(SigningKey::Number number) const;
    // The key that was newest when the id was drawn or, if that is revoked, the next one.
    [[nodiscard]] const SigningKey& signer_of(const CodeId& code) const;
  };

  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

}  // namespace usher
