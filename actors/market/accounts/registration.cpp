#include "actors/market/accounts/registration.hpp"

#include "actors/market/core/codec.hpp"

namespace usher {
namespace registration {
namespace {

// Each attempt fails only because another sign-up in the same slot has succeeded.
constexpr int attempts_max = 16;

Task<AddressHolder> holder_of(Invocation call, Email address) {
  AccountService& accounts = call.market.accounts;
  const AccountKey name{address};
  const auto old = co_await task_of(accounts, &AccountService::get, name, call.deadline());
  if (!old && !is(old.error(), Rejection::not_found)) co_return tl::unexpected{old.error()};
  AddressHolder holder;
  if (old && !old->state->closed) holder.account = AccountRow{name, old->version, *old->state};
  if (holder.account || !all_nodes_read_release_0_4()) co_return holder;
  co_return co_await task_of(accounts, &AccountService::holder_of, address);
}

}  // namespace
}  // namespace registration

Task<AccountRow> find_account(Invocation call, Email address) {
  auto holder = co_await registration::holder_of(call, address);
  if (!holder) co_return tl::unexpected{holder.error()};
  if (!holder->account) co_return rejected_as(Rejection::not_found);
  co_return *std::move(holder->account);
}

Task<Seen<Account>> open_account(Invocation call, Email address, Account::SignUp sign_up) {
  AccountService& accounts = call.market.accounts;
  if (!all_nodes_read_release_0_4())
    co_return co_await task_of(accounts, &AccountService::ask, address, sign_up,
                               call.ask_options());
  for (int attempt = 0; attempt < registration::attempts_max; ++attempt) {
    const auto holder = co_await registration::holder_of(call, address);
    if (!holder) co_return tl::unexpected{holder.error()};
    if (holder->account) co_return rejected_as(Rejection::email_in_use);
    sign_up.registration = Account::Registration{address.text, holder->accounts_in_slot};
    auto opened =
        co_await task_of(accounts, &AccountService::ask, sign_up.user, sign_up, call.ask_options());
    if (opened || !is(opened.error(), Rejection::already_exists)) co_return opened;
  }
  co_return failed_with(Failure::unavailable);
}

std::vector<AccountKey> keys_of(const UserId& user, const std::vector<Email>& names) {
  std::vector<AccountKey> keys;
  // A node of an earlier release would look for this key in another shard.
  if (AccountKey key{user}; key.id() && all_nodes_read_release_0_4())
    keys.push_back(std::move(key));
  keys.insert(keys.end(), names.begin(), names.end());
  return keys;
}

}  // namespace usher
