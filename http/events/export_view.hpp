// The output of `usher export`: the public events, with test payments marked beside their data.
#pragma once

#include <set>
#include <string>

#include "http/events/feed_view.hpp"

namespace usher::http {

class ExportView {
 public:
  explicit ExportView(const Currency& currency) : currency_(currency) {}

  // One line of JSON per event. Call it for every entry, in the feed's order.
  [[nodiscard]] std::string lines_of(const FeedEntry& entry);

 private:
  bool completes_test_payment(const Order::Event& event);

  Currency currency_;
  std::set<PaymentId> test_payments_;  // started and not paid
};

}  // namespace usher::http
