// What a block does beyond ending the account's sessions. The calls are for the operator, and
// can be repeated after a failure.
#pragma once

#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Stops the account's shows, suspends its listings, withdraws its resales, and ends the unpaid
// orders of all three. Also cancels its own unpaid orders, takes it off waiting lists, and revokes
// its staff links. It blocks the organisations that depend on the account in the same way. An order
// whose payment is in flight is left to finish.
Task<> stop_activity(Invocation call, UserId user);
// The same for what a request has added while the account was being closed. Sold tickets and staff
// links stay as they are.
Task<> stop_late_activity(Invocation call, UserId user);
// Puts the suspended listings back on sale. The seller resumes the shows.
Task<> resume_listings(Invocation call, UserId user);

}  // namespace usher
