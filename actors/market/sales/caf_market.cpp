#include "actors/market/sales/caf_market.hpp"

#include <algorithm>
#include <atomic>
#include <functional>

#include "actors/market/shows/allocation/allocator_hosting.hpp"
#include "actors/market/listings/buyer_queries.hpp"
#include "actors/market/core/event_codec.hpp"
#include "actors/market/listings/question_codec.hpp"
#include "actors/market/shows/show_codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/listings/listings.hpp"
#include "actors/runtime/failures.hpp"

namespace usher {
namespace {

// Of an order that ended longer ago its ticket has heard: it tells it at once, and again after a
// second or so if need be.
constexpr DurationMs told_within_ms = 5 * 60'000;

// How long a list waits until the tickets of its orders have heard of their ends; and how often, as
// it is read again behind that, and further ones may have ended.
constexpr DurationMs tell_ms_max = 5'000;
constexpr int tell_times_max = 3;

// Whoever hears that an order has ended waits so long for the node that counts it. One that is not
// there does not count, and its successor reads the journal.
constexpr DurationMs count_ms_max = 500;

// Thousands stand before this payment: who asked again at once would only add to them.
Refusal not_awaited() {
  Refusal refusal{Failure::unknown, 0, {}};
  refusal.retry_after_ms = 10'000;
  return refusal;
}

// What is certainly not executed takes no place, nor does the repeat of what was bought long ago.
LiveReservations::Outcome outcome_of(const Answered<Seen<Ticket>>& answer) {
  if (answer)
    return answer->state->hold && answer->state->hold->sold ? LiveReservations::Outcome::not_done
                                                            : LiveReservations::Outcome::reserved;
  const auto* failure = std::get_if<Failure>(&answer.error().why);
  return failure && *failure == Failure::unknown ? LiveReservations::Outcome::unknown
                                                 : LiveReservations::Outcome::not_done;
}

// CafMarket::with_ticket for an order of a show.
void when_seats_settled(const Runtime& runtime, OrderId id, const Seen<Order>& order,
                        TimeMs deadline, Callback<Seen<Order>> done) {
  Allocator::Settle settle{id, Order::outcome_for_seats(*order.state)};
  if (runtime.clock.now_ms() - settle.outcome.tickets.back().ended_at >= told_within_ms)
    return done(order);
  auto settled = [order, done = std::move(done)](const Answered<Seen<Allocator>>& heard) {
    if (!heard) return done(failed_with(Failure::unknown));
    done(order);
  };
  send_to_leader(runtime,
                 Ask<Allocator>{{order.state->show->id},
                                std::move(settle),
                                {deadline, std::nullopt},
                                {},
                                exactly_once<Seen<Allocator>>(runtime, std::move(settled))});
}

template <class R>
Page<R> without_checks(Page<TicketChecked<R>> checked) {
  Page<R> page{{}, std::move(checked.next)};
  page.rows.reserve(checked.rows.size());
  for (auto& each : checked.rows) page.rows.push_back(std::move(each.row));
  return page;
}

}  // namespace

CafMarket::CafMarket(const Runtime& runtime, const MarketOptions& options, caf::actor passwords,
                     ScryptParameters scrypt, std::uint64_t id_seed, std::size_t live_per_buyer_max,
                     const ShopLists& lists, PaymentParts payments)
    : door_(runtime, id_seed),
      lists_(lists),
      live_per_show_max_(live_per_buyer_max),
      payments_(*this, door_, options, std::move(payments)),
      options_(options),
      passwords_(std::move(passwords)),
      scrypt_(scrypt),
      live_(std::make_shared<const BuyerLimit>(passwords_.home_system(), lists.remote(),
                                               live_per_buyer_max)) {}

// ---- ids

TicketId CafMarket::new_ticket_id() { return door_.new_id<TicketId>(); }
OrderId CafMarket::new_order_id(Slot slot) { return door_.new_id<OrderId>(slot); }
PaymentId CafMarket::new_payment_id(Slot slot) { return door_.new_id<PaymentId>(slot); }

// ---- commands

// An order that has ended stands in two streams: its own, and its ticket's, which follows by a
// message. Whoever hears of the end hears it when both are done, so that every later read, of the
// ticket, lists, histories or the feed, shows it (read your own writes).
Callback<Seen<Order>> CafMarket::with_ticket(OrderId id, TimeMs deadline,
                                             Callback<Seen<Order>> done) const {
  return [&runtime = door_.runtime(), id, deadline = KeptDeadline{deadline, now()},
          done = std::move(done)](Answered<Seen<Order>> answer) mutable {
    if (!answer || !answer->state->has_ended()) return done(std::move(answer));
    if (answer->state->show)
      return when_seats_settled(runtime, id, *answer, deadline.seen_at(runtime.clock.now_ms()),
                                std::move(done));
    const auto outcome = Order::outcome_for_ticket(*answer->state);
    if (runtime.clock.now_ms() - outcome.ended_at >= told_within_ms) return done(std::move(answer));
    const TicketId ticket = outcome.ticket;
    // What the order itself has told it, or is about to: repeats change nothing.
    Ticket::Command command = ticket_command(id, outcome);
    auto told = [answer = std::move(answer),
                 done = std::move(done)](Answered<Seen<Ticket>> heard) mutable {
      // Whatever became of that, the order's own end is durable.
      if (!heard && std::holds_alternative<Failure>(heard.error().why))
        return done(failed_with(Failure::unknown));
      done(std::move(answer));
    };
    Ask<Ticket> ask{
        ticket, std::move(command), {}, {}, exactly_once<Seen<Ticket>>(runtime, std::move(told))};
    ask.options.deadline = deadline.seen_at(runtime.clock.now_ms());
    send_to_leader(runtime, std::move(ask));
  };
}

void CafMarket::ask(TicketId id, Ticket::Command command, AskOptions options,
                    Callback<Seen<Ticket>> done) {
  if (auto* reservation = std::get_if<Ticket::Reserve>(&command); reservation && live_->is_on())
    return reserve(id, std::move(*reservation), options, std::move(done));
  door_.ask<Ticket>(id, std::move(command), options, {}, std::move(done));
}

void CafMarket::reserve(TicketId id, Ticket::Reserve reservation, AskOptions options,
                        Callback<Seen<Ticket>> done) {
  if (!door_.runtime().forwarding)
    return count_and_reserve(id, std::move(reservation), options, std::move(done));
  const Slot slot = slot_of_buyer(reservation.buyer);
  door_.question(slot, encode_question(ReserveFor{id, std::move(reservation), options.if_version}),
                 options.deadline, [done = std::move(done)](Answered<Told> answer) {
                   done(seen_in<Ticket>(std::move(answer)));
                 });
}

void CafMarket::answer(const std::string& question, TimeMs deadline, Callback<Told> done) {
  auto asked = decode_question(question);
  if (!asked) return done(failed_with(Failure::unavailable));
  if (const auto* over = std::get_if<OrderEnded>(&*asked)) {
    live_->ended(over->order);
    return done(Told{});
  }
  auto& wanted = std::get<ReserveFor>(*asked);
  count_and_reserve(wanted.ticket, std::move(wanted.reservation), {deadline, wanted.if_version},
                    [done = std::move(done)](const Answered<Seen<Ticket>>& answer) {
                      done(told<Ticket>(answer));
                    });
}

void CafMarket::count_and_reserve(TicketId id, Ticket::Reserve reservation, AskOptions options,
                                  Callback<Seen<Ticket>> done, bool is_sure) {
  using Claim = LiveReservations::Claim;
  const Runtime& runtime = door_.runtime();
  const UserId buyer = reservation.buyer;
  const OrderId order = reservation.order;
  const Epoch epoch =
      runtime.forwarding ? runtime.epochs[runtime.shards.shard_of(slot_of_buyer(buyer))].load() : 0;
  // Not led here yet, or no longer: what it knows of the buyer may be of any time.
  if (runtime.forwarding && epoch == 0) return done(failed_with(Failure::unavailable));
  live_->claim(
      buyer, order,
      [this, id, reservation = std::move(reservation), options, done = std::move(done), is_sure,
       deadline = KeptDeadline{options.deadline, now()},
       trace = current_trace()](Claim claim) mutable {
        const Tracing tracing{trace};  // several may wait for what one of them has read
        options.deadline = deadline.seen_at(now());
        switch (claim) {
          case Claim::too_many:
            if (!is_sure) return count_again(id, std::move(reservation), options, std::move(done));
            return done(tl::unexpected(Refusal{Rejection::too_many_reservations, 0, {}}));
          case Claim::unavailable:
            return done(failed_with(Failure::unavailable));
          case Claim::granted:
            done = [live = live_, user = reservation.buyer, claimed = reservation.order,
                    then = std::move(done)](Answered<Seen<Ticket>> answer) {
              live->conclude(user, claimed, outcome_of(answer));
              then(std::move(answer));
            };
        }
        door_.ask<Ticket>(id, std::move(reservation), options, {}, std::move(done));
      },
      epoch);
}

// What is counted follows the feed of this node, and the buyer may be ahead of that: he has read,
// maybe at another node, that an order of his has run out. So nobody is refused by hearsay, unless
// he asks so much that he fills the line by himself. It is in his name: who is refused all day
// keeps no list from anybody else.
void CafMarket::count_again(TicketId id, Ticket::Reserve reservation, AskOptions options,
                            Callback<Seen<Ticket>> done) {
  const UserId buyer = reservation.buyer;
  auto then = [this, id, reservation = std::move(reservation), options,
               deadline = KeptDeadline{options.deadline, now()},
               done = std::move(done)](const Answered<std::monostate>& counted) mutable {
    if (!counted && counted.error().why != decltype(Refusal::why){Failure::overloaded})
      return done(tl::unexpected(counted.error()));
    options.deadline = deadline.seen_at(now());
    count_and_reserve(id, reservation, options, done, /*is_sure=*/true);
  };
  live_->recount(buyer, std::move(then));
}

Callback<Seen<Order>> CafMarket::noting_the_end(OrderId id, Callback<Seen<Order>> done) {
  if (!live_->is_on()) return done;
  const Runtime& runtime = door_.runtime();
  if (runtime.forwarding)
    return [&runtime, id, done = std::move(done)](Answered<Seen<Order>> answer) {
      if (!answer || !answer->state->has_ended()) return done(std::move(answer));
      const Slot slot = slot_of_buyer(answer->state->buyer);
      const Callback<Told> counted = [answer = std::move(answer), done](const Answered<Told>&) {
        done(answer);
      };
      runtime.forwarding->ask_door(slot, encode_question(OrderEnded{id}),
                                   runtime.clock.now_ms() + count_ms_max, /*is_repeatable=*/true,
                                   exactly_once<Told>(runtime, counted));
    };
  return [live = live_, id, done = std::move(done)](Answered<Seen<Order>> answer) {
    if (answer && answer->state->has_ended()) live->ended(id);
    done(std::move(answer));
  };
}

void CafMarket::see(const std::vector<FeedRecord>& records) {
  if (!live_->is_on()) return;
  for (const auto& [seq, record] : records) {
    const auto type = static_cast<RecordType>(record.type);
    if (type == RecordType::order_cancelled || type == RecordType::order_paid) {
      if (const auto order = key_of<Order>(record.stream)) live_->ended(*order);
    } else if (type == RecordType::ticket_released || type == RecordType::ticket_sold) {
      // Until its ticket has heard of the end, the repeat of a reservation is taken for a live one.
      const auto event = decode_event<Ticket>(record.type, record.schema, record.payload);
      if (!event) continue;
      if (const auto* released = std::get_if<Ticket::Released>(&*event))
        live_->ended(released->order);
      else if (const auto* sold = std::get_if<Ticket::Sold>(&*event))
        live_->ended(sold->order);
    }
  }
}

void CafMarket::ask(OrderId id, Order::Command command, AskOptions options,
                    Callback<Seen<Order>> done) {
  ask_until(id, std::move(command), std::nullopt, options, std::move(done));
}
void CafMarket::ask_until(OrderId id, Order::Command command, std::optional<PaymentId> awaited,
                          AskOptions options, Callback<Seen<Order>> done) {
  auto when_both = with_ticket(id, options.deadline, std::move(done));
  const auto until = awaited ? std::optional{PaymentSettled{*awaited}} : std::nullopt;
  door_.ask<Order>(id, std::move(command), options, until,
                   noting_the_end(id, std::move(when_both)));
}
void CafMarket::ask(Email id, Account::Command command, AskOptions options,
                    Callback<Seen<Account>> done) {
  door_.ask<Account>(std::move(id), std::move(command), options, {}, std::move(done));
}
void CafMarket::ask(RequestKeyId id, RequestKey::Command command, AskOptions options,
                    Callback<Seen<RequestKey>> done) {
  door_.ask<RequestKey>(id, std::move(command), options, {}, std::move(done));
}

void CafMarket::allocate(ShowId show, Allocator::Command command, TimeMs deadline,
                         Callback<Seen<Allocator>> done) {
  if (!all_nodes_read_shows()) return done(failed_with(Failure::unavailable));
  if (auto* hold = std::get_if<Allocator::Hold>(&command))
    hold->live_orders_max = live_per_show_max_;
  door_.ask<Allocator>({show}, std::move(command), {deadline, std::nullopt}, std::move(done));
}

void CafMarket::pay(OrderId id, Order::StartPayment start, AskOptions options,
                    Callback<Seen<Order>> done) {
  auto then = [this, id, options, deadline = KeptDeadline{options.deadline, now()},
               done = std::move(done)](Answered<Order::StartPayment> complete) mutable {
    if (!complete) return done(tl::unexpected(std::move(complete.error())));
    options.deadline = deadline.seen_at(now());
    start_payment(id, *std::move(complete), options, std::move(done));
  };
  payments_.add_terms(id, std::move(start), options.deadline, std::move(then));
}

// Who waits has a place among the requests in flight all the time, and the gateway may be slow for
// thousands. So only some wait: the others' payments go their way as well, and are looked at again.
void CafMarket::start_payment(OrderId id, Order::StartPayment start, AskOptions options,
                              Callback<Seen<Order>> done) {
  const PaymentId payment = start.payment;
  const bool waits = awaited_->fetch_add(1) < options_.payments_awaited_max;
  if (!waits) awaited_->fetch_sub(1);
  auto judge = [payment, waits, awaited = awaited_,
                done = std::move(done)](Answered<Seen<Order>> answer) {
    if (waits) awaited->fetch_sub(1);
    if (!answer) return done(std::move(answer));
    if (!PaymentSettled{payment}.holds(*answer)) return done(tl::unexpected(not_awaited()));
    const auto* found = answer->state->find_payment(payment);
    if (found->status == Order::PaymentStatus::captured || found->is_challenged())
      return done(std::move(answer));
    Refusal refusal{Rejection::payment_declined, answer->version, {}};
    explain_decline(refusal, *found);
    done(tl::unexpected(std::move(refusal)));
  };
  ask_until(id, std::move(start), waits ? std::optional{payment} : std::nullopt, options,
            std::move(judge));
}

// ---- reads

void CafMarket::get(TicketId id, TimeMs deadline, Callback<Seen<Ticket>> done) {
  door_.get<Ticket>(id, deadline, std::move(done));
}
void CafMarket::get(OrderId id, TimeMs deadline, Callback<Seen<Order>> done) {
  door_.get<Order>(id, deadline, with_ticket(id, deadline, std::move(done)));
}
void CafMarket::get(Email id, TimeMs deadline, Callback<Seen<Account>> done) {
  door_.get<Account>(std::move(id), deadline, std::move(done));
}

std::optional<Seen<Ticket>> CafMarket::peek(const TicketId& id) const {
  return door_.peek<Ticket>(id);
}
void CafMarket::get_recent(Email id, DurationMs lag_ms_max, TimeMs deadline,
                           Callback<Seen<Account>> done) {
  get_recent_account(lists_.remote(), std::move(id), lag_ms_max, deadline, std::move(done));
}
void CafMarket::get_stale(TicketId id, TimeMs deadline, Callback<Seen<Ticket>> done) {
  door_.get_stale<Ticket>(id, deadline, std::move(done));
}

void CafMarket::tickets_for_sale(TicketSearch search, Callback<Page<TicketRow>> done) {
  lists_.tickets_for_sale(std::move(search), std::move(done));
}
void CafMarket::tickets_of(UserId owner, PageRequest page, Callback<Page<TicketRow>> done) {
  lists_.tickets_of(std::move(owner), std::move(page), std::move(done));
}
void CafMarket::when_told(const std::vector<OrderRow>& orders, std::function<void()> then) const {
  const auto left = std::make_shared<std::atomic<std::size_t>>(orders.size());
  const Callback<Seen<Order>> told = [left, then = std::move(then)](const Answered<Seen<Order>>&) {
    if (left->fetch_sub(1) == 1) then();
  };
  for (const OrderRow& row : orders)
    with_ticket(row.id, now() + tell_ms_max,
                told)(Seen<Order>{row.version, std::make_shared<const Order::State>(row.state)});
}

// Whoever reads here that an order has ended is behind its ticket's release, too.
void CafMarket::orders_of(UserId buyer, PageRequest page, Callback<Page<OrderRow>> done) {
  list_orders(std::move(buyer), std::move(page), tell_times_max, std::move(done));
}
void CafMarket::list_orders(UserId buyer, PageRequest page, int times,
                            Callback<Page<OrderRow>> done) {
  auto then = [this, buyer, page, times,
               done = std::move(done)](Answered<Page<TicketChecked<OrderRow>>> checked) {
    if (!checked) return done(tl::unexpected(std::move(checked.error())));
    std::vector<OrderRow> untold;
    for (const auto& each : checked->rows)
      if (each.is_ticket_behind) untold.push_back(each.row);
    if (untold.empty() || times == 0) return done(without_checks(*std::move(checked)));
    when_told(untold, [=, this] { list_orders(buyer, page, times - 1, done); });
  };
  lists_.orders_of(std::move(buyer), std::move(page), now() - told_within_ms, std::move(then));
}

void CafMarket::unsettled(PageRequest page, Callback<Page<UnsettledRow>> done) {
  lists_.unsettled(std::move(page), std::move(done));
}
void CafMarket::history(TicketId id, Piece piece,
                        Callback<std::vector<HistoryEntry<Ticket>>> done) {
  lists_.history(id, std::move(piece), std::move(done));
}
void CafMarket::history(OrderId id, Piece piece, Callback<std::vector<HistoryEntry<Order>>> done) {
  read_history(id, std::move(piece), tell_times_max, std::move(done));
}
void CafMarket::read_history(OrderId id, Piece piece, int times,
                             Callback<std::vector<HistoryEntry<Order>>> done) {
  using Checked = Page<TicketChecked<HistoryEntry<Order>>>;
  auto then = [this, id, piece, times, done = std::move(done)](Answered<Checked> checked) {
    if (!checked) return done(tl::unexpected(std::move(checked.error())));
    if (checked->rows.empty() || !checked->rows.back().is_ticket_behind || times == 0)
      return done(without_checks(*std::move(checked)).rows);
    const auto& last = checked->rows.back().row;
    when_told({{id, last.version, last.state}},
              [=, this] { read_history(id, piece, times - 1, done); });
  };
  lists_.history(id, std::move(piece), now() - told_within_ms, std::move(then));
}

void CafMarket::feed(Piece piece, Callback<std::vector<FeedEntry>> done) {
  door_.feed(std::move(piece), [done = std::move(done)](Answered<std::vector<FeedRecord>> records) {
    if (!records) return done(tl::unexpected(std::move(records.error())));
    std::vector<FeedEntry> entries;
    entries.reserve(records->size());
    for (const auto& record : *records) entries.push_back(feed_entry(record));
    done(std::move(entries));
  });
}

// ---- passwords

void CafMarket::hash_password(const std::string& client, std::string password,
                              Callback<std::string> done) {
  door_.run(passwords_, client, std::move(done),
            [password = std::move(password), scrypt = scrypt_]() -> Answered<std::string> {
              auto hash = usher::hash_password(password, random_salt(), scrypt);
              if (hash.empty()) return failed_with(Failure::unavailable);
              return hash;
            });
}
void CafMarket::verify_password(const std::string& client, std::string password, std::string hash,
                                std::function<bool()> is_wanted, Callback<bool> done) {
  door_.run(passwords_, client, std::move(done),
            [password = std::move(password), hash = std::move(hash),
             is_wanted = std::move(is_wanted), scrypt = scrypt_]() -> Answered<bool> {
              return is_wanted() && usher::verify_password(password, hash, scrypt);
            });
}

}  // namespace usher
