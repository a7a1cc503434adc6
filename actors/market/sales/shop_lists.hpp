// The shop's lists and histories, read wherever their shards are stored. Any thread may call.
// docs/decisions/0055-remote-queries.md shows how to add one.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/events/delivery/subscription_door.hpp"
#include "actors/market/market.hpp"

namespace usher {

class ListReaders;
class RemoteQueries;

// A row about an order, checked against the order's ticket on the same replica.
template <class R>
struct TicketChecked {
  R row;
  bool is_ticket_behind = false;  // the order has ended, and the ticket has not recorded that yet
};

class ShopLists {
 public:
  // Defines the queries. Both arguments must outlive this object.
  ShopLists(RemoteQueries& queries, const ListReaders& readers);
  [[nodiscard]] RemoteQueries& remote() const { return queries_; }

  void tickets_for_sale(TicketSearch search, Callback<Page<TicketRow>> done) const;
  void tickets_of(UserId owner, PageRequest page, Callback<Page<TicketRow>> done) const;
  void history(TicketId id, Piece piece, Callback<std::vector<HistoryEntry<Ticket>>> done) const;

  // These two check orders that ended at `since` or later; of a history, only the last entry.
  void orders_of(UserId buyer, PageRequest page, TimeMs since,
                 Callback<Page<TicketChecked<OrderRow>>> done) const;
  void history(OrderId id, Piece piece, TimeMs since,
               Callback<Page<TicketChecked<HistoryEntry<Order>>>> done) const;

  void unsettled(PageRequest page, Callback<Page<UnsettledRow>> done) const;
  void sales_of(UserId seller, PageRequest page, Callback<Page<OrderRow>> done) const;
  void all_orders(PageRequest page, Callback<Page<OrderRow>> done) const;
  // At most one row.
  void order_by_reference(std::string reference, TimeMs deadline,
                          Callback<Page<OrderRow>> done) const;

  void tokens(PageRequest page, Callback<Page<TokenRow>> done) const;
  void subscriptions(std::optional<std::string> service,
                     Callback<std::vector<SubscriptionRow>> done) const;
  void end_of_log(Callback<Places> done) const;

 private:
  RemoteQueries& queries_;
  const ListReaders& readers_;
};

}  // namespace usher
