// What the members of a subscription ask for: its events, what becomes of them, and dead letters.
// /api/subscriptions/:id/*
#include <algorithm>
#include <format>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "actors/market/domain/events/subject.hpp"
#include "actors/market/events/subscription_log.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/listing.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/events/delivery_view.hpp"
#include "http/events/feed_view.hpp"
#include "http/events/meant_subscription.hpp"
#include "http/events/subscription_forms.hpp"
#include "http/front/end_turn.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/front/public_event.hpp"

namespace usher::http {
namespace {

const SubscriptionLimits& limits_of(const Context& context) {
  return context.market.subscriptions.limits();
}

std::size_t shards_of(const Context& context) { return context.market.subscriptions.shards(); }

void write_lease(JsonWriter& json, const Lease& lease, const EventStyle& style,
                 std::size_t shards) {
  const auto event = public_event(lease.event, style);
  json.begin_object().field("lease", text_of(lease.id)).field("id", event_id(shards, lease.event));
  json.field("subject", event.subject).key("data").raw(event.data);
  json.field("delivery", lease.id.delivery);
  json.field("at", iso_time(lease.event.record->time / 1'000));
  json.end_object();
}

// ---- events

AskOptions options_for(const Context& context, DurationMs wait_ms) {
  auto options = context.ask_options();
  options.deadline += wait_ms;
  return options;
}

// Its client never got them: they go to somebody else at once.
std::function<void()> taking_back(SubscriptionDoor& door, const SubscriptionId& id,
                                  const Seen<Delivery>& batch, AskOptions options) {
  auto back = Delivery::taking_back(*batch.state);
  if (!back) return {};
  return [&door, id, back = *std::move(back), options] {
    door.ask(id, back, options).start([](const Answered<Seen<Delivery>>&) {});
  };
}

// False: a newer node has handed out what this one can't show.
bool can_show(const Seen<Delivery>& batch) {
  return std::all_of(batch.state->leases.begin(), batch.state->leases.end(),
                     [](const Lease& lease) { return is_known(*lease.event.record); });
}

// Why its member may not have the batch after all: its token has ended while it waited, or somebody
// with a wider one has changed what the subscription asks for.
std::optional<Response> refuse_after_wait(const Context& context, const Caller& caller,
                                          const Seen<Delivery>& batch) {
  const auto has_ended = end_of_token(context, caller);
  if (has_ended && (has_ended() || context.market.now() >= caller.grant.expires_at))
    return not_authorized();
  if (!can_show(batch)) return problem(Refusal{Failure::unavailable, 0, {}});
  const auto& leases = batch.state->leases;
  const bool is_within_reach = std::all_of(leases.begin(), leases.end(), [&](const Lease& lease) {
    return covers(caller.grant.subjects,
                  subjects_of(*lease.event.record).at(lease.event.place % 2));
  });
  return is_within_reach ? std::nullopt : std::optional{beyond_reach()};
}

// Their limits are settings.
struct Forms {
  Form<Delivery::Next> next;
  Form<std::vector<LeaseId>> leases;
  Form<DurationMs> pause;
  Form<std::string> event;
};

// POST /api/subscriptions/:id/next {limit?, waitMs?}  ->  200 | 400 | 401 | 403 | 404 | 503
Reply post_next(Context& context, const Request& request, const Told& meant, const Forms& forms) {
  const auto next = co_await forms.next.read(meant.body);
  auto& door = context.market.subscriptions;
  const auto options = options_for(context, next.wait_ms);
  end_turn(request);
  const auto batch = co_await door.ask(meant.id, Delivery::Command{next}, options);
  auto undelivered = taking_back(door, meant.id, batch, options_for(context, 0));
  if (auto refusal = refuse_after_wait(context, meant.caller, batch)) {
    if (undelivered) undelivered();
    co_return *std::move(refusal);
  }
  const std::size_t shards = shards_of(context);
  auto response = private_json(
      200, json_of([&](JsonWriter& json) {
        json.begin_object();
        json.field("ackWaitMs", batch.state->ack_wait_ms);
        json.key("events").array(batch.state->leases, [&](JsonWriter& each, const Lease& lease) {
          write_lease(each, lease, context.event_style(), shards);
        });
        json.end_object();
      }));
  response.undelivered = std::move(undelivered);
  co_return response;
}

std::string as_stream(const Lease& lease, const EventStyle& style) {
  const auto event = public_event(lease.event, style);
  std::string bytes = "id: " + text_of(lease.id) + "\nevent: ";
  return bytes.append(event.subject).append("\ndata: ").append(event.data).append("\n\n");
}

// What the reader of a stream has from now on.
void note_given(Delivery::Next& next, const Delivery::State& answer) {
  auto& given = next.given;
  for (auto ended = answer.refused.rbegin(); ended != answer.refused.rend(); ++ended)
    if (*ended < given.size()) given.erase(given.begin() + static_cast<std::ptrdiff_t>(*ended));
  for (const auto& lease : answer.leases) given.push_back(lease.id);
  // A node of the release before does not say what has ended.
  const auto surplus = given.size() - std::min(given.size(), next.limit);
  given.erase(given.begin(), given.begin() + static_cast<std::ptrdiff_t>(surplus));
}

// What a stream of `next` is told next, for as long as anybody reads it. The connection takes
// whatever there is, long before its reader has dealt with it: so he gets no more than he wants at
// a time, or leases would end before he has come to their events, until these are dead letters.
NextPiece pieces_of(Context& context, Meant member, Delivery::Next wanted) {
  return [&context, member = std::make_shared<const Meant>(std::move(member)),
          next = std::make_shared<Delivery::Next>(std::move(wanted))](
             std::function<void(std::optional<StreamPiece>)> done) {
    auto& door = context.market.subscriptions;
    door.ask(member->id, Delivery::Command{*next}, options_for(context, next->wait_ms))
        .start([&context, &door, member, next,
                done = std::move(done)](const Answered<Seen<Delivery>>& batch) {
          if (!batch) return done(std::nullopt);
          note_given(*next, *batch->state);
          StreamPiece piece;
          piece.undelivered = taking_back(door, member->id, *batch, options_for(context, 0));
          if (refuse_after_wait(context, member->caller, *batch)) {
            if (piece.undelivered) piece.undelivered();
            return done(std::nullopt);
          }
          for (const auto& lease : batch->state->leases)
            piece.bytes += as_stream(lease, context.event_style());
          done(std::move(piece));
        });
  };
}

// GET /api/subscriptions/:id/next?limit  ->  a stream | 400 | 401 | 403 | 404 | 503
// The same as server-sent events: the id of each is its lease.
Reply stream_next(Context& context, const Request& request) {
  if (const auto why = context.not_ready_because()) co_return not_ready(*why);
  auto meant = co_await subscription_in_path(context, request);
  const auto& limits = context.market.subscriptions.limits();
  const auto limit = co_await read_number(request, "limit", 1, limits.events_max, 1);
  co_await look_once(context, meant);
  if (!*meant.known) co_return not_found();

  OpenStream stream;
  stream.next = pieces_of(context, meant,
                          {static_cast<std::size_t>(limit),
                           limits.wait_ms_max,
                           limits.members_max,
                           {},
                           context.market.now()});
  if (meant.caller.token) stream.ends_in_ms = meant.caller.grant.expires_at - context.market.now();
  stream.has_ended = end_of_token(context, meant.caller);
  end_when_not_ready(context, stream);
  Response response;
  response.header("Content-Type", "text/event-stream; charset=utf-8");
  response.stream = std::move(stream);
  co_return response;
}

Response ack_wait_response(DurationMs ack_wait_ms) {
  return private_json(200, json_of([&](JsonWriter& json) {
                        json.begin_object().field("ackWaitMs", ack_wait_ms).end_object();
                      }));
}

// What a member says of its leases: 200 when all were heard, else 409 with one entry for each that
// has ended; the others were heard all the same.
Reply say(Context& context, const Told& meant, Delivery::Command command) {
  const auto heard = co_await context.market.subscriptions.ask(meant.id, std::move(command),
                                                               context.ask_options());
  Complaints ended;
  for (const auto index : heard.state->refused)
    ended.push_back(complaint_of(code::lease_ended, phrase("The lease has ended"),
                                 std::format("leases[{}]", index)));
  if (!ended.empty()) co_return error_response(409, std::move(ended));
  co_return ack_wait_response(heard.state->ack_wait_ms);
}

Reply replay_answer(Context& context, const Request&, Meant& meant) {
  co_await look_once(context, meant);
  if (!*meant.known) co_return not_found();
  co_return ack_wait_response((*meant.known)->state->definition.ack_wait_ms);
}

// POST /api/subscriptions/:id/ack {leases}  ->  200 | 400 | 401 | 403 | 404 | 409 | 503
Reply post_ack(Context& context, const Request&, const Told& meant, const Forms& forms) {
  auto leases = co_await forms.leases.read(meant.body);
  Delivery::Command command = Delivery::Acknowledge{std::move(leases)};
  co_return co_await say(context, meant, std::move(command));
}

// POST /api/subscriptions/:id/nack {leases, pauseMs?}  ->  likewise
Reply post_nack(Context& context, const Request&, const Told& meant, const Forms& forms) {
  auto leases = co_await forms.leases.read(meant.body);
  const auto pause_ms = co_await forms.pause.read(meant.body);
  Delivery::Command command = Delivery::Refuse{std::move(leases), pause_ms};
  co_return co_await say(context, meant, std::move(command));
}

// POST /api/subscriptions/:id/extend {leases}  ->  likewise
Reply post_extend(Context& context, const Request&, const Told& meant, const Forms& forms) {
  auto leases = co_await forms.leases.read(meant.body);
  Delivery::Command command = Delivery::Extend{std::move(leases), limits_of(context).lease_ms_max};
  co_return co_await say(context, meant, std::move(command));
}

// ---- dead letters

// By the whole id of its event: after a restore another one may stand in its place.
RouteTask<Subscription::Letter> letter_named(Context& context, const Told& meant,
                                             const Forms& forms) {
  const std::size_t shards = shards_of(context);
  const auto id = co_await forms.event.read(meant.body);
  const auto letters = co_await context.market.subscriptions.letters(meant.id);
  for (const DeadLetter& each : letters)
    if (event_id(shards, each.event) == id) co_return each.letter;
  co_return std::unexpected(not_found());
}

// GET /api/subscriptions/:id/letters  ->  200 | 401 | 403 | 404 | 503
Reply list_letters(Context& context, const Request&, const Meant& meant) {
  const auto letters = co_await context.market.subscriptions.letters(meant.id);
  const std::size_t shards = shards_of(context);
  co_return private_json(
      200, json_of([&](JsonWriter& json) {
        json.array(letters, [&](JsonWriter& each, const DeadLetter& letter) {
          const auto events = public_events(letter.entry, context.event_style());
          const auto part = letter.letter.place % 2;
          each.begin_object();
          each.field("id", event_id(shards, letter.event));
          if (part < events.size())  // else a newer program wrote it
            each.field("subject", events[part].subject).key("data").raw(events[part].data);
          each.field("deliveries", letter.letter.deliveries);
          each.field("at", iso_time(letter.letter.at));
          each.end_object();
        });
      }));
}

// POST /api/subscriptions/:id/letters/settle {event}  ->  204 | 400 | 401 | 403 | 404 | 503
// Somebody has dealt with it, or gives it up.
Reply settle_letter(Context& context, const Request&, const Told& meant, const Forms& forms) {
  const auto letter = co_await letter_named(context, meant, forms);
  co_return co_await tell<Subscription>(context, meant.id,
                                        Subscription::Settle{letter.shard, letter.place});
}

// POST /api/subscriptions/:id/letters/resend {event}  ->  204 | 400 | 401 | 403 | 404 | 503
Reply resend_letter(Context& context, const Request&, const Told& meant, const Forms& forms) {
  const auto letter = co_await letter_named(context, meant, forms);
  co_return co_await tell<Delivery>(context, meant.id,
                                    Delivery::SendAgain{letter.shard, letter.place});
}

// GET /api/subscriptions/:id/attempts  ->  200 | 401 | 403 | 404 | 503
// The last ones of a webhook, since the node has it. What was answered is nobody's business.
Reply list_attempts(Context& context, const Request&, const Meant& meant) {
  const auto known = co_await context.market.subscriptions.ask(
      meant.id, Delivery::Command{Delivery::Attempts{}}, context.ask_options());
  const std::size_t shards = shards_of(context);
  co_return private_json(
      200, json_of([&](JsonWriter& json) {
        std::size_t next = 0;
        json.array(known.state->attempts, [&](JsonWriter& each, const Delivery::Attempt& attempt) {
          // A node of the release before does not say what they were about.
          LoggedEvent event{attempt.shard, attempt.place, nullptr};
          if (const auto& leases = known.state->leases; next < leases.size())
            event = leases[next].event;
          each.begin_object().field("event", event_id(shards, event));
          each.field("at", iso_time(attempt.at)).field("tookMs", attempt.took_ms);
          each.field("delivery", attempt.delivery).field("status", attempt.status);
          const auto& errors = known.state->attempt_errors;
          if (next < errors.size() && !errors[next].empty()) each.field("error", errors[next]);
          ++next;
          each.end_object();
        });
      }));
}

}  // namespace

void add_delivery_routes(Routes& routes) {
  const SubscriptionLimits& limits = limits_of(routes.context());
  const auto shared =
      std::make_shared<const Forms>(next_form(limits), leases_form(limits), pause_form(limits),
                                    event_form(shards_of(routes.context())));
  const Forms& forms = *shared;
  const auto told = [&shared](auto handler) {
    const auto handle = [shared, handler](Context& context, const Request& request,
                                          const Told& meant) {
      return handler(context, request, meant, *shared);
    };
    return Route{handle, told_by};
  };
  const Route replay_answer_route{replay_answer, subscription_in_path};
  routes
      .on("POST", "/api/subscriptions/:id/next", takes_only(forms.next), told(post_next),
          harmless_repeats)
      .on("GET", "/api/subscriptions/:id/next", takes_only(), stream_next)
      .on("POST", "/api/subscriptions/:id/ack", takes_only(forms.leases), told(post_ack),
          replayed_by(replay_answer_route))
      .on("POST", "/api/subscriptions/:id/nack", takes_only(forms.leases, forms.pause),
          told(post_nack), replayed_by(replay_answer_route))
      .on("POST", "/api/subscriptions/:id/extend", takes_only(forms.leases), told(post_extend),
          replayed_by(replay_answer_route))
      .on("GET", "/api/subscriptions/:id/attempts", takes_only(),
          {list_attempts, subscription_in_path})
      .on("GET", "/api/subscriptions/:id/letters", takes_only(),
          {list_letters, subscription_in_path})
      .on("POST", "/api/subscriptions/:id/letters/resend", takes_only(forms.event),
          told(resend_letter))
      .on("POST", "/api/subscriptions/:id/letters/settle", takes_only(forms.event),
          told(settle_letter));
}

}  // namespace usher::http
