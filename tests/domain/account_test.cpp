// One account per e-mail (actors/market/domain/accounts/account.hpp).
#include "actors/market/domain/accounts/account.hpp"

#include "tests/domain/examples.hpp"
#include "tests/support/aggregate_spec.hpp"

namespace account_test {

using namespace usher;
using namespace usher::test;

namespace {
const Account::SignedUp signed_up{alice, "Alice@example.com", "scrypt$1", 1'000};
}

TEST_CASE("an account begins with a sign-up") {
  given_nothing<Account>()
      .when(Account::SignUp{alice, "Alice@example.com", "scrypt$1"}, 1'000)
      .then({signed_up})
      .then_reminders({});
  CHECK(given<Account>({signed_up}).state() ==
        Account::State{alice, "Alice@example.com", "scrypt$1", 1'000});
}

TEST_CASE("a registered account keeps its address and password hashes only in erasable events") {
  const Account::SignedUp begun{alice, "", "", 1'000, std::uint64_t{3}};
  const Account::DetailsSet details{"alice@example.com", "Alice@example.com", "scrypt$1"};
  const Account::Registration registration{"alice@example.com", 3};
  given_nothing<Account>()
      .when(Account::SignUp{alice, "Alice@example.com", "scrypt$1", registration}, 1'000)
      .then({begun, details});
  const Account::SignedOut signed_out{alice, 2'000, 2'000};
  given<Account>({begun, details})
      .when(Account::Update{alice, Account::Change::set_password, "scrypt$1", "scrypt$2"}, 2'000)
      .then({Account::Updated{Account::Change::set_password, "", 2'000},
             Account::DetailsSet{details.address, details.email, "scrypt$2"}, signed_out});
  const Account::Updated closed{Account::Change::close, "", 2'000};
  const Account::DetailsErased erased{2'000};
  given<Account>({begun, details})
      .when(Account::Update{alice, Account::Change::close, "scrypt$1"}, 2'000)
      .then({closed, erased, signed_out});

  const Account::Updated confirmed{Account::Change::confirm_address, "", 1'500};
  CHECK(given<Account>({begun, Account::DetailsSet{}, confirmed, closed, erased}).state() ==
        given<Account>({begun, details, confirmed, closed, erased}).state());
  CHECK(given<Account>({begun, Account::DetailsSet{}}).state().closed);
}

TEST_CASE(
    "a closing keeps the address until it is checked, and is checked after its grace period") {
  const Account::SignedUp begun{alice, "", "", 1'000, std::uint64_t{3}};
  const Account::DetailsSet details{"alice@example.com", "Alice@example.com", "scrypt$1"};
  Account::Update close{alice, Account::Change::close, "scrypt$1"};
  close.grace_ms = 6'000;
  const Account::Updated closed{Account::Change::close, "", 2'000, TimeMs{8'000}};
  given<Account>({begun, details})
      .when(close, 2'000)
      .then({closed, Account::SignedOut{alice, 2'000, 2'000}})
      .then_reminders({{ReminderName::closing, 8'000}});
  const auto closing = given<Account>({begun, details, closed});
  CHECK(closing.state().closing.value().email == "Alice@example.com");
  CHECK(closing.state().password_hash.empty());

  const Account::DetailsErased erased{3'000};
  const Account::ClosingFinished finished{3'000};
  closing.when(Account::FinishClosing{false}, 3'000)
      .then({erased})
      .then_reminders({{ReminderName::closing, 8'000}});
  closing.when(Account::FinishClosing{true}, 3'000).then({erased, finished}).then_reminders({});
  const auto checked = given<Account>({begun, details, closed, erased});
  checked.when(Account::FinishClosing{true}, 3'000).then({finished});
  CHECK(checked.state() == given<Account>({begun, Account::DetailsSet{}, closed, erased}).state());
  given<Account>({begun, details}).when(Account::FinishClosing{true}, 3'000).then({});

  SUBCASE("a history that ends before the closing of an erased account has it checked at once") {
    given<Account>({begun, Account::DetailsSet{}})
        .when(Account::FinishClosing{false}, 3'000)
        .then({})
        .then_reminders({{ReminderName::closing, 1'000}});
  }
  SUBCASE("a rewrite gives the address back for the mail, and leaves the account closed") {
    const Account::DetailsSet kept{details.address, details.email, ""};
    CHECK(given<Account>({begun, closed, kept}).state() == closing.state());
  }
}

TEST_CASE("an e-mail that has an account has it for good") {
  const auto taken = given<Account>({signed_up});
  taken.when(Account::SignUp{eve, "alice@example.com", "scrypt$2"}, 2'000)
      .then_rejected(Rejection::email_in_use);
  taken.when(Account::SignUp{alice, "Alice@example.com", "scrypt$1"}, 1'000)
      .then_rejected(Rejection::email_in_use);
}

TEST_CASE("a sign-out ends the sessions so far, also one that is ahead of its account") {
  const auto signed_in = given<Account>({signed_up});
  signed_in.when(Account::SignOut{alice, 0}, 2'000).then({Account::SignedOut{alice, 2'000, 2'000}});
  CHECK(given<Account>({signed_up, Account::SignedOut{alice, 1, 2'000}}).state() ==
        Account::State{alice, "Alice@example.com", "scrypt$1", 1'000, 1});
  signed_in.when(Account::SignOut{alice, 7'000}, 2'000)
      .then({Account::SignedOut{alice, 7'001, 2'000}});
}

// A thief's session of version 3 went on: the restored account counted to 1.
TEST_CASE("given a restored account, then a sign-out ends the sessions of the time that was lost") {
  const auto signed_out = [](const Account::State& account, TimeMs now) {
    const auto out =
        Account::decide(&account, Account::SignOut{alice, account.session_version}, now);
    return Account::evolve(&account, out->events.at(0));
  };
  const Account::State backed_up = given<Account>({signed_up}).state();
  const auto lost = signed_out(signed_out(backed_up, 2'000), 3'000);
  CHECK(signed_out(backed_up, 4'000).session_version > lost.session_version);
}

TEST_CASE("a later sign-out ends what began since the one before") {
  given<Account>({signed_up, Account::SignedOut{alice, 1, 2'000}})
      .when(Account::SignOut{alice, 1}, 3'000)
      .then({Account::SignedOut{alice, 3'000, 3'000}});
}

TEST_CASE("a sign-out with a session that has ended ends none that began since") {
  given<Account>({signed_up, Account::SignedOut{alice, 1, 2'000}})
      .when(Account::SignOut{alice, 0}, 3'000)
      .then({});
}

TEST_CASE("nobody signs out somebody else, or where there is no account") {
  given_nothing<Account>()
      .when(Account::SignOut{alice, 0}, 1'000)
      .then_rejected(Rejection::not_found);
  given<Account>({signed_up})
      .when(Account::SignOut{eve, 0}, 2'000)
      .then_rejected(Rejection::not_found);
}

}  // namespace account_test
