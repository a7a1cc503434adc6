// One account. Its stream is named by the user's id, and keeps the address and password hashes in
// erasable events. Releases up to 0.3.0 named the stream by the address and kept them in plain
// events; such an account stays that way until an offline rewrite.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "actors/market/domain/accounts/second_factor.hpp"
#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/rejection.hpp"
#include "actors/market/domain/reminder_name.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

// A normalised e-mail address: http/validation checks and normalises. Equal text, equal account.
struct Email {
  std::string text;
  auto operator<=>(const Email&) const = default;
};

// A user id never contains an @, and an address always does.
struct AccountKey {
  AccountKey() = default;
  // NOLINTBEGIN(google-explicit-constructor): either is a key
  AccountKey(const UserId& user) : text(user.text) {}
  AccountKey(Email address) : text(std::move(address.text)) {}
  // NOLINTEND(google-explicit-constructor)
  auto operator<=>(const AccountKey&) const = default;
  // The id, if that names the stream.
  [[nodiscard]] std::optional<OrderId> id() const { return OrderId::parse(text); }

  std::string text;
};

struct Account {
  using Key = AccountKey;

  // Each kind of link is mailed at most this often within links_window_ms.
  static constexpr std::size_t links_max = 3;
  static constexpr DurationMs links_window_ms = 3'600'000;
  static constexpr std::size_t aliases_max = 20;

  // Persisted: never renumber. set_password, block, close and change_address end every session.
  enum class Change : std::uint8_t {
    request_confirmation = 1,
    request_reset,
    confirm_address,
    set_password,
    block,
    unblock,
    close,
    change_address,
  };

  // The sender has seen `place` accounts in the address's slot, and none had the address. Each
  // place is given once, so of two concurrent sign-ups one is refused and has to look again.
  struct Registration {
    std::string address;  // normalised
    std::uint64_t place = 0;
    bool operator==(const Registration&) const = default;
  };
  struct SignUp {
    UserId user;
    std::string email;          // as it was typed (blanks trimmed), for display
    std::string password_hash;  // self-describing: algorithm, parameters, salt, hash
    AddedField<Registration> registration = {};  // if the user's id names the stream
    AddedField<std::string> language = {};
    // An alias is no user. It holds an address in that address's slot for an account elsewhere.
    AddedField<UserId> alias_of = {};
    AddedField<bool> is_proved = {};  // true or empty: by a mailed link, without a password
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
    AddedField<bool> by_operator = {};  // true or empty: it may close a blocked account
    // For close: how long requests of the account's sessions may still take effect. Without it,
    // the address is erased at once.
    AddedField<DurationMs> grace_ms = {};
    bool operator==(const Update&) const = default;
  };
  // The sender has found nothing on sale, and no ticket that has yet to be mailed.
  struct FinishClosing {
    bool is_after_grace = false;  // otherwise the address is erased, but another check follows
    bool operator==(const FinishClosing&) const = default;
  };
  struct Remind {
    ReminderName name = ReminderName::closing;
    bool operator==(const Remind&) const = default;
  };
  struct SetLanguage {
    std::string language;
    bool operator==(const SetLanguage&) const = default;
  };
  // Before the alias exists, so that a closing finds it. Only the newest one can become the
  // address.
  struct AddAlias {
    UserId alias;
    bool operator==(const AddAlias&) const = default;
  };
  struct ChangeAddress {
    UserId alias;
    std::string address;  // normalised
    std::string email;
    std::string checked_hash;
    bool operator==(const ChangeAddress&) const = default;
  };
  // The sender has seen a mailed link, and either the account's password or one of its sessions.
  // Without those it must remove the password, which ends every session.
  struct Prove {
    std::uint64_t session_version = 0;  // as the sender has read it; otherwise stale_version
    bool removes_password = false;
    bool operator==(const Prove&) const = default;
  };
  struct SetSecondFactor {               // ends every session
    std::uint64_t session_version = 0;   // as in Prove
    std::optional<SecondFactor> factor;  // nullopt removes it
    bool operator==(const SetSecondFactor&) const = default;
  };
  // Comes before a code from the app is checked, so that concurrent guesses all count.
  struct CountAttempt {
    bool operator==(const CountAttempt&) const = default;
  };
  struct UseCode {  // either the time step of a code that the sender has checked, or a digest
    std::uint64_t step = 0;
    std::string recovery_digest = {};
    bool operator==(const UseCode&) const = default;
  };
  using Command =
      std::variant<SignUp, SignOut, Update, FinishClosing, Remind, SetLanguage, AddAlias,
                   ChangeAddress, Prove, SetSecondFactor, CountAttempt, UseCode>;

  struct SignedUp {
    UserId user;
    std::string email;
    std::string password_hash;
    TimeMs at;
    AddedField<std::uint64_t> place = {};  // then the two texts are in DetailsSet
    AddedField<UserId> alias_of = {};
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
    AddedField<TimeMs> grace_until = {};  // of close
    bool operator==(const Updated&) const = default;
  };
  struct DetailsSet {
    static constexpr bool is_erasable = true;
    std::string address;  // normalised
    std::string email;
    std::string password_hash;
    bool operator==(const DetailsSet&) const = default;
  };
  struct DetailsErased {
    static constexpr bool is_erasing = true;
    TimeMs at = 0;
    bool operator==(const DetailsErased&) const = default;
  };
  struct ClosingFinished {
    TimeMs at = 0;
    bool operator==(const ClosingFinished&) const = default;
  };
  struct LanguageSet {
    std::string language;
    bool operator==(const LanguageSet&) const = default;
  };
  struct AliasAdded {
    UserId alias;
    bool operator==(const AliasAdded&) const = default;
  };
  struct Proved {
    TimeMs at = 0;
    bool operator==(const Proved&) const = default;
  };
  struct SecondFactorChanged {
    std::optional<SecondFactor> factor;
    bool operator==(const SecondFactorChanged&) const = default;
  };
  using Event = std::variant<SignedUp, SignedOut, Updated, DetailsSet, DetailsErased,
                             ClosingFinished, LanguageSet, AliasAdded, Proved, SecondFactorChanged>;

  struct Closing {
    TimeMs grace_until = 0;
    std::string email;  // only for mail that delivers tickets; empty once it is erased
    bool operator==(const Closing&) const = default;
  };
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
    AddedField<std::string> address = {};   // normalised, if DetailsSet has given it
    AddedField<Closing> closing = {};       // from the closing until its last check
    AddedField<std::string> language = {};  // of its mail
    AddedField<UserId> alias_of = {};
    AddedField<std::vector<UserId>> aliases = {};  // oldest first; never an empty list
    AddedField<TimeMs> address_changed_at = {};
    // True or empty: whoever can sign in also reads the address's mail. `confirmed` says less,
    // because the address's owner may have confirmed somebody else's sign-up.
    AddedField<bool> is_proved = {};
    AddedField<SecondFactor> second_factor = {};
    bool operator==(const State&) const = default;
    [[nodiscard]] bool has_password() const { return !password_hash.empty(); }
    [[nodiscard]] bool is_active() const { return !blocked && !closed; }
    // Not while the address names the stream.
    [[nodiscard]] bool can_change_address() const {
      return address && (!aliases || aliases->size() < aliases_max);
    }
  };

  struct CheckClosing {  // answered by FinishClosing
    bool operator==(const CheckClosing&) const = default;
  };
  using Effect = CheckClosing;
  using Decision = Decided<Event, Effect>;

  // A second sign-up: email_in_use. Whoever is somebody else's session: not_found.
  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State& state);
};

constexpr Account::Change last_of(Account::Change) { return Account::Change::change_address; }

}  // namespace usher

template <>
struct std::hash<usher::AccountKey> {
  std::size_t operator()(const usher::AccountKey& key) const noexcept {
    return std::hash<std::string>{}(key.text);
  }
};
