// The market over the actors.
#pragma once

#include <atomic>
#include <caf/actor.hpp>
#include <memory>
#include <utility>

#include "actors/market/listings/buyer_limit.hpp"
#include "actors/market/sales/caf_payments.hpp"
#include "actors/market/market.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/sales/shop_lists.hpp"
#include "actors/market/accounts/password.hpp"
#include "actors/runtime/door.hpp"

namespace usher {

class CafMarket : public Market {
 public:
  // `live_per_buyer_max`: live orders that one buyer may have; 0: any number.
  CafMarket(const Runtime& runtime, const MarketOptions& options, caf::actor passwords,
            ScryptParameters scrypt, std::uint64_t id_seed, std::size_t live_per_buyer_max,
            const ShopLists& lists, PaymentParts payments);

  TimeMs now() const override { return door_.runtime().clock.now_ms(); }
  TicketId new_ticket_id() override;
  OrderId new_order_id(Slot slot) override;
  PaymentId new_payment_id(Slot slot) override;

  void ask(TicketId id, Ticket::Command command, AskOptions options,
           Callback<Seen<Ticket>> done) override;
  void ask(OrderId id, Order::Command command, AskOptions options,
           Callback<Seen<Order>> done) override;
  void ask(Email id, Account::Command command, AskOptions options,
           Callback<Seen<Account>> done) override;
  void ask(RequestKeyId id, RequestKey::Command command, AskOptions options,
           Callback<Seen<RequestKey>> done) override;
  void pay(OrderId id, Order::StartPayment payment, AskOptions options,
           Callback<Seen<Order>> done) override;
  PaymentService* payments() override { return &payments_; }
  void allocate(ShowId show, Allocator::Command command, TimeMs deadline,
                Callback<Seen<Allocator>> done) override;
  [[nodiscard]] const ShopLists& lists() const { return lists_; }
  // As ask(); an accepted command is answered when PaymentSettled holds for `awaited`.
  void ask_until(OrderId id, Order::Command command, std::optional<PaymentId> awaited,
                 AskOptions options, Callback<Seen<Order>> done);

  void get(TicketId id, TimeMs deadline, Callback<Seen<Ticket>> done) override;
  void get(OrderId id, TimeMs deadline, Callback<Seen<Order>> done) override;
  void get(Email id, TimeMs deadline, Callback<Seen<Account>> done) override;
  [[nodiscard]] std::optional<Seen<Ticket>> peek(const TicketId& id) const override;
  void get_recent(Email id, DurationMs lag_ms_max, TimeMs deadline,
                  Callback<Seen<Account>> done) override;
  void get_stale(TicketId id, TimeMs deadline, Callback<Seen<Ticket>> done) override;
  [[nodiscard]] std::optional<DurationMs> lag_ms() const override { return door_.lag_ms(); }

  void tickets_for_sale(TicketSearch search, Callback<Page<TicketRow>> done) override;
  void tickets_of(UserId owner, PageRequest page, Callback<Page<TicketRow>> done) override;
  void orders_of(UserId buyer, PageRequest page, Callback<Page<OrderRow>> done) override;
  void unsettled(PageRequest page, Callback<Page<UnsettledRow>> done) override;
  void history(TicketId id, Piece piece, Callback<std::vector<HistoryEntry<Ticket>>> done) override;
  void history(OrderId id, Piece piece, Callback<std::vector<HistoryEntry<Order>>> done) override;
  void feed(Piece piece, Callback<std::vector<FeedEntry>> done) override;

  void hash_password(const std::string& client, std::string password,
                     Callback<std::string> done) override;
  void verify_password(const std::string& client, std::string password, std::string hash,
                       std::function<bool()> is_wanted, Callback<bool> done) override;

  // What was committed, in feed order: orders also end without anybody having asked for it.
  void see(const std::vector<FeedRecord>& records);

  // What a market on another node, or this one, asks of a buyer whose slot is led here.
  void answer(const std::string& question, TimeMs deadline, Callback<Told> done);

  // From now on everything is refused as unavailable.
  void close() { door_.close(); }
  [[nodiscard]] const caf::actor& limit_actor() const { return live_->actor(); }

 private:
  void start_payment(OrderId id, Order::StartPayment start, AskOptions options,
                     Callback<Seen<Order>> done);
  void reserve(TicketId id, Ticket::Reserve reserve, AskOptions options,
               Callback<Seen<Ticket>> done);
  // Where the buyer's live orders are counted. `is_sure`: what counts was just looked at.
  void count_and_reserve(TicketId id, Ticket::Reserve reserve, AskOptions options,
                         Callback<Seen<Ticket>> done, bool is_sure = false);
  void count_again(TicketId id, Ticket::Reserve reserve, AskOptions options,
                   Callback<Seen<Ticket>> done);
  // `then`: when their tickets have heard that these have ended.
  void when_told(const std::vector<OrderRow>& orders, std::function<void()> then) const;
  // `times`: how often it may still wait for that, and read again.
  void list_orders(UserId buyer, PageRequest page, int times, Callback<Page<OrderRow>> done);
  void read_history(OrderId id, Piece piece, int times,
                    Callback<std::vector<HistoryEntry<Order>>> done);
  // Tells the count of live orders before it tells the caller.
  Callback<Seen<Order>> noting_the_end(OrderId id, Callback<Seen<Order>> done);

  [[nodiscard]] Callback<Seen<Order>> with_ticket(OrderId id, TimeMs deadline,
                                                  Callback<Seen<Order>> done) const;

  Door door_;
  const ShopLists& lists_;
  const std::size_t live_per_show_max_;
  CafPayments payments_;
  const MarketOptions& options_;
  caf::actor passwords_;
  ScryptParameters scrypt_;
  std::shared_ptr<const BuyerLimit> live_;  // callbacks may outlive us
  // Calls of pay() that wait for an outcome; likewise.
  const std::shared_ptr<std::atomic<std::size_t>> awaited_ =
      std::make_shared<std::atomic<std::size_t>>(0);
};

}  // namespace usher
