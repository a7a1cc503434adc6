#include "actors/market/tickets/limited_reservations.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/tickets/question_codec.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/routing/forwarding.hpp"

namespace usher {

namespace {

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

}  // namespace

LimitedReservations::LimitedReservations(caf::actor_system& system, RemoteQueries& queries,
                                         std::size_t live_max, DurationMs counted_ms)
    : door_(queries.door()),
      live_(std::make_shared<const BuyerLimit>(system, queries, live_max, counted_ms)) {}

void LimitedReservations::reserve(TicketId id, Ticket::Reserve reservation, AskOptions options,
                                  Callback<Seen<Ticket>> done) {
  if (!door_.runtime().forwarding)
    return count_and_reserve(id, std::move(reservation), options, std::move(done));
  // Refuse here: forwarding would retry the same answer from the buyer's shard for seconds.
  if (door_.runtime().is_slot_down(id.slot())) return done(failed_with(Failure::unavailable));
  const Slot slot = slot_of_buyer(reservation.buyer);
  // Nobody can count for this buyer now. The next leader of that shard reads the orders again.
  if (door_.runtime().is_slot_down(slot))
    return door_.ask<Ticket>(id, std::move(reservation), options, std::move(done));
  door_.question(slot, encode_question(ReserveFor{id, std::move(reservation), options.if_version}),
                 options.deadline, [done = std::move(done)](Answered<Told> answer) {
                   done(seen_in<Ticket>(std::move(answer)));
                 });
}

void LimitedReservations::answer(const std::string& question, TimeMs deadline,
                                 Callback<Told> done) {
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

void LimitedReservations::count_and_reserve(TicketId id, Ticket::Reserve reservation,
                                            AskOptions options, Callback<Seen<Ticket>> done,
                                            bool is_sure) {
  using Verdict = LiveReservations::Claim;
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
       trace = current_trace()](Verdict claim) mutable {
        const Tracing tracing{trace};  // several may wait for what one of them has read
        options.deadline = deadline.seen_at(now());
        switch (claim) {
          case Verdict::too_many:
            if (!is_sure) return count_again(id, std::move(reservation), options, std::move(done));
            return done(std::unexpected(Refusal{Rejection::too_many_reservations, 0, {}}));
          case Verdict::unavailable:
            return done(failed_with(Failure::unavailable));
          case Verdict::granted:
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
void LimitedReservations::count_again(TicketId id, Ticket::Reserve reservation, AskOptions options,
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
  live_->recount(buyer, std::move(then));
}

Callback<Seen<Order>> LimitedReservations::noting_the_end(OrderId id, Callback<Seen<Order>> done) {
  if (!live_->is_on()) return done;
  const Runtime& runtime = door_.runtime();
  if (runtime.forwarding)
    return [&runtime, id, done = std::move(done)](Answered<Seen<Order>> answer) {
      if (!answer || !answer->state->has_ended() || answer->state->show)
        return done(std::move(answer));
      const Slot slot = slot_of_buyer(answer->state->buyer);
      const Callback<Told> counted = [answer = std::move(answer), done](const Answered<Told>&) {
        done(answer);
      };
      runtime.forwarding->ask_door(slot, encode_question(OrderEnded{id}),
                                   runtime.clock.now_ms() + count_ms_max, /*is_repeatable=*/true,
                                   exactly_once<Told>(runtime, counted));
    };
  return [live = live_, id, done = std::move(done)](Answered<Seen<Order>> answer) {
    if (answer && answer->state->has_ended() && !answer->state->show) live->ended(id);
    done(std::move(answer));
  };
}

void LimitedReservations::see(const std::vector<FeedRecord>& records) {
  if (!live_->is_on()) return;
  for (const auto& [seq, record] : records) {
    const auto type = static_cast<RecordType>(record.type);
    if (type == RecordType::order_cancelled || type == RecordType::order_paid) {
      if (const auto order = key_of<Order>(record.stream)) live_->ended(*order);
    } else if (type == RecordType::ticket_released || type == RecordType::ticket_sold) {
      // Until its ticket has heard of the end, the repeat of a reservation is taken for a live one.
      const auto event = decode_event<Ticket>(record.type, record.schema, record.payload);
      if (!event) continue;
      if (const auto* released = std::get_if<Ticket::Released>(&*event);
          released && !released->listing.show)
        live_->ended(released->order);
      else if (const auto* sold = std::get_if<Ticket::Sold>(&*event); sold && !sold->listing.show)
        live_->ended(sold->order);
    }
  }
}

}  // namespace usher
