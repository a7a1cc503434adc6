#include "actors/market/organisations/membership.hpp"

#include <utility>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/organisations/founding.hpp"
#include "base/byte_order_mark.hpp"
#include "base/hex.hpp"

namespace usher {
namespace membership {
namespace {

constexpr std::string_view key_prefix = "usher_key_";
constexpr std::size_t seller_digits = 2 * OrganisationId::size;
constexpr std::size_t secret_digits = 48;
constexpr std::size_t signature_digits = 16;
constexpr std::size_t signed_size = key_prefix.size() + seller_digits + secret_digits;

std::string with_signature(std::string_view key, const std::string& text) {
  return text + to_hex(hmac_of(without_bom(key), text)).substr(0, signature_digits);
}

using Record = std::shared_ptr<const Organisation::State>;

// Null if the seller has no record.
Task<Record> record_of(Invocation call, UserId seller) {
  const auto read = co_await attempt(read_organisation(call, seller));
  if (read) co_return read->state;
  if (is(read.error(), Rejection::not_found)) co_return Record{};
  co_return std::unexpected{read.error()};
}

Answered<Principal> in_role(Principal caller, const Organisation::State& organisation,
                            MemberRole role) {
  if (organisation.standing.is_dissolved) return caller;
  if (organisation.is_blocked()) return rejected_as(Rejection::organisation_blocked);
  caller.membership = SellerRole{organisation.seller, role};
  return caller;
}

}  // namespace
}  // namespace membership

Task<> require_second_factor(Invocation call) {
  const auto account = co_await call.market.accounts.account_of(call.user());
  if (!account.state.second_factor) co_return rejected_as(Rejection::second_factor_missing);
  co_return {};
}

Task<Principal> caller_at(Invocation call, UserId seller) {
  Principal& caller = call.caller;
  if (!caller.user || caller.user == seller) co_return caller;
  if (caller.membership && caller.membership->seller == seller) co_return caller;
  const auto record = co_await membership::record_of(call, std::move(seller));
  const Organisation::Member* member = record ? record->member(*caller.user) : nullptr;
  if (!member) co_return caller;
  if (record->needs_second_factor) co_await require_second_factor(call);
  co_return membership::in_role(caller, *record, member->role);
}

Task<Principal> authorise(Invocation call, Action action, UserId seller) {
  if (may(call.caller, action, seller)) co_return call.caller;
  auto caller = co_await caller_at(call, seller);
  if (may(caller, action, seller)) co_return caller;
  co_return refusal_for(caller, seller);
}

std::unexpected<Refusal> refusal_for(const Principal& caller, const UserId& seller) {
  const bool is_member = caller.membership && caller.membership->seller == seller;
  return rejected_as(is_member ? Rejection::role_forbids : Rejection::not_owner);
}

std::string api_key_token(std::string_view key, const UserId& seller, std::string_view secret) {
  using namespace membership;
  return with_signature(
      key, std::string{key_prefix} + seller.text + to_hex(secret).substr(0, secret_digits));
}

bool was_issued_as_api_key(std::string_view key, std::string_view token) {
  using namespace membership;
  const std::string expected = with_signature(key, std::string{token.substr(0, signed_size)});
  return is_api_key(token) && api_key_digest(token) == api_key_digest(expected);
}

std::string api_key_digest(std::string_view token) { return hmac_of("API key", token); }

bool is_api_key(std::string_view token) { return token.starts_with(membership::key_prefix); }

Task<Principal> holder_of_api_key(Invocation call, std::string token) {
  using namespace membership;
  if (token.size() != signed_size + signature_digits) co_return rejected_as(Rejection::not_owner);
  const UserId seller{token.substr(key_prefix.size(), seller_digits)};
  const auto record = co_await record_of(call, seller);
  if (!record) co_return rejected_as(Rejection::not_owner);
  const std::string digest = api_key_digest(token);
  for (const Organisation::ApiKey& key : record->keys)
    if (key.digest == digest && !record->has_blocked(key.by))
      co_return in_role({}, *record, key.role);
  co_return rejected_as(Rejection::not_owner);
}

std::unexpected<Refusal> not_the_venue() {
  return rejected_as(Rejection::seller_not_approved, phrase("This shop sells only its own shows"));
}

Task<> require_approval(Invocation call, UserId seller, std::string organizer) {
  if (!call.market.rules.sellers_need_approval) co_return {};
  const auto record = co_await membership::record_of(call, std::move(seller));
  if (call.market.rules.is_venue) {
    if (record && record->standing.is_approved) co_return {};
    co_return not_the_venue();
  }
  if (!record)
    co_return rejected_as(Rejection::seller_not_approved,
                          phrase("Give your organisation a name, so that the shop can approve it"));
  if (!record->standing.is_approved) co_return rejected_as(Rejection::seller_not_approved);
  if (organizer.empty() || organizer == record->name) co_return {};
  co_return rejected_as(Rejection::seller_not_approved,
                        phrase("The organizer must be your approved name: {0}", record->name));
}

Task<std::string> name_of_seller(Invocation call, UserId seller) {
  const auto record = co_await membership::record_of(call, std::move(seller));
  co_return record ? record->name : std::string{};
}

Task<SellerStatus> status_of_seller(Invocation call, UserId seller) {
  const auto status = [](bool is_blocked, bool is_closed) {
    if (is_blocked) return SellerStatus::blocked;
    return is_closed ? SellerStatus::closed : SellerStatus::active;
  };
  const auto record = co_await membership::record_of(call, seller);
  if (record && !record->is_personal)
    co_return status(record->is_blocked(), record->standing.is_dissolved);
  const auto account = co_await attempt(call.market.accounts.account_of(seller));
  if (account) co_return status(account->state.blocked, account->state.closed);
  if (is(account.error(), Rejection::not_found)) co_return SellerStatus::active;
  co_return std::unexpected{account.error()};
}

}  // namespace usher
