// The door to subscriptions, and to the tokens by which services reach them; beside the market's
// (market.hpp), whose words on callbacks hold here, too.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/events/delivery/delivery.hpp"
#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/events/feed.hpp"
#include "actors/market/events/delivery/webhook.hpp"
#include "actors/runtime/answers.hpp"

namespace usher {

struct SubscriptionRow {
  SubscriptionId id;
  Subscription::State state;
  Version version = 0;
  TimeMs oldest_at = 0;         // when the oldest unsettled event happened; 0: there is none
  std::uint64_t unsettled = 0;  // events with members, or to be handed out, or behind one that is
  std::uint64_t behind = 0;     // records of the log that nobody has looked at yet, wanted or not
};

struct TokenRow {
  TokenId id;
  Version version = 0;
  ServiceToken::State state;
};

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

// A market that has subscriptions is one of these, too.
class SubscriptionDoor {
 public:
  virtual ~SubscriptionDoor() = default;

  [[nodiscard]] virtual const SubscriptionLimits& limits() const = 0;
  [[nodiscard]] virtual const WebhookOptions& webhooks() const = 0;

  virtual void ask(SubscriptionId id, Subscription::Command command, AskOptions options,
                   Callback<Seen<Subscription>> done) = 0;
  virtual void ask(SubscriptionId id, Delivery::Command command, AskOptions options,
                   Callback<Seen<Delivery>> done) = 0;
  virtual void ask(TokenId id, ServiceToken::Command command, AskOptions options,
                   Callback<Seen<ServiceToken>> done) = 0;
  virtual void get(SubscriptionId id, TimeMs deadline, Callback<Seen<Subscription>> done) = 0;
  virtual void get(TokenId id, TimeMs deadline, Callback<Seen<ServiceToken>> done) = 0;

  // All of one service, or of all; in the order of their names.
  virtual void subscriptions(std::optional<std::string> service,
                             Callback<std::vector<SubscriptionRow>> done) = 0;
  // The oldest first.
  virtual void letters(SubscriptionId id, Callback<std::vector<DeadLetter>> done) = 0;
  // not_found: the cursor is of another history.
  virtual void find_start(BeginAt begin, Callback<Subscription::Start> done) = 0;
  // Where the log ends: behind all that anybody was answered until now, by whatever node.
  virtual void end_of_log(Callback<Places> done) = 0;
  [[nodiscard]] virtual std::size_t shards() const = 0;
  // Those that were not revoked, the oldest first.
  virtual void tokens(PageRequest page, Callback<Page<TokenRow>> done) = 0;

  // Through this door.
  [[nodiscard]] BeingMade& being_made() { return being_made_; }

 private:
  BeingMade being_made_;
};

// Told to no client: the front of every node hears it, to end what the token has opened.
[[nodiscard]] std::optional<TokenId> revocation_in(const FeedRecord& record);

}  // namespace usher
