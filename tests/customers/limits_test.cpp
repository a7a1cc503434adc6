// Limits and expiry of links and mail, in virtual time.
#include <doctest/doctest.h>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/mail/mail_budget.hpp"

namespace limits_test {

using namespace usher;

constexpr DurationMs hour = 3'600'000;
const UserId ann{"ann"};

TEST_CASE("a link works for its key and purpose until it expires") {
  const AccountLink link{ann, "mark"};
  const auto token = link_token("key", MailKind::reset_password, link, 1'000);
  CHECK(read_link_token("key", MailKind::reset_password, token, 999) == link);
  CHECK_FALSE(read_link_token("key", MailKind::reset_password, token, 1'000));
  CHECK_FALSE(read_link_token("key", MailKind::confirm_address, token, 0));
  CHECK_FALSE(read_link_token("other", MailKind::reset_password, token, 0));
}

TEST_CASE("a signed ID has its released form and works only for its key, however many are in use") {
  const auto key = [](int number) { return "key " + std::to_string(number); };
  for (int number = 0; number < 20; ++number) {
    const auto token = signed_id(key(number), TokenKind::visitor, OrderId{}, 5);
    CHECK(read_signed_id(key(number), TokenKind::visitor, token));
    CHECK_FALSE(read_signed_id(key(number + 1), TokenKind::visitor, token));
  }
  CHECK(signed_id(key(0), TokenKind::visitor, OrderId{}, 5) ==
        "uv_0000000000000000000000005_03177ddb3b000784d4c366313c59ff62");
}

TEST_CASE("an account requests three reset links an hour") {
  Account::State account{ann, "ann@example.com", "hash"};
  const auto requests = [&](TimeMs now) {
    const auto decided =
        Account::decide(&account, Account::Update{ann, Account::Change::request_reset}, now);
    for (const auto& event : decided->events) account = Account::evolve(&account, event);
    return !decided->events.empty();
  };
  for (const TimeMs now : {0, 10, 20}) CHECK(requests(now));
  CHECK_FALSE(requests(hour - 1));
  CHECK(requests(hour));
  CHECK_FALSE(requests(hour));
}

TEST_CASE("of two password changes that checked the same password only the first succeeds") {
  Account::State account{ann, "ann@example.com", "old"};
  const Account::Update change{ann, Account::Change::set_password, "old", "new"};
  account = Account::evolve(&account, Account::decide(&account, change, 1)->events.at(0));
  CHECK(Account::decide(&account, change, 2).error() == Rejection::stale_version);
}

TEST_CASE("a mailbox has one budget per kind") {
  MailBudget budget{1};
  CHECK(budget.take("ann@example.com", false, MailKind::sale, 0));
  CHECK_FALSE(budget.take("ann@example.com", false, MailKind::sale, 24 * hour - 1));
  CHECK(budget.take("ann@example.com", false, MailKind::confirmation, 0));
  CHECK(budget.take("ann@example.com", true, MailKind::confirmation, 0));
  CHECK(budget.take("ann@example.com", true, MailKind::sale, hour));
  CHECK_FALSE(budget.take("ann@example.com", true, MailKind::sale, hour));
  budget.give_back("ann@example.com", MailKind::sale);
  CHECK(budget.take("ann@example.com", true, MailKind::sale, hour));
}

TEST_CASE("aliases share a budget, and cannot use up that of the plain address") {
  for (const MailKind kind : {MailKind::reset_password, MailKind::confirm_address}) {
    MailBudget budget{1};
    const auto takes = [&](const std::string& name) { return budget.take(name, false, kind, 0); };
    for (std::size_t i = 0; i < MailBudget::links_max; ++i) {
      CHECK(takes("owner+" + std::to_string(i) + "@example.com"));
      CHECK(takes("o.wner@example.com"));
      CHECK(takes("owner@gmail.com"));
    }
    CHECK_FALSE(takes("o.wner+x@example.com"));
    CHECK_FALSE(takes("o.wner@googlemail.com"));
    CHECK(takes("owner@example.com"));
  }
}

TEST_CASE("the sending rate holds at any polling interval, after a burst of one second") {
  for (const std::size_t per_minute : {1U, 45U, 600U, 100'000U}) {
    for (const DurationMs poll_ms : {1, 500}) {
      MailRate rate{per_minute};
      CHECK(rate.take(1'000'000, 0) == (per_minute + 59) / 60);
      std::size_t sent = 0;
      for (TimeMs now = poll_ms; now <= 120'000; now += poll_ms) sent += rate.take(1'000'000, now);
      CHECK(sent == 2 * per_minute);
    }
  }
  CHECK(MailRate{0}.take(1'000'000, 0) == 1'000'000);
}

TEST_CASE("retries slow down to a limit and end with the first outcome") {
  Mail::State mail = Mail::evolve(nullptr, Mail::Queued{});
  const auto run = [&](const Mail::Command& command) {
    mail = Mail::evolve(&mail, Mail::decide(&mail, command, 0)->events.at(0));
  };
  run(Mail::Defer{});
  CHECK(mail.due == Mail::retry_step_ms);
  run(Mail::Defer{Mail::over_limit});
  CHECK(mail.due == Mail::retry_ms_max);
  for (int attempt = 0; attempt < 1'000; ++attempt) run(Mail::Defer{});
  CHECK(mail.due == Mail::retry_ms_max);
  run(Mail::Finish{});
  CHECK(Mail::decide(&mail, Mail::Defer{}, 0)->events.empty());
}

}  // namespace limits_test
