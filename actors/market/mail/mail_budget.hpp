// Limits how much mail one mailbox receives, and how fast the shop sends. Pure: time is an
// argument.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "actors/market/domain/outbox/mail.hpp"

namespace usher {

struct BudgetedMail {
  std::string account_name;  // normalized
  bool is_confirmed = false;
  MailKind kind = MailKind::confirmation;
  bool is_repeat = false;  // repeats have their own count
};

class MailBudget {
 public:
  static constexpr std::size_t links_max = 5;
  static constexpr std::size_t counters_max = 200'000;  // then the older half is forgotten

  explicit MailBudget(std::size_t notices_max) : notices_max_(notices_max) {}

  // The same for all spellings that share their counts.
  [[nodiscard]] static std::string mailbox_of(std::string_view account_name);
  // Whether take() allows such a mail without counting it.
  [[nodiscard]] static bool is_exempt(bool is_confirmed, MailKind kind);

  // Counts a mail, or returns false if the mailbox has had its limit of that kind: in an hour if
  // the address is confirmed or the mail is a sign-in link, otherwise in a day. Each kind has its
  // own count, so unwanted mail cannot crowd out a ticket or a reset link. `account_name` is
  // normalized.
  [[nodiscard]] bool take(std::string_view account_name, bool is_confirmed, MailKind kind,
                          TimeMs now, bool is_repeat = false);
  // Undoes take() for a mail that was not delivered.
  void give_back(std::string_view account_name, MailKind kind, bool is_repeat = false);

 private:
  struct Counter {
    TimeMs since = 0;
    std::size_t count = 0;
  };
  Counter& counter_of(std::string_view account_name, MailKind kind, bool is_repeat);

  const std::size_t notices_max_;
  std::unordered_map<std::string, Counter> recent_, older_;
};

// A token bucket that holds one second of mail, rounded up.
class MailRate {
 public:
  // 0: no limit.
  explicit MailRate(std::size_t per_minute) : per_minute_(static_cast<std::int64_t>(per_minute)) {}

  // Counts and returns as many of the wanted mails as may be sent now, after leaving room for
  // `kept` others.
  [[nodiscard]] std::size_t take(std::size_t wanted, TimeMs now, std::size_t kept = 0);

 private:
  const std::int64_t per_minute_;
  std::int64_t credit_ = 0;  // a mail costs as much as a minute has milliseconds
  TimeMs counted_at_ = -60'000;
};

// One rate for several senders. Those who got nothing are served in turn, so that the backlog of
// one cannot hold up the mail of another.
class SharedMailRate {
 public:
  // A sender that has not asked for this long loses its turn.
  static constexpr DurationMs turn_ms_max = 2'000;

  explicit SharedMailRate(std::size_t per_minute) : rate_(per_minute) {}

  [[nodiscard]] std::size_t take(std::uint64_t sender, std::size_t wanted, TimeMs now);

 private:
  struct Waiting {
    std::uint64_t sender = 0;
    TimeMs asked_at = 0;
    std::size_t wanted = 0;
  };

  MailRate rate_;
  std::vector<Waiting> waiting_;
};

}  // namespace usher
