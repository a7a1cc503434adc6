#include "actors/market/events/delivery/subscription_door.hpp"

#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/delivery/remote_log.hpp"
#include "actors/market/events/delivery/subscription_hosting.hpp"
#include "actors/market/events/delivery/subscription_lists.hpp"
#include "actors/market/events/delivery/subscription_row_format.hpp"
#include "actors/runtime/queries/remote_queries.hpp"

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
    if (!rows) return tl::unexpected(std::move(rows.error()));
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

void SubscriptionDoor::ask(SubscriptionId id, Subscription::Command command, AskOptions options,
                           Callback<Seen<Subscription>> done) {
  door_.ask<Subscription>(std::move(id), std::move(command), options, {}, std::move(done));
}
void SubscriptionDoor::ask(SubscriptionId id, Delivery::Command command, AskOptions options,
                           Callback<Seen<Delivery>> done) {
  door_.ask<Delivery>(std::move(id), std::move(command), options, {}, std::move(done));
}
void SubscriptionDoor::ask(TokenId id, ServiceToken::Command command, AskOptions options,
                           Callback<Seen<ServiceToken>> done) {
  door_.ask<ServiceToken>(id, std::move(command), options, {}, std::move(done));
}
void SubscriptionDoor::get(SubscriptionId id, TimeMs deadline, Callback<Seen<Subscription>> done) {
  // One that was deleted is not there, though its name remembers its generations.
  door_.get<Subscription>(std::move(id), deadline,
                          [done = std::move(done)](Answered<Seen<Subscription>> answer) {
                            if (answer && answer->state->is_deleted)
                              return done(tl::unexpected(Refusal{Rejection::not_found, 0, {}}));
                            done(std::move(answer));
                          });
}
void SubscriptionDoor::get(TokenId id, TimeMs deadline, Callback<Seen<ServiceToken>> done) {
  door_.get<ServiceToken>(id, deadline, std::move(done));
}

// A subscription's backlog spans all shards, including those that its replica does not hold.
void SubscriptionDoor::subscriptions(std::optional<std::string> service,
                                     Callback<std::vector<SubscriptionRow>> done) {
  auto list = [this, service = std::move(service), done = std::move(done)](Answered<Places> ends) {
    if (!ends) return done(tl::unexpected(std::move(ends.error())));
    run_list(queries_, door_.runtime(),
             subscription_query::Subscriptions{service, *std::move(ends)}, rows_only(done));
  };
  if (!door_.runtime().forwarding) return list(Places{});
  end_of_log(std::move(list));
}

void SubscriptionDoor::letters(SubscriptionId id, Callback<std::vector<DeadLetter>> done) {
  get(std::move(id), door_.runtime().clock.now_ms() + 5'000,
      [this, done = std::move(done)](Answered<Seen<Subscription>> answer) {
        if (!answer) return done(tl::unexpected(std::move(answer.error())));
        std::vector<Unsettled> listed;
        for (const auto& letter : answer->state->letters)
          listed.push_back({letter.shard, letter.place});
        auto then = [state = answer->state,
                     done](const Answered<std::vector<LoggedEvent>>& events) {
          if (!events) return done(tl::unexpected(events.error()));
          std::vector<DeadLetter> found;
          for (const LoggedEvent& event : *events)
            found.push_back({state->letters[found.size()], event, feed_entry({0, *event.record})});
          done(std::move(found));
        };
        delivery_parts(door_.runtime()).log->read_listed(reader_client, std::move(listed), then);
      });
}
void SubscriptionDoor::find_start(BeginAt begin, Callback<Subscription::Start> done) {
  if (begin.is_end)
    return end_of_log([from = begin.from, done = std::move(done)](const Answered<Places>& ends) {
      if (!ends) return done(tl::unexpected(ends.error()));
      done(Subscription::Start{from, *ends});
    });
  door_.run(door_.runtime().lists, reader_client, std::move(done),
            [&journal = door_.runtime().journal, begin = std::move(begin)] {
              return start_at(journal, begin);
            });
}
void SubscriptionDoor::end_of_log(Callback<Places> done) {
  run_list(queries_, door_.runtime(), subscription_query::LogEnds{}, rows_only(std::move(done)));
}
std::size_t SubscriptionDoor::shards() const { return door_.runtime().shards.count(); }

void SubscriptionDoor::tokens(PageRequest page, Callback<Page<TokenRow>> done) {
  run_list(queries_, door_.runtime(), subscription_query::Tokens{std::move(page)}, std::move(done));
}

}  // namespace usher
