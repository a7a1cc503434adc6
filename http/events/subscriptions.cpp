// Durable subscriptions, as the operator and services make and change them. /api/subscriptions
#include <algorithm>
#include <list>
#include <mutex>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "actors/market/core/sealing.hpp"
#include "actors/market/events/subscription_log.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/listing.hpp"
#include "http/core/problem.hpp"
#include "http/events/delivery_view.hpp"
#include "http/events/meant_subscription.hpp"
#include "http/events/subscription_forms.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "service/cluster/feed_names.hpp"

namespace usher::http {
namespace {

void write_subscription(JsonWriter& json, const SubscriptionRow& row,
                        std::string_view secret = {}) {
  const auto& definition = row.state.definition;
  json.begin_object().field("name", row.id.name).field("service", row.id.service);
  json.key("subjects").array(definition.subjects, [](JsonWriter& each, const std::string& subject) {
    each.text(subject);
  });
  json.field("from", row.state.start.from).field("ackWaitMs", definition.ack_wait_ms);
  json.field("inFlightMax", definition.in_flight_max);
  json.field("deliveriesMax", definition.deliveries_max);
  json.field("behindLetters", definition.waits_behind_letters ? "wait" : "pass");
  json.field("createdAt", iso_time(row.state.made_at));
  json.field("unsettled", row.unsettled).field("behind", row.behind);
  json.key("oldestAt");
  row.oldest_at == 0 ? json.null() : json.text(iso_time(row.oldest_at));
  json.field("letters", row.state.letters.size());
  if (!definition.url.empty()) json.field("url", definition.url);
  if (!row.state.stopped.empty()) json.field("stopped", row.state.stopped);
  if (!secret.empty()) json.field("secret", secret);
  json.end_object();
}

// GET /api/subscriptions?service  ->  200 | 400 | 401 | 403 | 503
Reply list_subscriptions(Context& context, const Request& request) {
  const auto caller = co_await caller_of(context, request, Scope::subscriptions);
  auto service = co_await service_in(request, caller);
  auto rows = co_await context.market.subscriptions.subscriptions(std::move(service));
  // The address of a webhook may be as good as a password.
  std::erase_if(
      rows, [&](const SubscriptionRow& row) { return !reaches(caller.grant.subjects, row.state); });
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.array(rows, [](JsonWriter& each, const SubscriptionRow& row) {
                             write_subscription(each, row);
                           });
                         }));
}

Reply answer_subscription(Context& context, SubscriptionId id, int status,
                          std::string secret = {}) {
  const auto rows = co_await context.market.subscriptions.subscriptions(id.service);
  const auto found = std::find_if(rows.begin(), rows.end(),
                                  [&](const SubscriptionRow& row) { return row.id == id; });
  if (found == rows.end()) co_return not_found();
  co_return private_json(
      status, json_of([&](JsonWriter& json) { write_subscription(json, *found, secret); }));
}

// GET /api/subscriptions/:id  ->  200 | 401 | 403 | 404 | 503
Reply get_subscription(Context& context, const Request&, Meant& meant) {
  co_return co_await answer_subscription(context, std::move(meant.id), 200);
}

RouteTask<Subscription::Start> find_start(Context& context, BeginAt begin) {
  const auto gone = [] {
    return std::unexpected{error_response(
        410, code::history_gone,
        phrase(
            "The position belongs to a different event history: use another position, or start"))};
  };
  if (begin.from.find('.') != std::string::npos) {
    const auto& names = context.services.feed_names;
    const auto seen = names ? names->places_in(begin.from) : std::nullopt;
    if (!seen) co_return gone();
    const auto ends = co_await context.market.subscriptions.end_of_log();
    const auto exists = [](Offset records, Place end) { return records <= end / 2; };
    if (!std::equal(seen->begin(), seen->end(), ends.begin(), ends.end(), exists)) co_return gone();
    Subscription::Start named{begin.from, {}};
    for (const auto records : *seen) named.places.push_back(2 * records);
    co_return named;
  }
  auto found = co_await attempt(context.market.subscriptions.find_start(std::move(begin)));
  if (!found && is(found.error(), Rejection::not_found)) co_return gone();
  if (!found) co_return std::unexpected{problem(found.error())};
  co_return *std::move(found);
}

struct DrawnSecret {
  std::string text;
  bool is_current = false;  // an earlier request under the same key has set it
};

RouteTask<DrawnSecret> secret_for(Context& context, const Request& request, SubscriptionId id) {
  const auto secret = co_await draw_secret(context, request, "whsec_");
  const auto seen = co_await context.market.subscriptions.get(std::move(id), context.deadline());
  co_return DrawnSecret{
      secret, unseal(context.market.subscriptions.webhooks().key, seen.state->secret) == secret};
}

// A new secret for a webhook; shown once.
RouteTask<std::string> rotate(Context& context, const Request& request, SubscriptionId id,
                              DurationMs overlap_ms,
                              std::optional<Version> if_version = std::nullopt) {
  const auto drawn = co_await secret_for(context, request, id);
  const std::string& secret = drawn.text;
  if (drawn.is_current) co_return secret;
  auto sealed = seal(context.market.subscriptions.webhooks().key, secret);
  if (sealed.empty()) co_return std::unexpected{internal_error()};
  Subscription::Command command = Subscription::Rotate{std::move(sealed), overlap_ms};
  const AskOptions options{.deadline = context.deadline(), .if_version = if_version};
  const auto rotated = co_await attempt(
      context.market.subscriptions.ask(std::move(id), std::move(command), options));
  if (!rotated && is(rotated.error(), Rejection::already_exists))
    co_return std::unexpected{
        field_error(code::invalid_parameter,
                    phrase("overlapMs must be 0 for now: too many former secrets are still valid"),
                    "overlapMs")};
  if (!rotated) co_return std::unexpected{problem(rotated.error())};
  co_return secret;
}

// One that this node is about to make: no list shows it yet, so many at once would pass the limit.
// It may outlive its request, and touches only the door, which outlives the front.
class Making {
 public:
  Making(BeingMade& all, const SubscriptionId& id) : all_(all) {
    const std::lock_guard lock{all_.mutex};
    earlier_ = {all_.ids.begin(), all_.ids.end()};
    place_ = all_.ids.insert(all_.ids.end(), id);
  }
  ~Making() {
    const std::lock_guard lock{all_.mutex};
    all_.ids.erase(place_);
  }
  Making(const Making&) = delete;
  Making& operator=(const Making&) = delete;

  // With those whose making began earlier. `rows`: read since then.
  [[nodiscard]] std::size_t count_others(const std::vector<SubscriptionRow>& rows) const {
    std::set<SubscriptionId> others = earlier_;
    for (const auto& row : rows) others.insert(row.id);
    others.erase(*place_);
    return others.size();
  }

 private:
  BeingMade& all_;
  std::set<SubscriptionId> earlier_;
  std::list<SubscriptionId>::iterator place_;
};

bool needs_secret(const Subscription::State& subscription) {
  return !subscription.definition.url.empty() && subscription.secret.empty();
}

// Of a webhook that has none; empty: it needs none, or has one. Copies of a service may make it at
// the same moment: one of them draws the secret, and it is the one that counts.
RouteTask<std::string> draw_first_secret(Context& context, const Request& request,
                                         SubscriptionId id, Seen<Subscription> now) {
  while (needs_secret(*now.state)) {
    auto secret = co_await attempt(rotate(context, request, id, 0, now.version));
    if (secret || secret.error().status != 412) co_return secret;
    now = co_await context.market.subscriptions.get(id, context.deadline());
  }
  co_return std::string{};
}

// Refuses if there are as many as there may be, with those that are being made.
RouteTask<> refuse_one_more(Context& context, const Making& making) {
  const auto rows = co_await context.market.subscriptions.subscriptions(std::nullopt);
  if (making.count_others(rows) < context.market.subscriptions.limits().subscriptions_max)
    co_return {};
  co_return std::unexpected{
      error_response(409, code::too_many_subscriptions,
                     phrase("The subscription limit is reached: delete one first"))};
}

// PUT /api/subscriptions/:id {subjects, url?, from?, ackWaitMs?, inFlightMax?, deliveriesMax?,
// behindLetters?}  ->  201 | 200 | 400 | 401 | 403 | 409 | 410 | 503
Reply put_subscription(Context& context, const Request& request, Told& meant) {
  auto& door = context.market.subscriptions;
  const auto form = definition_form(door.limits(), door.webhooks(), meant.caller.grant.subjects);
  auto definition = co_await form.read(meant.body);
  if (!definition.url.empty()) {
    // It would outlast the account's rights, like a service token.
    if (meant.caller.is_operator && !has_operator_token(context.options.auth, request))
      co_return not_authorized();
    definition.put_by = meant.caller.token ? id_text(*meant.caller.token) : "operator";
  }
  auto begin = co_await start_form.read(meant.body);
  co_await look_once(context, meant);
  const Known& known = *meant.known;
  // Who does not say where it began does not want it elsewhere. With its places: should it be
  // deleted meanwhile this one begins there, too, and not at the beginning of all.
  const bool says_where = !meant.body["from"].is_blank();
  const bool goes_on = known && (!says_where || known->state->may_begin(begin.from));
  Subscription::Start start = goes_on ? known->state->start : Subscription::Start{};
  std::optional<Making> making;
  if (!known) {
    making.emplace(door.being_made(), meant.id);
    co_await refuse_one_more(context, *making);
  }
  if (!goes_on) start = co_await find_start(context, std::move(begin));
  auto end = co_await context.market.subscriptions.end_of_log();
  Subscription::Command command =
      Subscription::Put{std::move(definition), std::move(start), std::move(end)};
  const auto put = co_await attempt(door.ask(meant.id, std::move(command), context.ask_options()));
  if (!put && is(put.error(), Rejection::already_exists))
    co_return error_response(
        409, code::subscription_differs,
        phrase("The subscription already exists with a different start position, or its subjects "
               "were changed too often: delete it first, or replay it"));
  if (!put) co_return problem(put.error());
  auto secret = co_await draw_first_secret(context, request, meant.id, *put);
  const int status = known ? 200 : 201;
  co_return co_await answer_subscription(context, meant.id, status, std::move(secret));
}

Reply replay_subscription(Context& context, const Request& request, const Meant& meant) {
  const auto secret = co_await secret_for(context, request, meant.id);
  const std::string shown = secret.is_current ? secret.text : "";
  co_return co_await answer_subscription(context, meant.id, 200, shown);
}

Response secret_response(const std::string& secret) {
  return private_json(200, json_of([&](JsonWriter& json) {
                        json.begin_object().field("secret", secret).end_object();
                      }));
}

Reply replay_rotation(Context& context, const Request& request, const Meant&) {
  const auto secret = co_await draw_secret(context, request, "whsec_");
  co_return secret_response(secret);
}

// POST /api/subscriptions/:id/rotate {overlapMs?}  ->  200 {secret} | 400 | 401 | 403 | 404 | 503
Reply post_rotate(Context& context, const Request& request, const Told& meant) {
  const auto overlap_ms = co_await overlap_form.read(meant.body);
  const auto secret = co_await rotate(context, request, meant.id, overlap_ms);
  co_return secret_response(secret);
}

// DELETE /api/subscriptions/:id  ->  204 | 401 | 403 | 404 | 503
Reply delete_subscription(Context& context, const Request&, const Meant& meant) {
  co_return co_await tell<Subscription>(context, meant.id, Subscription::Delete{});
}

// POST /api/subscriptions/:id/replay {from?}  ->  204 | 400 | 401 | 403 | 404 | 410 | 503
Reply post_replay(Context& context, const Request&, const Told& meant) {
  auto begin = co_await start_form.read(meant.body);
  auto start = co_await find_start(context, std::move(begin));
  Subscription::Command command = Subscription::Replay{std::move(start)};
  co_return co_await tell<Subscription>(context, meant.id, std::move(command));
}

}  // namespace

void add_subscription_routes(Routes& routes) {
  const auto& door = routes.context().market.subscriptions;
  routes.on("GET", "/api/subscriptions", takes_only(), list_subscriptions)
      .on("GET", "/api/subscriptions/:id", takes_only(), {get_subscription, subscription_in_path})
      .on("PUT", "/api/subscriptions/:id",
          takes_only(definition_form(door.limits(), door.webhooks()), start_form),
          {put_subscription, told_by}, replayed_by({replay_subscription, subscription_in_path}))
      .on("DELETE", "/api/subscriptions/:id", takes_only(),
          {delete_subscription, subscription_in_path})
      .on("POST", "/api/subscriptions/:id/replay", takes_only(start_form), {post_replay, told_by})
      .on("POST", "/api/subscriptions/:id/rotate", takes_only(overlap_form), {post_rotate, told_by},
          replayed_by({replay_rotation, subscription_in_path}));
}

}  // namespace usher::http
