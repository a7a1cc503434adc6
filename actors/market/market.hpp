// The shop as routes, simulations and benchmarks see it: one small service for each concern. This
// header only declares them, so a file includes and depends on just the services that it calls.
//
// A service's method returns a Task (core/task.hpp), which any thread may await or start. It gets
// exactly one answer, also on timeout, overload and shutdown. A command is answered when its events
// are durable. Reads are linearizable unless they say otherwise, and an unknown id is rejected as
// not_found.
#pragma once

#include <algorithm>
#include <limits>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/shop_rules.hpp"
#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/permission.hpp"

namespace usher {

class AccountService;
class AdmissionService;
class AllocationService;
class AudienceService;
class AuditLog;
class DeclineLimit;
class FeedService;
class HoldLimits;
class IdentityService;
class InvoiceService;
class LeaderCalls;
class LedgerService;
class MailLimits;
class MailOutbox;
class OrderService;
class OrganisationService;
class PasswordService;
class PaymentService;
class ProductionService;
class RequestKeys;
class ShowService;
class SubscriptionDoor;
class TicketService;
class VenueService;
class VoucherService;
class WaitingRooms;

// The node's clock, and new ids. An order and its payments have the slot of their ticket.
class IdSource {
 public:
  virtual ~IdSource() = default;
  [[nodiscard]] virtual TimeMs now() const = 0;
  [[nodiscard]] virtual TicketId new_ticket_id() = 0;
  [[nodiscard]] virtual OrderId new_order_id(Slot slot) = 0;
  [[nodiscard]] virtual PaymentId new_payment_id(Slot slot) = 0;
};

struct Market {
  IdSource& ids;
  RequestKeys& request_keys;
  MailOutbox& outbox;
  AccountService& accounts;
  PasswordService& passwords;
  AuditLog& audit;
  TicketService& tickets;
  ShowService& shows;
  AllocationService& allocation;
  WaitingRooms& rooms;
  OrderService& orders;
  PaymentService& payments;
  DeclineLimit& declines;
  AdmissionService& admission;
  FeedService& feed;
  SubscriptionDoor& subscriptions;
  HoldLimits& holds;
  LedgerService& ledger;
  OrganisationService& organisations;
  ProductionService& productions;
  VoucherService& vouchers;
  InvoiceService& invoices;
  AudienceService& audience;
  IdentityService& identity;
  LeaderCalls& leaders;
  MailLimits& mail_limits;
  VenueService& venues;
  const ShopRules& rules;

  [[nodiscard]] TimeMs now() const { return ids.now(); }
};

// The first argument of a use case: who calls, and how long each of its steps may take.
struct Invocation {
  Market& market;
  Principal caller;
  DurationMs step_ms = 0;
  TimeMs ends_at = std::numeric_limits<TimeMs>::max();  // no step has a later deadline

  // For a service that has a deadline and no caller.
  [[nodiscard]] static Invocation until(Market& market, TimeMs deadline) {
    return {market, {}, deadline - market.now(), deadline};
  }

  // For use cases that only a signed-in user can start.
  [[nodiscard]] const UserId& user() const { return caller.user.value(); }
  [[nodiscard]] TimeMs deadline() const { return std::min(market.now() + step_ms, ends_at); }
  [[nodiscard]] AskOptions ask_options() const { return {deadline(), std::nullopt}; }
};

}  // namespace usher
