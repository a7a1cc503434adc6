// What the shop's aggregates want to be reminded of.
#pragma once

#include <cstdint>

#include "actors/runtime/model/reminder.hpp"

namespace usher {

enum class ReminderName : std::uint8_t {
  expire = 1,         // the order's deadline
  settle = 2,         // a charge was started: ask the gateway (again) until its outcome is definite
  tell_ticket = 3,    // the order has ended: tell its ticket until that has recorded it
  refund = 4,         // money came for an order that can't be completed: give it back
  look_up = 5,        // the operator wrote a payment off: look until nothing can have been charged
  poll = 6,           // routine follow-up: an open challenge, an intent to cancel, a pending refund
  recheck = 7,        // look again for a charge that the gateway could not find
  clear = 8,          // the order's tickets and their other sales have to follow a change
  release = 9,        // the order's proceeds are due
  show_work = 20,     // a show was cancelled: go on until all its orders are refunded
  follow_up = 21,     // a show has changed: go on until its tickets and orders have followed
  pay_reseller = 10,  // a ticket was resold: tell the reseller's order until it has recorded that
  closing = 11,       // an account was closed: check it until nothing needs its address
  check_holders = 12,   // a ticket came back: find out whether its holder still has an account
  invitation = 13,      // an invitation to an organisation expires
  pay_later = 14,       // remind the buyer of an order that is paid later, or end it
  erase_answers = 15,   // the period for which an order keeps its answers is over
  await_funds = 16,     // a refund waits until the shop's balance at the gateway covers it
  follow_baskets = 17,  // ask how a basket has ended, or tell a source what goes back to it
  update_dates = 22,    // a production has changed: go on until all its shows have followed
  check_uses = 23,      // a code has reserved uses: find out how their orders ended
};

// The event that sets such a reminder sets off its effect too, so the reminder is for the second
// time and those after it.
[[nodiscard]] constexpr bool repeats_an_effect(ReminderName name) {
  return name != ReminderName::expire && name != ReminderName::recheck &&
         name != ReminderName::release && name != ReminderName::closing &&
         name != ReminderName::check_holders && name != ReminderName::invitation &&
         name != ReminderName::check_uses && name != ReminderName::pay_later &&
         name != ReminderName::erase_answers;
}

// Money of somebody's is at stake until it is cleared: its time is since when.
[[nodiscard]] constexpr bool is_about_money(ReminderName name) {
  return name == ReminderName::settle || name == ReminderName::refund ||
         name == ReminderName::look_up;
}

}  // namespace usher
