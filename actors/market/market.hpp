// The shop as routes, simulations and benchmarks see it: ask(), get() and list() for any
// aggregate, and a service for each concern that has logic or state of its own. This header only
// declares the services, so a file includes and depends on just those that it calls.
//
// Each call returns a Task, which any thread may await or start. It gets
// exactly one answer, also on timeout, overload and shutdown. A command is answered when its events
// are durable. Reads are linearizable unless they say otherwise, and an unknown id is rejected as
// not_found.
#pragma once

#include <algorithm>
#include <limits>
#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/shop_rules.hpp"
#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/permission.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class AccountService;
class AdmissionService;
class AllocationService;
class AudienceService;
class BuyerLimit;
class DeclineLimit;
class FeedService;
class IdentityService;
class LeaderCalls;
class LedgerService;
class MailLimits;
class MailOutbox;
class OrderService;
class PasswordService;
class PaymentService;
class RemoteQueries;
class RequestKeys;
class ShowService;
class SubscriptionDoor;
class TicketService;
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

// A list (actors/runtime/queries/list_query.hpp) whose context is the runtime. Its header says
// `extern template`, its source instantiates this, and wiring/node.cpp defines it.
template <class Query>
struct CompiledList {
  static void define(RemoteQueries& queries);
  static Task<Page<typename Query::Item>> read(RemoteQueries& queries, Query&& query);
};
struct ListPlan;
class ShardScan;

struct Market {
  Door& door;
  RemoteQueries& queries;
  IdSource& ids;
  RequestKeys& request_keys;
  MailOutbox& outbox;
  AccountService& accounts;
  PasswordService& passwords;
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
  BuyerLimit& holds;
  LedgerService& ledger;
  AudienceService& audience;
  IdentityService& identity;
  LeaderCalls& leaders;
  MailLimits& mail_limits;
  const ShopRules& rules;

  [[nodiscard]] TimeMs now() const { return ids.now(); }

  // Tickets, orders, accounts and shows go through their services instead. The exception is
  // Order::NoteDocument: it cannot end an order, so it need not wait for the order's tickets.
  template <class A>
  Task<Seen<A>> ask(typename A::Key key, typename A::Command command,
                    const AskOptions& options) const {
    return usher::ask<A>(door, std::move(key), std::move(command), options);
  }
  template <class A>
  Task<Seen<A>> get(typename A::Key key, TimeMs deadline) const {
    return usher::get<A>(door, std::move(key), deadline);
  }
  template <class Query>
  Task<Page<typename Query::Item>> list(Query query) const {
    return CompiledList<Query>::read(queries, std::move(query));
  }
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
