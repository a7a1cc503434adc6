// Signing up, blocks and closed accounts.
#include <limits>

#include "actors/market/accounts/registration.hpp"
#include "actors/market/customers/blocking.hpp"
#include "actors/market/customers/closing.hpp"
#include "actors/market/customers/operators.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

constexpr std::size_t person_count = 14;

Task<Seen<Account>> set_blocked(Shop& shop, const Person& person, Account::Change change) {
  return shop.client.call(the_operator, request::change_account, person.id,
                          Account::Command{Account::Update{person.id, change}});
}

Task<Seen<Account>> move_account(Invocation call, Email address) {
  const auto account = co_await call.market.accounts.account_of(call.user());
  co_return co_await change_address(call, account, address, address.text);
}

}  // namespace

Story sign_up(Shop& shop, const Person& person) {
  const Account::SignUp wanted{person.id, person.email.text, "hash"};
  co_await attempt(shop.client.call(person.id, open_account, person.email, wanted));
  const std::string account = account_of(person.id);
  co_await attempt(shop.client.call(person.id, request::onboard, account));
  co_return Done{};
}

Story sign_everybody_up(Shop& shop) {
  for (std::size_t i = 0; i < person_count; ++i) {
    const Email email{"person" + std::to_string(i) + "@example.com"};
    shop.people.push_back({{shop.new_id<OrderId>(slot_of_text(email.text)).hex()}, email});
  }
  for (const Person& person : shop.people) shop.client.start(sign_up(shop, person));
  co_return Done{};
}

// Two people want the same address. At most one gets it, and signs in with it.
Story change_an_address(Shop& shop) {
  const std::size_t first = shop.dice.below(person_count / 2) * 2;
  const Email address{"pair" + std::to_string(first) + "@example.com"};
  const auto try_as = [](Shop& in, UserId user, Email wanted) -> Story {
    co_await attempt(in.client.call(user, move_account, wanted));
    co_return Done{};
  };
  co_await shop.client.both(try_as(shop, shop.people[first].id, address),
                            try_as(shop, shop.people[first + 1].id, address));
  for (std::size_t i = first; i < first + 2; ++i) {
    const Person& person = shop.people[i];
    const auto old = co_await attempt(shop.client.call(person.id, find_account, person.email));
    if (old) continue;
    const auto found = co_await attempt(shop.client.call(person.id, find_account, address));
    shop.expect(!person.is_active || (found && found->state.user == person.id), "accounts",
                person.email.text + " is found under neither address");
    shop.count("address changed");
  }
  co_return Done{};
}

// The same code arrives through two nodes, and again later. At most one of them is accepted.
Story use_a_code_twice(Shop& shop) {
  const UserId user = shop.any_person().id;
  const auto account = co_await attempt(shop.client.call(user, request::find_account, user));
  if (!account) co_return Done{};
  const Account::Command set =
      Account::SetSecondFactor{account->state.session_version, SecondFactor{"secret", {}}};
  if (!account->state.second_factor)
    co_await attempt(shop.client.call(user, request::change_account, user, set));
  const Account::Command use = Account::UseCode{static_cast<std::uint64_t>(shop.now())};
  const auto try_it = [](Shop& in, UserId by, Account::Command command, int& count) -> Story {
    const auto used = co_await attempt(in.client.call(by, request::change_account, by, command));
    if (used) ++count;
    co_return Done{};
  };
  int accepted = 0;
  co_await shop.client.both(try_it(shop, user, use, accepted), try_it(shop, user, use, accepted));
  co_await shop.client.sleep(2'000);
  co_await try_it(shop, user, use, accepted);
  shop.expect(accepted <= 1, "accounts", "a code of " + user.text + " was accepted twice");
  if (accepted == 1) shop.count("second factor used");
  co_return Done{};
}

// Two links for the first operator are opened at once. The shop never has more than one from them.
Story open_first_operator_links(Shop& shop) {
  const auto open_link = [](Shop& in, UserId user) -> Story {
    co_await attempt(in.client.call(user, add_operator, user, true));
    co_return Done{};
  };
  const UserId one = shop.any_person().id, other = shop.any_person().id;
  co_await shop.client.both(open_link(shop, one), open_link(shop, other));
  const auto operators = co_await attempt(shop.client.call(the_operator, operator_accounts));
  if (!operators || operators->empty()) co_return Done{};
  shop.expect(operators->size() == 1, "accounts", "there are two first operators");
  const Account::State& first = operators->front().state;
  const auto admitted = co_await attempt(shop.client.call(first.user, require_operator, first));
  shop.expect(
      !admitted || (first.is_active() && first.second_factor), "accounts",
      first.user.text + " acts as an operator although blocked, closed or without a factor");
  shop.count("operator added");
  co_await attempt(shop.client.call(the_operator, remove_operator, first.user));
  co_return Done{};
}

Story block_somebody(Shop& shop) {
  Person& person =
      shop.dice.one_in(2) ? shop.people[shop.dice.below(seller_count)] : shop.any_person();
  if (!std::exchange(person.is_active, false)) co_return Done{};
  co_await attempt(set_blocked(shop, person, Account::Change::block));
  person.blocks.emplace_back(shop.now(), std::numeric_limits<TimeMs>::max());
  shop.count("blocked");
  co_await attempt(shop.client.call(the_operator, stop_activity, person.id));
  co_await shop.client.sleep(shop.dice.between(1'000, 6'000));
  if (shop.is_open) co_await unblock(shop, person);
  co_return Done{};
}

Story unblock(Shop& shop, Person& person) {
  if (person.blocks.empty() || person.blocks.back().second <= shop.now()) co_return Done{};
  person.blocks.back().second = shop.now();
  co_await attempt(set_blocked(shop, person, Account::Change::unblock));
  co_await attempt(shop.client.call(the_operator, resume_listings, person.id));
  person.is_active = true;
  co_return Done{};
}

// Whoever closes an account is still owed refunds and payouts.
Story close_an_account(Shop& shop) {
  Person& person = shop.any_person();
  if (!std::exchange(person.is_active, false)) co_return Done{};
  const auto account =
      co_await attempt(shop.client.call(person.id, request::find_account, person.id));
  co_await attempt(shop.client.call(person.id, close_account, account.value(), Client::step_ms));
  const auto after =
      co_await attempt(shop.client.call(person.id, request::find_account, person.id));
  person.is_active = !after.value().state.closed;
  if (person.is_active) co_return Done{};
  shop.count("account closed");
  shop.closed_accounts.insert(person.id);
  co_return Done{};
}

}  // namespace usher::sim::shop
