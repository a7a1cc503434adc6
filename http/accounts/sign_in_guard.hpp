// Growing pauses for whoever guesses passwords: for the account that is guessed at, from wherever,
// and for the address that guesses, at whatever account. An address that has signed in to the
// account before is never paused there: a stranger can't lock anybody out of where he usually is.
// In memory, of bounded size. A restart forgets who has failed, and not where people sign in from:
// or it would lock them out while somebody guesses. The nodes of a cluster tell each other what
// they see.
#pragma once

#include <cstddef>
#include <functional>
#include <list>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "base/ids.hpp"

namespace usher::http {

struct SignInPauses {
  std::size_t failures_free = 0;          // of an account, without a pause; 0: never a pause
  std::size_t address_failures_free = 0;  // likewise of an address: many may share one
  DurationMs pause_ms_min = 1'000;        // behind those; doubles with each further failure
  DurationMs pause_ms_max = 15 * 60'000;
  DurationMs forgotten_after_ms = 60 * 60'000;  // without a further failure
  std::size_t remembered_max = 65'536;          // accounts and addresses that fail; and friends
};

// Times are those of a steady clock: nobody waits an hour because the clock was set back. Any
// thread.
//
// Nothing counts before it has failed, or a burst of right passwords would be taken for guesses. So
// `pause` is asked again when a guess is about to be checked, and `failed` is told before the next
// one is: no more slip through than there are password workers.
class SignInGuard {
 public:
  // `tell`: to hear() of the guards on all other nodes; a hint, which may be lost. May be empty.
  using Tell = std::function<void(const std::string& news)>;
  // `key`: what is kept for the next run has only a hash of each account under it.
  explicit SignInGuard(const SignInPauses& pauses, Tell tell = {}, std::string key = {})
      : pauses_(pauses), tell_(std::move(tell)), key_(std::move(key)) {}

  // The seconds after which to try again; nullopt: now.
  [[nodiscard]] std::optional<int> pause(std::string_view account, std::string_view client,
                                         TimeMs now) const;
  // Whether the account has signed in from this network before.
  [[nodiscard]] bool knows(std::string_view account, std::string_view client) const;
  void failed(std::string_view account, std::string_view client, TimeMs now);
  void succeeded(std::string_view account, std::string_view client);
  // Forgets, on every running node, where the account has signed in from.
  void closed(std::string_view account);
  // Counts what another node's guard has seen as its own.
  void hear(std::string_view news, TimeMs now);

  // Who has signed in from where, for the guard of the next run; nullopt: nobody who was not in it
  // when it was asked for last.
  [[nodiscard]] std::optional<std::string> friends_to_keep();
  void befriend(std::string_view kept);

  [[nodiscard]] std::size_t remembered() const;

 private:
  struct Failures {
    std::string name;
    std::size_t count = 0;
    TimeMs last = 0;
    TimeMs until = 0;
  };
  // Those used last are first; past the limit the last one is forgotten.
  template <class Entry>
  struct Table {
    std::list<Entry> entries;
    std::unordered_map<std::string, typename std::list<Entry>::iterator> by_name;
  };
  struct Friend {
    std::string name;
  };

  [[nodiscard]] std::string hashed(std::string_view account) const;
  [[nodiscard]] std::string pair_name(std::string_view account, std::string_view client) const;
  [[nodiscard]] bool count_failure(std::string_view account, std::string_view client, TimeMs now);
  void forget_friends(std::string_view account);
  void remember_friend(std::string_view account, std::string_view client);
  template <class Entry>
  static const Entry* find(const Table<Entry>& table, const std::string& name);
  template <class Entry>
  Entry& get(Table<Entry>& table, const std::string& name);

  const SignInPauses pauses_;
  const Tell tell_;
  const std::string key_;
  mutable std::mutex mutex_;
  Table<Failures> failures_;
  Table<Friend> friends_;
  bool has_new_friends_ = false;
};

}  // namespace usher::http
