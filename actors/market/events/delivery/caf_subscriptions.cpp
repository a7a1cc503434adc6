#include "actors/market/events/delivery/caf_subscriptions.hpp"

#include <utility>

#include "actors/market/events/delivery/delivery_codec.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/delivery/remote_log.hpp"
#include "actors/market/events/delivery/subscription_hosting.hpp"
#include "actors/market/events/subscription_lists.hpp"

namespace usher {
namespace {

constexpr const char* reader_client = "subscriptions";

}  // namespace

std::optional<TokenId> revocation_in(const FeedRecord& fed) {
  if (fed.record.type != static_cast<std::uint16_t>(SubscriptionRecord::token_revoked))
    return std::nullopt;
  return key_of<ServiceToken>(fed.record.stream);
}

const SubscriptionLimits& CafSubscriptions::limits() const {
  return delivery_parts(door_.runtime()).limits;
}
const WebhookOptions& CafSubscriptions::webhooks() const {
  return delivery_parts(door_.runtime()).webhooks;
}

void CafSubscriptions::ask(SubscriptionId id, Subscription::Command command, AskOptions options,
                           Callback<Seen<Subscription>> done) {
  door_.ask<Subscription>(std::move(id), std::move(command), options, {}, std::move(done));
}
void CafSubscriptions::ask(SubscriptionId id, Delivery::Command command, AskOptions options,
                           Callback<Seen<Delivery>> done) {
  door_.ask<Delivery>(std::move(id), std::move(command), options, {}, std::move(done));
}
void CafSubscriptions::ask(TokenId id, ServiceToken::Command command, AskOptions options,
                           Callback<Seen<ServiceToken>> done) {
  door_.ask<ServiceToken>(id, std::move(command), options, {}, std::move(done));
}
void CafSubscriptions::get(SubscriptionId id, TimeMs deadline, Callback<Seen<Subscription>> done) {
  // One that was deleted is not there, though its name remembers its generations.
  door_.get<Subscription>(std::move(id), deadline,
                          [done = std::move(done)](Answered<Seen<Subscription>> answer) {
                            if (answer && answer->state->is_deleted)
                              return done(tl::unexpected(Refusal{Rejection::not_found, 0, {}}));
                            done(std::move(answer));
                          });
}
void CafSubscriptions::get(TokenId id, TimeMs deadline, Callback<Seen<ServiceToken>> done) {
  door_.get<ServiceToken>(id, deadline, std::move(done));
}

void CafSubscriptions::subscriptions(std::optional<std::string> service,
                                     Callback<std::vector<SubscriptionRow>> done) {
  lists_.subscriptions(std::move(service), std::move(done));
}
void CafSubscriptions::letters(SubscriptionId id, Callback<std::vector<DeadLetter>> done) {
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
void CafSubscriptions::find_start(BeginAt begin, Callback<Subscription::Start> done) {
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
void CafSubscriptions::end_of_log(Callback<Places> done) { lists_.end_of_log(std::move(done)); }
std::size_t CafSubscriptions::shards() const { return door_.runtime().shards.count(); }

void CafSubscriptions::tokens(PageRequest page, Callback<Page<TokenRow>> done) {
  lists_.tokens(std::move(page), std::move(done));
}

}  // namespace usher
