// What a block or a closing does to the user's organisations. Those that depend on the account
// (Organisation::State::depends_on) share its fate. Private to this folder.
#pragma once

#include "actors/market/customers/activity.hpp"

namespace usher::activity {

// Gets the organisation as the user, unless it is the user's own, whose shows are the user's.
using SellerStep = Step (*)(Invocation call, UserId seller);

Step block_organisations(Invocation call, UserId user, SellerStep stop);
Step unblock_organisations(Invocation call, UserId user, SellerStep resume);
// Other members prevent the closing, unless the operator asks for it.
Step prepare_organisations_for_closing(Invocation call, UserId user, SellerStep prepare);
Step leave_organisations(Invocation call, UserId user, SellerStep stop);

}  // namespace usher::activity
