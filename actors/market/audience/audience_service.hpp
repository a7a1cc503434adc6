// The lists behind a seller's search, export and cash report. Tasks behave as in market.hpp.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/sales/order_filter.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class RemoteQueries;
class RunningTotals;

struct UserAddress {
  UserId user;
  std::string email;
};

// A sale or a refund at the box office.
struct CounterMovement {
  TimeMs at = 0;
  UserId member;
  Tender tender = Tender::cash;
  bool is_refund = false;
  bool is_test = false;
  std::uint64_t tickets = 0;
  Money amount;
  bool is_gift_card = false;
};

// Whether a search may find the order. The operator searches without a seller, and finds all.
[[nodiscard]] inline bool is_searched(const Order::State& order, const UserId& seller,
                                      std::optional<ShowId> show) {
  return (seller.text.empty() || (order.show && order.show->seller == seller)) &&
         (!show || order.show_id() == show);
}

class AudienceService {
 public:
  static constexpr std::size_t found_max = 50;
  static constexpr std::size_t users_max = 2'000;  // of one call

  // Defines the queries. The arguments must outlive this object.
  AudienceService(RemoteQueries& queries, RunningTotals& totals);

  // Orders for the seller's shows, by their number or contact, a document's number or a gateway's
  // id. A number or an order's id also finds the seller's other sales.
  Task<Page<OrderRow>> find(UserId seller, std::string text, std::optional<ShowId> show) const;
  // The complete or waiting orders that guests have placed online with this normalised address,
  // and that no account has. At most found_max.
  Task<Page<OrderRow>> guest_orders(std::string address) const;
  // See order_table.hpp.
  Task<Page<OrderRow>> orders(OrderFilter filter, PageRequest page) const;
  // Users without an open account are left out.
  Task<Page<UserAddress>> addresses_of(std::vector<UserId> users) const;
  // Oldest first.
  Task<Page<CounterMovement>> movements_in(SellerPeriod period, PageRequest page) const;

  struct Readers;  // what the queries read

 private:
  RemoteQueries& queries_;
  std::shared_ptr<const Readers> readers_;
};

}  // namespace usher
