// The door to subscriptions over the actors.
#pragma once

#include "actors/market/events/delivery/subscription_door.hpp"
#include "actors/market/sales/shop_lists.hpp"
#include "actors/runtime/door.hpp"

namespace usher {

class CafSubscriptions : public SubscriptionDoor {
 public:
  CafSubscriptions(const Runtime& runtime, const ShopLists& lists)
      : door_(runtime, 0), lists_(lists) {}

  [[nodiscard]] const SubscriptionLimits& limits() const override;
  [[nodiscard]] const WebhookOptions& webhooks() const override;

  void ask(SubscriptionId id, Subscription::Command command, AskOptions options,
           Callback<Seen<Subscription>> done) override;
  void ask(SubscriptionId id, Delivery::Command command, AskOptions options,
           Callback<Seen<Delivery>> done) override;
  void ask(TokenId id, ServiceToken::Command command, AskOptions options,
           Callback<Seen<ServiceToken>> done) override;
  void get(SubscriptionId id, TimeMs deadline, Callback<Seen<Subscription>> done) override;
  void get(TokenId id, TimeMs deadline, Callback<Seen<ServiceToken>> done) override;
  void subscriptions(std::optional<std::string> service,
                     Callback<std::vector<SubscriptionRow>> done) override;
  void letters(SubscriptionId id, Callback<std::vector<DeadLetter>> done) override;
  void find_start(BeginAt begin, Callback<Subscription::Start> done) override;
  void end_of_log(Callback<Places> done) override;
  [[nodiscard]] std::size_t shards() const override;
  void tokens(PageRequest page, Callback<Page<TokenRow>> done) override;

  // From now on everything is refused as unavailable.
  void close_subscriptions() { door_.close(); }

 private:
  Door door_;
  const ShopLists& lists_;
};

}  // namespace usher
