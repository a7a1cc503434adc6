// Finds out what became of a stored charge. It only reads.
#pragma once

#include <map>
#include <mutex>
#include <string>

#include "actors/market/payments/stripe_client.hpp"

namespace usher::stripe {

class ChargeSearch {
 public:
  explicit ChargeSearch(Client& client) : client_(client) {}

  // See PaymentGateway::perform. Any thread.
  [[nodiscard]] GatewayReply find(const Order::GatewayCall& call);

 private:
  [[nodiscard]] GatewayReply scan(const Order::GatewayCall& call);
  [[nodiscard]] std::string take_cursor(const PaymentId& payment);
  void keep_cursor(const PaymentId& payment, const std::string& cursor);

  Client& client_;
  std::mutex mutex_;  // guards cursors_
  std::map<PaymentId, std::string> cursors_;
};

}  // namespace usher::stripe
