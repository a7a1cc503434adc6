// The door to subscriptions, and to the tokens by which services reach them; beside the market's
// (market.hpp), whose words on tasks hold here, too.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/events/delivery/delivery.hpp"
#include "actors/market/events/delivery/webhook.hpp"
#include "actors/market/events/feed.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/answers.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct SubscriptionRow {
  using HasOwnFormat = void;  // in subscription_row_format.hpp
  SubscriptionId id;
  Subscription::State state;
  Version version = 0;
  TimeMs oldest_at = 0;         // when the oldest unsettled event happened; 0: there is none
  std::uint64_t unsettled = 0;  // events with members, or to be handed out, or behind one that is
  std::uint64_t behind = 0;     // records of the log that nobody has looked at yet, wanted or not
};

using TokenRow = AggregateRow<ServiceToken>;

// Where a subscription is to begin.
struct BeginAt {
  std::string from;  // as it was asked for
  bool is_end = false;
  std::optional<FeedSeq> after;       // behind this record of the feed; nullopt: at the beginning
  bool is_second = false;             // and behind the second of its events
  std::optional<std::uint32_t> mark;  // of that record
};

struct DeadLetter {
  Subscription::Letter letter;
  LoggedEvent event;
  FeedEntry entry;  // its record's
};

struct SubscriptionLimits {
  std::size_t subscriptions_max = 64;
  std::size_t members_max = 64;       // that wait for events of one at a time
  std::size_t in_flight_max = 1'000;  // events that the members of one have at a time
  std::size_t events_max = 500;       // of one answer
  DurationMs wait_ms_max = 30'000;    // for an event
  DurationMs ack_wait_ms = 5'000;     // unless a subscription says otherwise
  std::size_t deliveries_max = 10;    // likewise
  DurationMs lease_ms_max = 600'000;  // however often it is extended
};

// Subscriptions that somebody is making just now, and that no list shows yet; the first first.
struct BeingMade {
  std::mutex mutex;
  std::list<SubscriptionId> ids;
};

class Door;
class RemoteQueries;

class SubscriptionDoor {
 public:
  explicit SubscriptionDoor(RemoteQueries& queries);

  [[nodiscard]] const SubscriptionLimits& limits() const;
  [[nodiscard]] const WebhookOptions& webhooks() const;

  Task<Seen<Subscription>> ask(SubscriptionId id, Subscription::Command command,
                               AskOptions options);
  Task<Seen<Delivery>> ask(SubscriptionId id, Delivery::Command command, AskOptions options);
  Task<Seen<ServiceToken>> ask(TokenId id, ServiceToken::Command command, AskOptions options);
  Task<Seen<Subscription>> get(SubscriptionId id, TimeMs deadline);
  Task<Seen<ServiceToken>> get(TokenId id, TimeMs deadline);

  // All of one service, or of all; in the order of their names.
  Task<std::vector<SubscriptionRow>> subscriptions(std::optional<std::string> service);
  // The oldest first.
  Task<std::vector<DeadLetter>> letters(SubscriptionId id);
  // not_found: the cursor is of another history.
  Task<Subscription::Start> find_start(BeginAt begin);
  // Where the log ends: behind all that anybody was answered until now, by whatever node.
  Task<Places> end_of_log();
  [[nodiscard]] std::size_t shards() const;
  // Those that were not revoked, the oldest first.
  Task<Page<TokenRow>> tokens(PageRequest page);

  // Through this door.
  [[nodiscard]] BeingMade& being_made() { return being_made_; }

 private:
  RemoteQueries& queries_;
  Door& door_;
  BeingMade being_made_;
};

// Told to no client: the front of every node hears it, to end what the token has opened.
[[nodiscard]] std::optional<TokenId> revocation_in(const FeedRecord& record);

// A webhook sends events without any request, so it stops with the token that has set it up.
// `name` is the token's ID as in Subscription::Definition::put_by. A webhook that names no token
// stops with any token of its service. It can be repeated.
Task<> revoke_service_token(Invocation call, TokenId id, std::string name);

}  // namespace usher
