#include "actors/market/admission/admission_service.hpp"

#include <algorithm>
#include <chrono>
#include <mutex>
#include <utility>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/admission/admission_hosting.hpp"
#include "actors/market/admission/admission_lists.hpp"
#include "actors/market/admission/ticket_code.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/listings/hidden_listings.hpp"
#include "actors/market/listings/ticket_service.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/queries/remote_queries.hpp"

namespace usher {
namespace admission_detail {
namespace {

using Steady = std::chrono::steady_clock;
constexpr std::chrono::milliseconds cache_life{AdmissionService::lag_ms_max};
constexpr std::size_t takedowns_per_page = 5'000;

// A callback that passes a refusal on to `done`, and a value to `next`.
template <class T, class Result, class Next>
Callback<T> on_success(Callback<Result> done, Next next) {
  return [done = std::move(done), next = std::move(next)](Answered<T> answer) {
    if (!answer) return done(tl::unexpected(std::move(answer.error())));
    next(*answer);
  };
}

// Collects the tickets of an order, which are read in parallel.
struct OrderPasses {
  OrderId id;
  UserId user;
  Seen<Order> order;
  Seen<TicketKeys> keys;
  Callback<std::vector<Pass>> done;
  std::vector<LineItem> items;
  std::vector<Answered<Seen<Ticket>>> tickets;
  std::atomic<std::size_t> missing{0};

  [[nodiscard]] Answered<std::vector<Pass>> result() const {
    const bool is_buyer = may(user, Action::view_order, order.state->buyer);
    const Ticket::Claimant claimant{user, is_buyer ? std::optional{id} : std::nullopt};
    std::vector<Pass> passes;
    for (std::size_t i = 0; i < items.size(); ++i) {
      if (!tickets[i]) return tl::unexpected(tickets[i].error());
      const Ticket::State& ticket = *tickets[i]->state;
      if (ticket.hold && ticket.hold->order == id && !ticket.hold->sold)
        return failed_with(Failure::unavailable);  // it is about to record the sale
      const bool is_current = ticket.sale() && ticket.sale()->order == id;
      auto status = is_current ? Pass::Status::transferred : Pass::Status::resold;
      const TicketReturn* returned = order.state->find_return(items[i].ticket);
      if (returned) status = Pass::Status::refunded;
      if (status == Pass::Status::transferred && ticket.belongs_to(claimant)) {
        auto pass = holders_pass(items[i].ticket, ticket, *keys.state);
        if (!pass) return tl::unexpected(pass.error());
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
};

class Service final : public AdmissionService {
 public:
  Service(Market& market, RemoteQueries& queries, const ListReaders& readers, KeyRing& keys)
      : market_(market), queries_(queries), lists_(queries, readers), keys_(keys) {}

  void passes_of(OrderId id, UserId user, TimeMs deadline,
                 Callback<std::vector<Pass>> done) override {
    const auto with_order = [=, this](const Seen<Order>& order) {
      if (order.state->status != Order::Status::complete) {
        if (!may(user, Action::view_order, order.state->buyer))
          return done(rejected_as(Rejection::not_owner));
        return done(std::vector<Pass>{});
      }
      const auto reading = std::make_shared<OrderPasses>();
      reading->id = id;
      reading->user = user;
      reading->order = order;
      reading->done = on_success<std::vector<Pass>>(
          done, [=, this](const std::vector<Pass>& passes) { withhold_codes(user, passes, done); });
      keys_.get(/*may_be_cached=*/true, deadline,
                on_success<Seen<TicketKeys>>(done, [=, this](const Seen<TicketKeys>& ring) {
                  reading->keys = ring;
                  read_tickets(reading, deadline);
                }));
    };
    market_.orders.get(id, deadline, on_success<Seen<Order>>(done, with_order));
  }

  void pass_of(TicketId id, UserId user, TimeMs deadline, Callback<Pass> done) override {
    const auto with_ticket = [=, this](const Seen<Ticket>& ticket) {
      const Ticket::Hold* sale = ticket.state->sale();
      if (!sale || (sale->holder && !may(user, Action::use_ticket, *sale->holder)))
        return done(rejected_as(Rejection::not_owner));
      const auto sign = on_success<Seen<TicketKeys>>(done, [=, this](const Seen<TicketKeys>& ring) {
        const auto pass = holders_pass(id, *ticket.state, *ring.state);
        if (!pass) return done(pass);
        withhold_codes(user, {*pass},
                       on_success<std::vector<Pass>>(
                           done, [done](const std::vector<Pass>& one) { done(one.front()); }));
      });
      if (sale->holder) return keys_.get(/*may_be_cached=*/true, deadline, sign);
      market_.orders.get(sale->order, deadline,
                         on_success<Seen<Order>>(done, [=, this](const Seen<Order>& order) {
                           if (!may(user, Action::view_order, order.state->buyer))
                             return done(rejected_as(Rejection::not_owner));
                           keys_.get(/*may_be_cached=*/true, deadline, sign);
                         }));
    };
    market_.tickets.get(id, deadline, on_success<Seen<Ticket>>(done, with_ticket));
  }

  void withhold_codes(UserId user, std::vector<Pass> passes,
                      Callback<std::vector<Pass>> done) override {
    const auto is_gift = [](const Pass& pass) {
      return !pass.code.empty() && pass.ticket.sale()->transferred;
    };
    if (!market_.rules.transfer_needs_confirmation ||
        std::none_of(passes.begin(), passes.end(), is_gift))
      return done(std::move(passes));
    const auto with_account = [=](const AccountRow& account) {
      std::vector<Pass> shown = passes;
      for (Pass& pass : shown) {
        // Only the mail to its address shows the codes of a closed account.
        if (account.state.confirmed || account.state.closed || !is_gift(pass)) continue;
        pass.code = pass.reference = "";
        pass.status = Pass::Status::unconfirmed;
      }
      done(std::move(shown));
    };
    market_.accounts.account_of(std::move(user), on_success<AccountRow>(done, with_account));
  }

  void tickets(TicketSelection selection, PageRequest page,
               Callback<Page<TicketRow>> done) override {
    if (!all_nodes_read_payment_terms()) return done(failed_with(Failure::unavailable));
    lists_.tickets(std::move(selection), std::move(page), std::move(done));
  }

  KeyRing& keys() override { return keys_; }

  void staff_link(std::string token, TimeMs deadline, Callback<StaffLink> done) override {
    const auto id = door_staff_in(token);
    if (!id || !all_nodes_read_payment_terms()) return done(rejected_as(Rejection::not_found));
    const auto find = [digest = staff_token_digest(token)](
                          const Answered<Seen<DoorStaff>>& all) -> Answered<StaffLink> {
      if (!all) return tl::unexpected(all.error());
      for (const StaffLink& link : all->state->links)
        if (link.digest == digest) return link;
      return rejected_as(Rejection::not_found);
    };
    auto then = [=, this](const Answered<Seen<DoorStaff>>& recent) {
      if (auto link = find(recent)) return done(std::move(link));
      // The link may be newer than this node's copy.
      queries_.door().get<DoorStaff>(
          *id, deadline, [find, done](const Answered<Seen<DoorStaff>>& all) { done(find(all)); });
    };
    queries_.door().get_recent<DoorStaff>(*id, lag_ms_max, deadline, std::move(then));
  }

  void staff(UserId seller, TimeMs deadline, Callback<Seen<DoorStaff>> done) override {
    if (!all_nodes_read_payment_terms()) return done(failed_with(Failure::unavailable));
    queries_.door().get<DoorStaff>(door_staff_of(seller), deadline, std::move(done));
  }

  void change_staff(DoorStaffId record, DoorStaff::Command command, TimeMs deadline,
                    Callback<Seen<DoorStaff>> done) override {
    if (!all_nodes_read_payment_terms()) return done(failed_with(Failure::unavailable));
    queries_.door().ask<DoorStaff>(record, std::move(command), {deadline, {}}, std::move(done));
  }

  void take_down(TicketId id, TimeMs deadline, Callback<Seen<Ticket>> done) override {
    if (!all_nodes_read_payment_terms()) return done(failed_with(Failure::unavailable));
    const auto then = [=, this](const Seen<Ticket>& ticket) {
      hide_listing(id);
      const auto& hold = ticket.state->hold;
      if (!hold || hold->sold) return done(ticket);
      const auto cancel = [=, this, order = hold->order](const Seen<Order>& live) {
        Order::Command end = Order::EndHold{/*by_operator=*/true};
        // tell_of_missed_takedowns() then mails the buyer after the upgrade.
        if (!all_nodes_read(end)) end = Order::Cancel{live.state->buyer};
        market_.orders.ask(order, std::move(end), {deadline, {}},
                           [ticket, done](const Answered<Seen<Order>>& ended) {
                             if (!ended && std::holds_alternative<Failure>(ended.error().why))
                               return done(failed_with(Failure::unknown));
                             done(ticket);
                           });
      };
      market_.orders.get(hold->order, deadline, on_success<Seen<Order>>(done, cancel));
    };
    market_.tickets.ask(id, Ticket::TakeDown{}, {deadline, {}},
                        on_success<Seen<Ticket>>(done, then));
  }

  void missed_takedowns(PageRequest page, Callback<Page<OrderRow>> done) override {
    lists_.missed_takedowns(std::move(page), std::move(done));
  }

  void refresh_takedowns(Callback<std::monostate> done) override {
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
    read_takedowns(AdmissionLists::Takedown::ticket, std::nullopt, asked_at);
  }

 private:
  void read_tickets(const std::shared_ptr<OrderPasses>& reading, TimeMs deadline) {
    reading->items = reading->order.state->items();
    reading->tickets.resize(reading->items.size());
    reading->missing = reading->items.size();
    for (std::size_t i = 0; i < reading->items.size(); ++i)
      market_.tickets.get(reading->items[i].ticket, deadline,
                          [reading, i](Answered<Seen<Ticket>> ticket) {
                            reading->tickets[i] = std::move(ticket);
                            if (--reading->missing == 0) reading->done(reading->result());
                          });
  }

  void read_takedowns(AdmissionLists::Takedown kind, std::optional<std::string> after,
                      Steady::time_point asked_at) {
    auto then = [this, kind, asked_at](const Answered<Page<TicketId>>& page) {
      if (page) {
        for (const TicketId& id : page->rows) hide_listing(id);
        if (page->next) return read_takedowns(kind, page->next, asked_at);
        if (kind == AdmissionLists::Takedown::ticket && all_nodes_read_release_0_4())
          return read_takedowns(AdmissionLists::Takedown::show, std::nullopt, asked_at);
      }
      std::unique_lock lock{mutex_};
      if (page) takedowns_expire_ = asked_at + cache_life;
      const auto waiting = std::exchange(refreshing_, {});
      lock.unlock();
      Answered<std::monostate> outcome;
      if (!page) outcome = tl::unexpected(page.error());
      for (const auto& done : waiting) done(outcome);
    };
    lists_.takedowns(kind, {takedowns_per_page, std::move(after), "takedowns"}, std::move(then));
  }

  Market& market_;
  RemoteQueries& queries_;
  const AdmissionLists lists_;
  KeyRing& keys_;
  std::mutex mutex_;  // guards the members below
  Steady::time_point takedowns_expire_;
  std::vector<Callback<std::monostate>> refreshing_;
};

}  // namespace
}  // namespace admission_detail

Answered<Pass> holders_pass(const TicketId& id, Ticket::State ticket,
                            const TicketKeys::State& keys) {
  Pass pass{id, std::move(ticket), {}, Pass::Status::refunded};
  if (const Ticket::Hold* sale = pass.ticket.sale()) pass.order = sale->order;
  if (const auto code = pass.ticket.valid_code()) {
    if (!keys.signer_of(*code).has_seed()) return failed_with(Failure::unavailable);
    pass.code = TicketCode::sign(keys.signer_of(*code), id, *code).text();
    pass.reference = door_reference(keys, id, pass.ticket);
    pass.status = pass.ticket.resale ? Pass::Status::on_resale : Pass::Status::valid;
    if (pass.ticket.admission) pass.status = Pass::Status::admitted;
  }
  return pass;
}

std::unique_ptr<AdmissionService> make_admission_service(Market& market, RemoteQueries& queries,
                                                         const ListReaders& readers,
                                                         KeyRing& keys) {
  return std::make_unique<admission_detail::Service>(market, queries, readers, keys);
}

template struct Compiled<DoorStaff>;

}  // namespace usher
