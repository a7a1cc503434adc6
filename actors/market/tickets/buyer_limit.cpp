#include "actors/market/tickets/buyer_limit.hpp"

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <deque>
#include <limits>
#include <memory>
#include <utility>
#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/tickets/buyer_queries.hpp"
#include "actors/market/tickets/listings.hpp"
#include "actors/market/tickets/live_reservations.hpp"
#include "actors/market/tickets/question_codec.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "actors/runtime/steady_time.hpp"

namespace usher::buyer_limit {

// The actor's protocol.
struct ClaimPlace {
  UserId buyer;
  OrderId order;
  Epoch epoch = 0;
  Callback<LiveReservations::Claim> done;
};
struct Conclude {
  UserId buyer;
  OrderId order;
  LiveReservations::Outcome outcome = LiveReservations::Outcome::unknown;
};
struct Ended {
  std::vector<OrderId> orders;
};
// Reads the buyer's counted orders linearizably, and stops counting those that have ended.
struct Recount {
  UserId buyer;
  Callback<std::monostate> done;
};
struct BatchLoaded {
  Answered<std::vector<std::vector<OrderId>>> orders;  // by buyer
};
struct CountHold {
  CountedHold hold;
  Callback<std::optional<HoldCount>> done;
};
struct CountsLoaded {
  Answered<std::vector<CountedHold>> stored;
};
struct Message {
  std::variant<ClaimPlace, Conclude, Ended, Recount, BatchLoaded, CountHold, CountsLoaded> body;
};

}  // namespace usher::buyer_limit

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::buyer_limit::Message)

namespace usher {
namespace buyer_limit {
namespace {

// A buyer is read from replicas that lag by no more than this.
constexpr DurationMs replica_lag_ms_max = 1'000;

// Whoever hears that an order has ended waits so long for the node that counts it. One that is not
// there does not count, and its successor reads the journal.
constexpr DurationMs count_ms_max = 500;

// What is certainly not executed takes no place, nor does the repeat of what was bought long ago.
LiveReservations::Outcome outcome_of(const Answered<Seen<Ticket>>& answer) {
  if (answer)
    return answer->state->hold && answer->state->hold->sold ? LiveReservations::Outcome::not_done
                                                            : LiveReservations::Outcome::reserved;
  const auto* failure = std::get_if<Failure>(&answer.error().why);
  return failure && *failure == Failure::unknown ? LiveReservations::Outcome::unknown
                                                 : LiveReservations::Outcome::not_done;
}

template <class Body>
void post(const caf::actor& to, Body body) {
  caf::anon_send(to, Message{std::move(body)});
}

HoldCounts::Home home_of(const Runtime& runtime, Slot slot) {
  const ShardNumber shard = runtime.shards.shard_of(slot);
  return {shard, runtime.epochs[shard]};
}

// How long no other node has admitted a reservation of this buyer. What the previous leader
// admitted is decided before its deadline, and answered soon after that or never.
DurationMs counted_here_ms(const Runtime& runtime, Slot buyer) {
  if (!runtime.forwarding) return std::numeric_limits<DurationMs>::max();
  if (home_of(runtime, buyer).epoch == 0) return 0;
  return runtime.forwarding->steady_ms() - runtime.opened_ms -
         2 * runtime.options.stalled_append_ms;
}

// Only a cluster node keeps running after an unknown outcome.
std::function<DurationMs()> steady_time_of(const Runtime& runtime) {
  if (!runtime.forwarding) return {};
  return [&forwarding = *runtime.forwarding] { return forwarding.steady_ms(); };
}

class Counter {
 public:
  Counter(caf::event_based_actor* self, RemoteQueries& queries, std::size_t live_max,
          DurationMs counted_ms)
      : self_(self),
        queries_(queries),
        counted_ms_(counted_ms),
        live_(live_max, BuyerLimit::remembered_buyers_max, std::bind_front(&Counter::load, this),
              steady_time_of(queries.runtime())) {}

  void on(ClaimPlace& claim) {
    live_.claim(claim.buyer, claim.order, std::move(claim.done), claim.epoch);
  }
  void on(const Conclude& claim) {
    if (claim.outcome != LiveReservations::Outcome::not_done && queries_.runtime().forwarding)
      counts_.add({HolderKey::of(claim.buyer),
                   HoldCount::in(queries_.runtime().shards.shard_of(claim.order.slot()), 0, 0)});
    live_.conclude(claim.buyer, claim.order, claim.outcome);
  }
  void on(const Ended& ended) {
    for (const OrderId& order : ended.orders) live_.ended(order);
  }

  void on(Recount& recount) {
    find_ended_orders(queries_, recount.buyer, live_.taken_by(recount.buyer),
                      [to = caf::actor{self_}, done = std::move(recount.done)](
                          const Answered<std::vector<OrderId>>& ended) {
                        if (!ended) return done(std::unexpected(ended.error()));
                        post(to, Ended{*ended});
                        done(std::monostate{});
                      });
  }

  // After a failure the queued buyers fail too, so that no wait is longer than one failed query.
  void on(BatchLoaded& batch) {
    const std::size_t count = std::exchange(loading_, 0);
    if (!batch.orders) return fail_loads();
    for (std::size_t i = 0; i < count; ++i, loads_.pop_front())
      loads_.front().done(std::move((*batch.orders)[i]));
    send_batch();
  }

  void on(const CountHold& request) {
    load_counts_if_due(request.hold.holder);  // first, so that the load keeps this hold
    counts_.add(request.hold);
    request.done(count_of(request.hold.holder));
  }
  void on(const CountsLoaded& load) {
    counts_.end_load(load.stored ? &*load.stored : nullptr, steady_ms(*self_));
  }

  void fail_loads() {
    for (const Load& each : std::exchange(loads_, {})) each.done(std::nullopt);
  }

 private:
  struct Load {
    UserId buyer;
    DurationMs lag_ms_max = 0;
    LiveReservations::Loaded done;
    HoldCount where;  // only its shards matter
  };

  [[nodiscard]] std::optional<HoldCount> count_of(HolderKey holder) const {
    return counts_.find(holder, home_of(queries_.runtime(), holder.slot()));
  }

  // The counts are loaded once the previous leader's orders are certain to be stored.
  void load_counts_if_due(HolderKey holder) {
    const Runtime& runtime = queries_.runtime();
    if (!counts_.needs_load(home_of(runtime, holder.slot()), steady_ms(*self_))) return;
    const std::vector<Epoch> epochs(runtime.epochs.begin(), runtime.epochs.end());
    if (counted_here_ms(runtime, holder.slot()) <= 0) return;
    // An order outlives its deadline while its payment is open, and the nodes' clocks differ.
    constexpr DurationMs margin_ms = 3'600'000;
    counts_.begin_load(epochs);
    stored_holds(queries_, epochs, runtime.clock.now_ms() - counted_ms_ - margin_ms)
        .start(
            [to = caf::actor{self_}](auto stored) { post(to, CountsLoaded{std::move(stored)}); });
  }

  // In a sale nearly every buyer is new, so this must be cheap. All orders of the buyer are older
  // than both `quiet_ms` and counted_here_ms(), so a replica that lags by less has them. An end
  // that it lacks is found by Recount before the buyer is refused.
  void load(const UserId& buyer, DurationMs quiet_ms, LiveReservations::Loaded done) {
    const Runtime& runtime = queries_.runtime();
    HoldCount where{.shards = ~std::uint64_t{0}};
    if (runtime.forwarding) {
      const HolderKey holder = HolderKey::of(buyer);
      load_counts_if_due(holder);
      where = count_of(holder).value_or(where);
    }
    if (where.shards == 0) return done(std::vector<OrderId>{});
    const DurationMs lag_ms =
        std::min({quiet_ms, counted_here_ms(runtime, home_slot(buyer)), replica_lag_ms_max});
    std::optional<std::vector<OrderId>> in_memory;
    contained(runtime, "reading a buyer's orders", [&] {
      if (queries_.holds_all() && queries_.door().may_peek(lag_ms))
        in_memory = live_orders_of(runtime.journal, buyer, Reach::memory);
    });
    if (in_memory && queries_.holds_all()) return done(std::move(in_memory));
    loads_.push_back({buyer, lag_ms, std::move(done), where});
    send_batch();
  }

  // One query at a time: buyers who arrive meanwhile share the next.
  void send_batch() {
    if (loading_ > 0 || loads_.empty()) return;
    loading_ = std::min(loads_.size(), BuyerLimit::buyers_per_query_max);
    std::vector<UserId> buyers;
    HoldCount where;
    DurationMs lag_ms = replica_lag_ms_max;
    for (std::size_t i = 0; i < loading_; ++i) {
      buyers.push_back(loads_[i].buyer);
      where += loads_[i].where;
      lag_ms = std::min(lag_ms, loads_[i].lag_ms_max);
    }
    const ShardSet shards = where.shards_among(queries_.runtime().shards.count());
    find_live_orders(queries_, buyers, shards, lag_ms, [to = caf::actor{self_}](auto orders) {
      post(to, BatchLoaded{std::move(orders)});
    });
  }

  caf::event_based_actor* self_;
  RemoteQueries& queries_;
  const DurationMs counted_ms_;
  HoldCounts counts_;
  LiveReservations live_;
  std::deque<Load> loads_;
  std::size_t loading_ = 0;  // the first of loads_ are in the running query
};

caf::behavior counter_actor(caf::event_based_actor* self, RemoteQueries* queries,
                            std::size_t live_max, DurationMs counted_ms) {
  needs_a_restart(self, queries->runtime(), "the reservation limit");
  const auto counter = std::make_shared<Counter>(self, *queries, live_max, counted_ms);
  return {
      [counter](Message& message) {
        std::visit([&](auto& body) { counter->on(body); }, message.body);
      },
      [counter, self](Stop) {
        counter->fail_loads();
        self->quit();
        return Stopped{};
      },
  };
}

}  // namespace
}  // namespace buyer_limit

std::unexpected<Refusal> too_many_unpaid(std::uint64_t limit, std::uint64_t held) {
  return rejected_as(Rejection::too_many_unpaid_places,
                     held == 0 ? phrase("You can hold at most {0} unpaid tickets at a time", limit)
                               : phrase("You can hold at most {0} unpaid tickets at a time, and "
                                        "you hold {1}. Pay or cancel an order first",
                                        limit, held));
}

BuyerLimit::BuyerLimit(caf::actor_system& system, RemoteQueries& queries, std::size_t live_max,
                       DurationMs counted_ms)
    : door_(queries.door()),
      limits_reservations_(live_max > 0),
      actor_(system.spawn<caf::lazy_init>(buyer_limit::counter_actor, &queries, live_max,
                                          counted_ms)) {
  define_buyer_queries(queries);
}

void BuyerLimit::count(const CountedHold& hold, Callback<std::optional<HoldCount>> done) const {
  buyer_limit::post(actor_,
                    buyer_limit::CountHold{hold, exactly_once(door_.runtime(), std::move(done))});
}

void BuyerLimit::reserve(TicketId id, Ticket::Reserve reservation, AskOptions options,
                         Callback<Seen<Ticket>> done) {
  if (!door_.runtime().forwarding)
    return count_and_reserve(id, std::move(reservation), options, std::move(done));
  // Refuse here: forwarding would retry the same answer from the buyer's shard for seconds.
  if (door_.runtime().is_slot_down(id.slot())) return done(failed_with(Failure::unavailable));
  const Slot slot = home_slot(reservation.buyer);
  // Nobody can count for this buyer now. The next leader of that shard reads the orders again.
  if (door_.runtime().is_slot_down(slot))
    return door_.ask<Ticket>(id, std::move(reservation), options, std::move(done));
  door_.question(slot, encode_question(ReserveFor{id, std::move(reservation), options.if_version}),
                 options.deadline, [done = std::move(done)](Answered<Told> answer) {
                   done(seen_in<Ticket>(std::move(answer)));
                 });
}

void BuyerLimit::answer(const std::string& question, TimeMs deadline, Callback<Told> done) {
  auto asked = decode_question(question);
  if (!asked) return done(failed_with(Failure::unavailable));
  if (const auto* over = std::get_if<OrderEnded>(&*asked)) {
    buyer_limit::post(actor_, buyer_limit::Ended{{over->order}});
    return done(Told{});
  }
  auto& wanted = std::get<ReserveFor>(*asked);
  count_and_reserve(wanted.ticket, std::move(wanted.reservation), {deadline, wanted.if_version},
                    [done = std::move(done)](const Answered<Seen<Ticket>>& answer) {
                      done(told<Ticket>(answer));
                    });
}

void BuyerLimit::count_and_reserve(TicketId id, Ticket::Reserve reservation, AskOptions options,
                                   Callback<Seen<Ticket>> done, bool is_sure) {
  using Verdict = LiveReservations::Claim;
  const Runtime& runtime = door_.runtime();
  const UserId buyer = reservation.buyer;
  const OrderId order = reservation.order;
  const Epoch epoch =
      runtime.forwarding ? buyer_limit::home_of(runtime, home_slot(buyer)).epoch : 0;
  // Not led here yet, or no longer: what it knows of the buyer may be of any time.
  if (runtime.forwarding && epoch == 0) return done(failed_with(Failure::unavailable));
  auto then = [this, id, reservation = std::move(reservation), options, done = std::move(done),
               is_sure, deadline = KeptDeadline{options.deadline, now()},
               trace = current_trace()](const Answered<Verdict>& claim) mutable {
    const Tracing tracing{trace};  // several may wait for what one of them has read
    options.deadline = deadline.seen_at(now());
    switch (claim.value_or(Verdict::unavailable)) {
      case Verdict::too_many:
        if (!is_sure) return count_again(id, std::move(reservation), options, std::move(done));
        return done(std::unexpected(Refusal{Rejection::too_many_reservations, 0, {}}));
      case Verdict::unavailable:
        return done(failed_with(Failure::unavailable));
      case Verdict::granted:
        done = [counter = actor_, user = reservation.buyer, claimed = reservation.order,
                reply = std::move(done)](Answered<Seen<Ticket>> answer) {
          buyer_limit::post(counter,
                            buyer_limit::Conclude{user, claimed, buyer_limit::outcome_of(answer)});
          reply(std::move(answer));
        };
    }
    door_.ask<Ticket>(id, std::move(reservation), options, {}, std::move(done));
  };
  buyer_limit::post(actor_,
                    buyer_limit::ClaimPlace{buyer, order, epoch,
                                            exactly_once<Verdict>(runtime, std::move(then))});
}

// What is counted follows the feed of this node, and the buyer may be ahead of that: he has read,
// maybe at another node, that an order of his has run out. So nobody is refused by hearsay, unless
// he asks so much that he fills the line by himself. It is in his name: who is refused all day
// keeps no list from anybody else.
void BuyerLimit::count_again(TicketId id, Ticket::Reserve reservation, AskOptions options,
                             Callback<Seen<Ticket>> done) {
  const UserId buyer = reservation.buyer;
  auto then = [this, id, reservation = std::move(reservation), options,
               deadline = KeptDeadline{options.deadline, now()},
               done = std::move(done)](const Answered<std::monostate>& counted) mutable {
    if (!counted && !is(counted.error(), Failure::overloaded))
      return done(std::unexpected(counted.error()));
    options.deadline = deadline.seen_at(now());
    count_and_reserve(id, reservation, options, done, /*is_sure=*/true);
  };
  buyer_limit::post(actor_, buyer_limit::Recount{buyer, exactly_once<std::monostate>(
                                                            door_.runtime(), std::move(then))});
}

Callback<Seen<Order>> BuyerLimit::noting_the_end(OrderId id, Callback<Seen<Order>> done) {
  if (!limits_reservations_) return done;
  const Runtime& runtime = door_.runtime();
  if (runtime.forwarding)
    return [&runtime, id, done = std::move(done)](Answered<Seen<Order>> answer) {
      if (!answer || !answer->state->has_ended() || answer->state->show)
        return done(std::move(answer));
      const Slot slot = home_slot(answer->state->buyer);
      const Callback<Told> counted = [answer = std::move(answer), done](const Answered<Told>&) {
        done(answer);
      };
      runtime.forwarding->ask_door(slot, encode_question(OrderEnded{id}),
                                   runtime.clock.now_ms() + buyer_limit::count_ms_max,
                                   /*is_repeatable=*/true, exactly_once<Told>(runtime, counted));
    };
  return [counter = actor_, id, done = std::move(done)](Answered<Seen<Order>> answer) {
    if (answer && answer->state->has_ended() && !answer->state->show)
      buyer_limit::post(counter, buyer_limit::Ended{{id}});
    done(std::move(answer));
  };
}

void BuyerLimit::see(const std::vector<FeedRecord>& records) {
  if (!limits_reservations_) return;
  buyer_limit::Ended ended;
  for (const auto& [seq, record] : records) {
    const auto type = static_cast<RecordType>(record.type);
    if (type == RecordType::order_cancelled || type == RecordType::order_paid) {
      if (const auto order = key_of<Order>(record.stream)) ended.orders.push_back(*order);
    } else if (type == RecordType::ticket_released || type == RecordType::ticket_sold) {
      // Until its ticket has heard of the end, the repeat of a reservation is taken for a live one.
      const auto event = decode_event<Ticket>(record.type, record.schema, record.payload);
      if (!event || Ticket::listing_in(*event).show) continue;
      if (const auto* released = std::get_if<Ticket::Released>(&*event))
        ended.orders.push_back(released->order);
      if (const auto* sold = std::get_if<Ticket::Sold>(&*event))
        ended.orders.push_back(sold->order);
    }
  }
  if (!ended.orders.empty()) buyer_limit::post(actor_, std::move(ended));
}

}  // namespace usher
