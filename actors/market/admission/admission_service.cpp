#include "actors/market/admission/admission_service.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <mutex>
#include <utility>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/admission/admission_hosting.hpp"
#include "actors/market/admission/ticket_code.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/hidden_listings.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

namespace usher {
namespace admission_detail {
namespace {

constexpr std::chrono::milliseconds cache_life{AdmissionService::lag_ms_max};
constexpr std::size_t takedowns_per_page = 5'000;

// A buyer's page, mail and download need the same codes within moments, and a signature costs as
// much as a whole order. It depends only on the three values that are compared here.
TicketCode signed_code(const SigningKey& key, const TicketId& ticket, const CodeId& id) {
  constexpr std::size_t kept_codes_max = 2'039;
  struct Kept {
    decltype(SigningKey::public_key) signer{};
    TicketCode code;
  };
  static std::mutex mutex;  // guards `kept`
  static std::array<Kept, kept_codes_max> kept;
  Kept& place = kept[std::hash<TicketId>{}(ticket) % kept_codes_max];
  std::unique_lock lock{mutex};
  if (place.signer == key.public_key && place.code.ticket == ticket && place.code.id == id)
    return place.code;
  lock.unlock();
  const TicketCode code = TicketCode::sign(key, ticket, id);
  lock.lock();
  place = {key.public_key, code};
  return code;
}

// The passes of a complete order, as `user` may see them.
Answered<std::vector<Pass>> passes_in(const OrderId& id, const Order::State& order,
                                      const UserId& user, const std::vector<Seen<Ticket>>& tickets,
                                      const TicketKeys::State& keys) {
  const std::vector<LineItem> items = order.items();
  const bool is_buyer = may(user, Action::view_order, order.buyer);
  const Ticket::Claimant claimant{user, is_buyer ? std::optional{id} : std::nullopt};
  std::vector<Pass> passes;
  for (std::size_t i = 0; i < order.places(); ++i) {
    const Ticket::State& ticket = *tickets.at(i).state;
    if (ticket.hold && ticket.hold->order == id && !ticket.hold->sold)
      return failed_with(Failure::unavailable);  // it is about to record the sale
    const bool is_current = ticket.sale() && ticket.sale()->order == id;
    auto status = is_current ? Pass::Status::transferred : Pass::Status::resold;
    const TicketReturn* returned = order.find_return(items[i].ticket);
    if (returned) status = Pass::Status::refunded;
    if (status == Pass::Status::transferred && ticket.belongs_to(claimant)) {
      auto pass = holders_pass(items[i].ticket, ticket, keys);
      if (!pass) return std::unexpected(pass.error());
      if (order.season() && is_buyer) pass->season = order.season()->name;
      passes.push_back(*std::move(pass));
    } else if (is_buyer) {
      Ticket::State as_bought;
      as_bought.listing = {ticket.listing.owner, items[i].title, items[i].price,
                           ticket.listing.show};
      as_bought.seat = ticket.seat;
      passes.push_back({items[i].ticket, std::move(as_bought), {}, status, id});
      if (returned && returned->void_reason) passes.back().void_reason = *returned->void_reason;
    }
  }
  if (passes.empty()) return rejected_as(Rejection::not_owner);
  return passes;
}

}  // namespace
}  // namespace admission_detail

AdmissionService::AdmissionService(Market& market, RemoteQueries& queries,
                                   const ListReaders& readers, KeyRing& keys)
    : market_(market), queries_(queries), readers_(readers), keys_(keys) {
  define_queries();
}

Task<std::vector<Pass>> AdmissionService::passes_of(OrderId id, UserId user, TimeMs deadline) {
  auto found = co_await order_with_tickets(Invocation::until(market_, deadline), id);
  co_return co_await passes_of(id, std::move(found), std::move(user), deadline);
}

Task<std::vector<Pass>> AdmissionService::passes_of(OrderId id, OrderWithTickets found, UserId user,
                                                    TimeMs deadline) {
  const Seen<Order>& order = found.order;
  if (order.state->status != Order::Status::complete) {
    if (!may(user, Action::view_order, order.state->buyer))
      co_return rejected_as(Rejection::not_owner);
    co_return std::vector<Pass>{};
  }
  test_sales_.learn(id, *order.state);
  const auto ring = co_await keys_.get(/*may_be_cached=*/true, deadline);
  auto passes =
      co_await admission_detail::passes_in(id, *order.state, user, found.tickets, *ring.state);
  co_return co_await withhold_codes(std::move(user), std::move(passes));
}

Task<Pass> AdmissionService::pass_of(TicketId id, UserId user, TimeMs deadline) {
  const auto ticket = co_await market_.tickets.get(id, deadline);
  const Ticket::Hold* sale = ticket.state->sale();
  if (!sale || (sale->holder && !may(user, Action::use_ticket, *sale->holder)))
    co_return rejected_as(Rejection::not_owner);
  if (!sale->holder) {
    const auto order = co_await market_.orders.get(sale->order, deadline);
    if (!may(user, Action::view_order, order.state->buyer))
      co_return rejected_as(Rejection::not_owner);
  }
  const auto ring = co_await keys_.get(/*may_be_cached=*/true, deadline);
  auto pass = co_await holders_pass(id, *ticket.state, *ring.state);
  std::vector<Pass> one;
  one.push_back(std::move(pass));
  auto shown = co_await withhold_codes(std::move(user), std::move(one));
  co_return std::move(shown.front());
}

Task<std::vector<Pass>> AdmissionService::withhold_codes(UserId user, std::vector<Pass> passes) {
  const auto is_gift = [](const Pass& pass) {
    return !pass.code.empty() && pass.ticket.sale()->transferred;
  };
  if (!market_.rules.can_prove || std::none_of(passes.begin(), passes.end(), is_gift))
    co_return std::move(passes);
  const auto account = co_await market_.accounts.account_of(std::move(user));
  for (Pass& pass : passes) {
    // Only the mail to its address shows the codes of a closed account.
    if (account.state.confirmed || account.state.closed || !is_gift(pass)) continue;
    pass.code = pass.reference = "";
    pass.status = Pass::Status::unconfirmed;
  }
  co_return std::move(passes);
}

Task<StaffLink> AdmissionService::staff_link(std::string token, TimeMs deadline) {
  const auto id = door_staff_in(token);
  if (!id) co_return rejected_as(Rejection::not_found);
  const auto find =
      [digest = staff_token_digest(token)](const Seen<DoorStaff>& all) -> Answered<StaffLink> {
    for (const StaffLink& link : all.state->links)
      if (link.digest == digest) return link;
    return rejected_as(Rejection::not_found);
  };
  Door& door = queries_.door();
  const auto recent =
      co_await attempt(usher::get_recent<DoorStaff>(door, *id, lag_ms_max, deadline));
  if (auto link = recent.and_then(find)) co_return link;
  // The link may be newer than this node's copy.
  const auto current = co_await usher::get<DoorStaff>(door, *id, deadline);
  co_return find(current);
}

Task<Seen<DoorStaff>> AdmissionService::staff(UserId seller, TimeMs deadline) {
  return usher::get<DoorStaff>(queries_.door(), door_staff_of(seller), deadline);
}

Task<Seen<DoorStaff>> AdmissionService::change_staff(DoorStaffId record, DoorStaff::Command command,
                                                     TimeMs deadline) {
  return usher::ask<DoorStaff>(queries_.door(), record, std::move(command), {deadline, {}});
}

Task<Seen<Ticket>> AdmissionService::take_down(TicketId id, TimeMs deadline) {
  const AskOptions options{deadline, {}};
  const auto ticket = co_await market_.tickets.ask(id, Ticket::TakeDown{}, options);
  hide_listing(id);
  const auto& hold = ticket.state->hold;
  if (!hold || hold->sold) co_return ticket;
  const Order::Command end = Order::EndHold{/*by_operator=*/true};
  const auto ended = co_await attempt(market_.orders.ask(hold->order, end, options));
  if (!ended && std::holds_alternative<Failure>(ended.error().why))
    co_return failed_with(Failure::unknown);
  co_return ticket;
}

Task<> AdmissionService::refresh_takedowns() {
  return from_callback<std::monostate>(
      [this](Callback<std::monostate> done) { join_refresh(std::move(done)); });
}

// Concurrent callers share one read.
void AdmissionService::join_refresh(Callback<std::monostate> done) {
  if (queries_.holds_all() && queries_.door().runtime().journal.has_feed())
    return done(std::monostate{});
  const auto asked_at = Steady::now();
  std::unique_lock lock{mutex_};
  if (asked_at < takedowns_expire_) {
    lock.unlock();
    return done(std::monostate{});
  }
  refreshing_.push_back(std::move(done));
  if (refreshing_.size() > 1) return;
  lock.unlock();
  read_all_takedowns().start([this, asked_at](const Answered<std::monostate>& outcome) {
    end_refresh(asked_at, outcome);
  });
}

void AdmissionService::end_refresh(Steady::time_point asked_at,
                                   const Answered<std::monostate>& outcome) {
  std::unique_lock lock{mutex_};
  if (outcome) takedowns_expire_ = asked_at + admission_detail::cache_life;
  const auto waiting = std::exchange(refreshing_, {});
  lock.unlock();
  for (const auto& done : waiting) done(outcome);
}

Task<> AdmissionService::read_all_takedowns() {
  co_await read_takedowns(Takedown::ticket);
  co_await read_takedowns(Takedown::show);
  co_return {};
}

Task<> AdmissionService::read_takedowns(Takedown kind) {
  PageRequest wanted{admission_detail::takedowns_per_page, {}, "takedowns"};
  do {
    const auto page = co_await takedowns(kind, wanted);
    for (const TicketId& id : page.rows) hide_listing(id);
    wanted.after = page.next;
  } while (wanted.after);
  co_return {};
}

Answered<Pass> holders_pass(const TicketId& id, Ticket::State ticket,
                            const TicketKeys::State& keys) {
  Pass pass{id, std::move(ticket), {}, Pass::Status::refunded};
  if (const Ticket::Hold* sale = pass.ticket.sale()) pass.order = sale->order;
  if (const auto code = pass.ticket.valid_code()) {
    if (!keys.signer_of(*code).has_seed()) return failed_with(Failure::unavailable);
    pass.code = admission_detail::signed_code(keys.signer_of(*code), id, *code).text();
    pass.reference = door_reference(keys, id, pass.ticket);
    pass.status = pass.ticket.resale ? Pass::Status::on_resale : Pass::Status::valid;
    if (pass.ticket.admission) pass.status = Pass::Status::admitted;
  }
  return pass;
}

template struct Compiled<DoorStaff>;

}  // namespace usher
