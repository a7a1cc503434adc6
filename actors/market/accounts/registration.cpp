#include "actors/market/accounts/registration.hpp"

namespace usher {
namespace registration {
namespace {

// Each attempt fails only because another sign-up in the same slot has succeeded.
constexpr int attempts_max = 16;

Task<> close_alias(Invocation call, UserId alias) {
  const Account::Command close = Account::Update{alias, Account::Change::close};
  const auto closed = co_await attempt(call.market.accounts.ask(alias, close, call.ask_options()));
  if (!closed && !is(closed.error(), Rejection::not_found))
    co_return std::unexpected{closed.error()};
  co_return {};
}

// The holder stays the alias while its account can still take the address.
Task<AddressHolder> follow_alias(Invocation call, AddressHolder holder) {
  const Account::State alias = holder.account->state;
  const auto owner = co_await attempt(call.market.accounts.get(*alias.alias_of, call.deadline()));
  if (!owner && !is(owner.error(), Rejection::not_found)) co_return std::unexpected{owner.error()};
  if (owner && !owner->state->closed) {
    const Account::State& account = *owner->state;
    if (account.address == alias.address)
      holder.account = AccountRow{account.user, owner->version, account};
    if (account.address == alias.address ||
        (account.aliases && account.aliases->back() == alias.user))
      co_return holder;
  }
  co_await close_alias(call, alias.user);
  holder.account.reset();
  co_return holder;
}

Task<AddressHolder> holder_of(Invocation call, Email address) {
  AccountService& accounts = call.market.accounts;
  const AccountKey name{address};
  const auto old = co_await attempt(accounts.get(name, call.deadline()));
  if (!old && !is(old.error(), Rejection::not_found)) co_return std::unexpected{old.error()};
  if (old && !old->state->closed)
    co_return AddressHolder{AccountRow{name, old->version, *old->state}};
  auto found = co_await accounts.holder_of(address);
  if (!found.account || !found.account->state.alias_of) co_return found;
  co_return co_await follow_alias(call, std::move(found));
}

}  // namespace
}  // namespace registration

Task<AccountRow> find_account(Invocation call, Email address) {
  auto holder = co_await registration::holder_of(call, address);
  if (!holder.account || holder.account->state.alias_of)
    co_return rejected_as(Rejection::not_found);
  co_return *std::move(holder.account);
}

Task<Seen<Account>> open_account(Invocation call, Email address, Account::SignUp sign_up) {
  for (int attempts = 0; attempts < registration::attempts_max; ++attempts) {
    const auto holder = co_await registration::holder_of(call, address);
    if (holder.account) co_return rejected_as(Rejection::email_in_use);
    sign_up.registration = Account::Registration{address.text, holder.accounts_in_slot};
    auto opened =
        co_await attempt(call.market.accounts.ask(sign_up.user, sign_up, call.ask_options()));
    if (opened || !is(opened.error(), Rejection::already_exists)) co_return opened;
  }
  co_return failed_with(Failure::unavailable);
}

Task<Seen<Account>> change_address(Invocation call, AccountRow account, Email address,
                                   std::string email) {
  AccountService& accounts = call.market.accounts;
  const auto other = co_await attempt(find_account(call, address));
  if (other) co_return rejected_as(Rejection::email_in_use);
  if (!is(other.error(), Rejection::not_found)) co_return std::unexpected{other.error()};
  const UserId alias{call.market.ids.new_order_id(slot_of_text(address.text)).hex()};
  const Account::Command add = Account::AddAlias{alias};
  co_await accounts.ask(account.id, add, call.ask_options());
  Account::SignUp claim{alias, {}, {}};
  claim.alias_of = account.state.user;
  co_await open_account(call, address, claim);
  const Account::Command change =
      Account::ChangeAddress{alias, address.text, email, account.state.password_hash};
  auto step = co_await attempt(accounts.ask(account.id, change, call.ask_options()));
  // An alias that stays open is closed by the next look at its address, or with the account.
  if (step) co_await attempt(close_aliases(call, account.state));
  if (!step && std::holds_alternative<Rejection>(step.error().why))
    co_await attempt(registration::close_alias(call, alias));
  co_return step;
}

Task<> close_aliases(Invocation call, Account::State account) {
  const auto aliases = account.aliases.value_or(std::vector<UserId>{});
  for (const UserId& alias : aliases) co_await registration::close_alias(call, alias);
  co_return {};
}

std::vector<AccountKey> keys_of(const UserId& user, const std::vector<Email>& names) {
  std::vector<AccountKey> keys;
  if (AccountKey key{user}; key.id()) keys.push_back(std::move(key));
  keys.insert(keys.end(), names.begin(), names.end());
  return keys;
}

}  // namespace usher
