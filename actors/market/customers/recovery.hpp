// Giving an account or an organisation to the person it belongs to. Each call can be repeated.
#pragma once

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/domain/organisations/organisation.hpp"
#include "actors/market/market.hpp"

namespace usher {

// Ends all access that earlier users of the account have granted: invitations, API keys, staff
// links, and the members of its own organisation.
Task<> end_grants(Invocation call, UserId user);

// Records that whoever uses the account reads its mail. With `removes_password`, the reader of the
// mail takes the account from whoever signed up with that address.
Task<Seen<Account>> prove_account(Invocation call, AccountRow account, bool removes_password);

// For the operator. See Organisation::GiveBack; it also revokes the staff links.
Task<Seen<Organisation>> give_back_organisation(Invocation call, UserId seller, UserId owner);

}  // namespace usher
