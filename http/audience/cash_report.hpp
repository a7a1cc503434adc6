// What a box office has taken and paid back, by day, member and way of payment.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "actors/market/audience/order_search.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

class CashReport {
 public:
  explicit CashReport(std::string time_zone) : time_zone_(std::move(time_zone)) {}

  void add(const CounterMovement& movement);
  [[nodiscard]] std::set<UserId> members() const;
  // The fields `live` and `test`.
  void write(JsonWriter& json, const Addresses& addresses, const Currency& currency) const;

 private:
  struct Sums {
    std::uint64_t orders = 0;
    std::uint64_t tickets = 0;
    std::uint64_t refunded_tickets = 0;
    Money sales;
    Money refunds;
    Money gift_card_sales;
    Money gift_card_refunds;
  };
  using Key = std::tuple<bool, std::string, UserId, Tender>;  // is_test, day, member, tender

  std::string time_zone_;
  std::map<Key, Sums> sums_;
};

}  // namespace usher::http
