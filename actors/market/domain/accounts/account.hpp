// One account, named by its normalised e-mail: that is what makes an e-mail unique (two sign-ups
// are two commands to one aggregate).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/rejection.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

// A normalised e-mail address: http/validation checks and normalises. Equal text, equal account.
struct Email {
  std::string text;
  auto operator<=>(const Email&) const = default;
};

struct Account {
  using Key = Email;

  // Each kind of link is mailed at most this often within links_window_ms.
  static constexpr std::size_t links_max = 3;
  static constexpr DurationMs links_window_ms = 3'600'000;

  // Persisted: never renumber. set_password, block and close also end every session.
  enum class Change : std::uint8_t {
    request_confirmation = 1,
    request_reset,
    confirm_address,
    set_password,
    block,
    unblock,
    close,
  };

  struct SignUp {
    UserId user;
    std::string email;          // as it was typed (blanks trimmed), for display
    std::string password_hash;  // self-describing: algorithm, parameters, salt, hash
    bool operator==(const SignUp&) const = default;
  };
  // Ends every session that was given out so far, on all devices. Two clients may ask with sessions
  // of one version: the second one must not end what has been begun since.
  struct SignOut {
    UserId user;
    std::uint64_t session_version = 0;  // of the session that asks
    bool operator==(const SignOut&) const = default;
  };
  // Accepted without events if it changes nothing, or asks for more than links_max links.
  struct Update {
    UserId user;
    Change change = Change::confirm_address;
    // For set_password and close: the hash that the caller's password or link was checked against.
    // If it has changed since, the command is rejected as stale_version.
    std::string checked_hash = {};
    std::string new_hash = {};
    bool operator==(const Update&) const = default;
  };
  using Command = std::variant<SignUp, SignOut, Update>;

  struct SignedUp {
    UserId user;
    std::string email;
    std::string password_hash;
    TimeMs at;
    bool operator==(const SignedUp&) const = default;
  };
  struct SignedOut {
    UserId user;
    std::uint64_t session_version = 0;  // from now on: older sessions have ended
    TimeMs at = 0;
    bool operator==(const SignedOut&) const = default;
  };
  struct Updated {
    Change change = Change::confirm_address;
    std::string new_hash;
    TimeMs at = 0;
    bool operator==(const Updated&) const = default;
  };
  using Event = std::variant<SignedUp, SignedOut, Updated>;

  struct State {
    UserId user;
    std::string email;
    std::string password_hash;
    TimeMs created_at = 0;
    std::uint64_t session_version = 0;  // sessions carry it, and end when it grows
    bool confirmed = false;
    bool blocked = false;
    bool closed = false;      // the address may sign up again, as a new user
    bool was_closed = false;  // also after such a sign-up
    std::vector<TimeMs> confirmations_requested = {};  // the last links_max of each
    std::vector<TimeMs> resets_requested = {};
    bool operator==(const State&) const = default;
    [[nodiscard]] bool is_active() const { return !blocked && !closed; }
  };

  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  // A second sign-up: email_in_use. Whoever is somebody else's session: not_found.
  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

constexpr Account::Change last_of(Account::Change) { return Account::Change::close; }

}  // namespace usher

template <>
struct std::hash<usher::Email> {
  std::size_t operator()(const usher::Email& email) const noexcept {
    return std::hash<std::string>{}(email.text);
  }
};
