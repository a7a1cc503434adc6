#include "actors/market/events/delivery/subscription_door.hpp"

#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/delivery/remote_log.hpp"
#include "actors/market/events/delivery/subscription_hosting.hpp"
#include "actors/market/events/delivery/subscription_lists.hpp"
#include "actors/market/events/delivery/subscription_row_format.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

namespace usher {
namespace {

constexpr const char* reader_client = "subscriptions";

}  // namespace

namespace subscription_query {
namespace {

struct Tokens {
  static constexpr QueryId id = QueryNumber::tokens;
  using Item = TokenRow;
  PageRequest page;

  ListPlan plan(const Runtime& runtime) const { return paged(runtime.lists, page); }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    return list_tokens(runtime.journal, page, scan);
  }
};

struct Subscriptions {
  static constexpr QueryId id = QueryNumber::subscriptions;
  using Item = SubscriptionRow;
  std::optional<std::string> service;
  Places ends;  // of all shards; may be empty for a local read

  ListPlan plan(const Runtime& runtime) const { return {runtime.lists, "subscriptions"}; }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    auto rows = list_subscriptions(runtime.journal, service, scan, ends);
    if (!rows) return std::unexpected(std::move(rows.error()));
    return Page<Item>{*std::move(rows), {}};
  }
};

struct LogEnds {
  static constexpr QueryId id = QueryNumber::log_ends;
  using Item = Place;

  ListPlan plan(const Runtime& runtime) const { return {runtime.lists, "subscriptions"}; }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    return Page<Item>{ends_of(runtime.journal, scan), {}};
  }
};

}  // namespace
}  // namespace subscription_query

SubscriptionDoor::SubscriptionDoor(RemoteQueries& queries)
    : queries_(queries), door_(queries.door()) {
  using namespace subscription_query;
  define_lists<Tokens, Subscriptions, LogEnds>(queries, queries.runtime());
}

std::optional<TokenId> revocation_in(const FeedRecord& fed) {
  if (fed.record.type != static_cast<std::uint16_t>(RecordType::token_revoked)) return std::nullopt;
  return key_of<ServiceToken>(fed.record.stream);
}

const SubscriptionLimits& SubscriptionDoor::limits() const {
  return delivery_parts(door_.runtime()).limits;
}
const WebhookOptions& SubscriptionDoor::webhooks() const {
  return delivery_parts(door_.runtime()).webhooks;
}

Task<Seen<Subscription>> SubscriptionDoor::ask(SubscriptionId id, Subscription::Command command,
                                               AskOptions options) {
  return usher::ask<Subscription>(door_, std::move(id), std::move(command), options);
}
Task<Seen<Delivery>> SubscriptionDoor::ask(SubscriptionId id, Delivery::Command command,
                                           AskOptions options) {
  return usher::ask<Delivery>(door_, std::move(id), std::move(command), options);
}
Task<Seen<ServiceToken>> SubscriptionDoor::ask(TokenId id, ServiceToken::Command command,
                                               AskOptions options) {
  return usher::ask<ServiceToken>(door_, id, std::move(command), options);
}
Task<Seen<Subscription>> SubscriptionDoor::get(SubscriptionId id, TimeMs deadline) {
  auto subscription = co_await usher::get<Subscription>(door_, std::move(id), deadline);
  // One that was deleted is not there, though its name remembers its generations.
  if (subscription.state->is_deleted) co_return rejected_as(Rejection::not_found);
  co_return subscription;
}
Task<Seen<ServiceToken>> SubscriptionDoor::get(TokenId id, TimeMs deadline) {
  return usher::get<ServiceToken>(door_, id, deadline);
}

// A subscription's backlog spans all shards, including those that its replica does not hold.
Task<std::vector<SubscriptionRow>> SubscriptionDoor::subscriptions(
    std::optional<std::string> service) {
  subscription_query::Subscriptions query{std::move(service), {}};
  if (door_.runtime().forwarding) query.ends = co_await end_of_log();
  co_return co_await rows_only(read_list(queries_, door_.runtime(), std::move(query)));
}

Task<std::vector<DeadLetter>> SubscriptionDoor::letters(SubscriptionId id) {
  using Events = std::vector<LoggedEvent>;
  const auto subscription = co_await get(std::move(id), door_.runtime().clock.now_ms() + 5'000);
  const auto& buried = subscription.state->letters;
  std::vector<Unsettled> listed;
  listed.reserve(buried.size());
  for (const auto& letter : buried) listed.push_back({letter.shard, letter.place});
  const auto events = co_await from_callback<Events>([&](Callback<Events> done) {
    delivery_parts(door_.runtime())
        .log->read_listed(reader_client, std::move(listed), std::move(done));
  });
  std::vector<DeadLetter> found;
  for (const LoggedEvent& event : events)
    found.push_back({buried[found.size()], event, feed_entry({0, *event.record})});
  co_return found;
}
Task<Subscription::Start> SubscriptionDoor::find_start(BeginAt begin) {
  if (begin.is_end) {
    auto ends = co_await end_of_log();
    co_return Subscription::Start{std::move(begin.from), std::move(ends)};
  }
  const auto search = [&](Callback<Subscription::Start> done) {
    door_.run(door_.runtime().lists, reader_client, std::move(done),
              [&journal = door_.runtime().journal, begin] { return start_at(journal, begin); });
  };
  co_return co_await from_callback<Subscription::Start>(search);
}
Task<Places> SubscriptionDoor::end_of_log() {
  return rows_only(read_list(queries_, door_.runtime(), subscription_query::LogEnds{}));
}
std::size_t SubscriptionDoor::shards() const { return door_.runtime().shards.count(); }

Task<Page<TokenRow>> SubscriptionDoor::tokens(PageRequest page) {
  return read_list(queries_, door_.runtime(), subscription_query::Tokens{std::move(page)});
}

}  // namespace usher
