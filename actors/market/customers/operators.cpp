#include "actors/market/customers/operators.hpp"

#include <format>
#include <set>
#include <utility>

#include "actors/market/core/sealing.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/market/outbox/mail_outbox.hpp"

namespace usher {

Task<std::vector<AccountRow>> operator_accounts(Invocation call) {
  const auto identity = co_await call.market.identity.current(call);
  const std::vector<UserId> users = identity.operators.value_or(std::vector<UserId>{});
  std::vector<AccountRow> accounts;
  for (const UserId& user : users) {
    auto account = co_await call.market.accounts.account_of(user);
    accounts.push_back(std::move(account));
  }
  co_return accounts;
}

Task<> require_operator(Invocation call, Account::State account) {
  const auto identity = co_await call.market.identity.current(call);
  if (!identity.has_operator(account.user) || !account.is_active())
    co_return rejected_as(Rejection::not_owner);
  if (!account.second_factor)
    co_return rejected_as(Rejection::second_factor_missing,
                          phrase("An operator needs a second factor. Set one up in your account"));
  co_return {};
}

Task<> add_operator(Invocation call, UserId user, bool must_be_first) {
  const ShopIdentity::Command add = ShopIdentity::AddOperator{std::move(user), must_be_first};
  const auto added = co_await attempt(call.market.identity.change(call, add));
  if (added) co_return {};
  if (!is(added.error(), Rejection::organisation_limit)) co_return std::unexpected{added.error()};
  co_return rejected_as(
      Rejection::organisation_limit,
      phrase("A shop can have at most {0} operators", ShopIdentity::operators_max));
}

Task<> remove_operator(Invocation call, UserId user) {
  const ShopIdentity::Command remove = ShopIdentity::RemoveOperator{std::move(user)};
  co_await call.market.identity.change(call, remove);
  co_return {};
}

Task<> mail_operator_change(Invocation call, MailKind kind, UserId concerned) {
  const auto identity = co_await call.market.identity.current(call);
  std::set<UserId> users;
  if (identity.operators) users.insert(identity.operators->begin(), identity.operators->end());
  users.insert(concerned);
  const std::string name = std::format("{} {}", concerned.text, call.market.now());
  for (const UserId& user : users) {
    MailRequest request{kind, user};
    request.quantity = user == concerned ? 1 : 0;
    const Mail::Command queue = Mail::Queue{std::move(request)};
    co_await call.market.outbox.ask(id_from_hash<MailId>(user.text, name), queue,
                                    call.ask_options());
  }
  co_return {};
}

Task<> mail_health_failure(Invocation call, std::string item, std::string text) {
  constexpr DurationMs day_ms = 86'400'000;
  const auto identity = co_await call.market.identity.current(call);
  if (!identity.operators) co_return rejected_as(Rejection::not_found);
  const std::string name = std::format("{} {}", item, call.market.now() / day_ms);
  for (const UserId& user : *identity.operators) {
    const Mail::Command queue = Mail::Queue{{MailKind::health_failed, user, item, text}};
    co_await call.market.outbox.ask(id_from_hash<MailId>(user.text, name), queue,
                                    call.ask_options());
  }
  co_return {};
}

}  // namespace usher
