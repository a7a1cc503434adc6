// Whom a mail goes to. A request names only a user, whose address is looked up for each attempt.
#pragma once

#include <string>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/domain/sales/contact.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct Recipient {
  std::string email;       // empty if a closing has erased it
  Email name;              // the normalised address
  Account::State account;  // empty if a restore has lost it, for a guest, and for an invitation
  std::string organisation = {};  // its id, if the recipient gets the mail as its owner
  std::optional<OnlineGuest> guest = {};
  std::string guest_page = {};  // the path of a guest's private link
  bool is_lost = false;         // by a restore; `email` is what the gateway has, and may be empty

  [[nodiscard]] std::string language() const {
    return guest ? guest->language : account.language.value_or("");
  }
};

// Rejected as not_found if nobody is to get the mail any more. `order` has caused the mail.
Task<Recipient> recipient_of(Invocation call, MailRequest request,
                             std::optional<OrderId> order = {});

// Adds what the gateway must keep, so that all parties can be mailed after a restore. An address
// that cannot be read stays empty. It fails if the sale cannot be read, and the order's reminder
// then repeats the call.
Task<Order::GatewayCall> with_addresses(Invocation call, Order::GatewayCall intent);

}  // namespace usher
