// A market in memory that answers at once: the real aggregates (decide, evolve) and the real codec
// without actors, journal or threads. Whole purchases run through it, so route tests need no
// sockets and no sleeping. The clock and the gateway are the test's. The services that are not
// faked, such as shows, come from an empty real node.
#pragma once

#include <algorithm>
#include <cctype>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "actors/market/accounts/password_service.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/purchase.hpp"
#include "actors/market/events/feed.hpp"
#include "actors/market/market.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "persistence/journal.hpp"
#include "tests/support/test_node.hpp"

namespace usher::test {

class UnavailablePayments final : public PaymentService {
  template <class T>
  static Task<T> unavailable() {
    return answered<T>(failed_with(Failure::unavailable));
  }
  Task<Seen<Order>> refund(OrderId, RefundRequest, TimeMs) override {
    return unavailable<Seen<Order>>();
  }
  Task<Seen<Order>> sync(PaymentLocation, SyncTopic, TimeMs) override {
    return unavailable<Seen<Order>>();
  }
  Task<PaymentLocation> locate(std::string, std::optional<OrderId>, TimeMs) override {
    return unavailable<PaymentLocation>();
  }
  Task<Page<OrderRow>> sales_of(UserId, PageRequest) override {
    return unavailable<Page<OrderRow>>();
  }
  Task<Page<OrderRow>> all_orders(PageRequest) override { return unavailable<Page<OrderRow>>(); }
  Task<PayoutAccount> payout_account(UserId, TimeMs) override {
    return unavailable<PayoutAccount>();
  }
  Task<PayoutAccount> record_payout_account(UserId, std::string, bool, TimeMs) override {
    return unavailable<PayoutAccount>();
  }
  Task<> run_paced(GatewayEndpoint, std::function<bool()>, TimeMs) override {
    return unavailable<std::monostate>();
  }
};

class FakeMarket final : public IdSource,
                         public RequestKeys,
                         public AccountService,
                         public PasswordService,
                         public TicketService,
                         public OrderService,
                         public FeedService {
 public:
  explicit FakeMarket(const DeclineLimits& declines = {})
      : empty_node_({}, std::make_shared<MemoryDisk>(), early_clock(), 0, nullptr, declines) {}

  operator Market&() { return market_; }

  // ---- what a test sets
  TimeMs clock = 1'705'111'746'123;  // 2024-01-13T02:09:06.123Z
  // The next ask, get, list or password question gets this instead of an answer.
  std::optional<Refusal> refuse_next;
  // Before each of these: what happens meanwhile.
  std::function<void()> meanwhile;
  // The ids that are handed out next, instead of fresh ones.
  std::vector<TicketId> next_ticket_ids;
  std::vector<OrderId> next_order_ids;
  // Card tokens: what the gateway says. Others are charged.
  static constexpr const char* declined_token = "tok_chargeDeclined";
  static constexpr const char* declined_words = "Your card was declined.";
  static constexpr const char* silent_token = "tok_silent";  // its outcome stays unknown

  // ---- what a test looks at
  int charges = 0;
  std::vector<std::string> verified_hashes;  // what verify_password was asked about
  std::vector<TimeMs> deadlines;             // of every ask and get
  std::string list_client;                   // in whose name tickets for sale were listed last
  std::string password_client;               // and a password was hashed or verified
  [[nodiscard]] const std::vector<FeedRecord>& committed() const { return feed_; }

  // The deadline of every order that has passed is acted upon, as its reminder would.
  void expire_due_orders() {
    for (auto& [id, stream] : orders_)
      std::ignore = decide_order(id, Order::Remind{ReminderName::expire}, std::nullopt);
  }
  // The gateway's late word about the payment of `order` that it kept silent about.
  void settle(OrderId order) {
    for (const auto& payment : orders_.at(order).state->payments)
      if (payment.status == Order::PaymentStatus::started)
        std::ignore =
            decide_order(order, Order::SettlePayment{payment.id, Order::Captured{charge()}}, {});
  }

  // ---- the services, which record and answer a call when its task runs
  [[nodiscard]] TimeMs now() const override { return clock; }

  TicketId new_ticket_id() override {
    if (!next_ticket_ids.empty()) return take_first(next_ticket_ids);
    ++drawn_;
    return TicketId::mint(clock, static_cast<Slot>(drawn_ * 1009), drawn_);
  }
  OrderId new_order_id(Slot slot) override {
    if (!next_order_ids.empty()) return take_first(next_order_ids);
    return OrderId::mint(clock, slot, ++drawn_);
  }
  PaymentId new_payment_id(Slot slot) override { return PaymentId::mint(clock, slot, ++drawn_); }

  Task<Seen<Ticket>> ask(TicketId id, Ticket::Command command, AskOptions options) override {
    co_await begin_call(options.deadline);
    auto& stream = tickets_[id];
    const auto answer = decide(stream, id, command, options.if_version);
    const auto* reserve = std::get_if<Ticket::Reserve>(&command);
    const bool gives_birth = answer && reserve && stream.entries.size() > seen_before_;
    if (gives_birth && orders_[reserve->order].state) {  // one append: both or none
      stream.undo();
      feed_.pop_back();
      co_return std::unexpected{Refusal{Rejection::already_exists, 0, {}}};
    }
    if (gives_birth)
      append<Order>(orders_[reserve->order], reserve->order,
                    {placed_by(id, std::get<Ticket::Reserved>(stream.entries.back().event),
                               stream.version() - 1)});
    co_return answer;
  }
  Task<Seen<Order>> ask(OrderId id, Order::Command command, AskOptions options) override {
    co_await begin_call(options.deadline);
    co_return decide_order(id, command, options.if_version);
  }
  Task<Seen<Account>> ask(AccountKey id, Account::Command command, AskOptions options) override {
    co_await begin_call(options.deadline);
    co_return decide(accounts_[id], id, command, options.if_version);
  }
  Task<Seen<RequestKey>> ask(RequestKeyId id, RequestKey::Command command,
                             AskOptions options) override {
    co_await begin_call(options.deadline);
    co_return decide(keys_[id], id, command, options.if_version);
  }

  Task<Seen<Order>> pay(OrderId id, Order::StartPayment payment, AskOptions options) override {
    co_await begin_call(options.deadline);
    auto started = decide_order(id, payment, options.if_version);
    if (!started) co_return with_words(id, payment.payment, started.error());
    if (started->state->status == Order::Status::complete) co_return started;
    if (payment.token == silent_token) co_return std::unexpected{Refusal{Failure::unknown, 0, {}}};
    if (payment.token == declined_token) {
      std::ignore = decide_order(
          id,
          Order::SettlePayment{payment.payment, Order::Refused{declined_words, "card_declined"}},
          {});
      co_return std::unexpected{
          Refusal{Rejection::payment_declined, started->version, declined_words}};
    }
    co_return decide_order(id, Order::SettlePayment{payment.payment, Order::Captured{charge()}},
                           {});
  }

  Task<Seen<Ticket>> get(TicketId id, TimeMs deadline) override {
    return look(tickets_, id, deadline);
  }
  Task<Seen<Order>> get(OrderId id, TimeMs deadline) override {
    return look(orders_, id, deadline);
  }
  Task<Seen<Account>> get(AccountKey id, TimeMs deadline) override {
    return look(accounts_, id, deadline);
  }

  Task<Seen<RequestKey>> get(RequestKeyId id, TimeMs deadline) override {
    return look(keys_, id, deadline);
  }

  Task<Seen<Account>> get_recent(AccountKey id, DurationMs, TimeMs deadline) override {
    return get(std::move(id), deadline);
  }
  Task<Seen<Ticket>> get_stale(TicketId id, TimeMs deadline) override { return get(id, deadline); }
  std::optional<Seen<Ticket>> peek(const TicketId&) const override { return std::nullopt; }
  std::optional<DurationMs> lag_ms() const override { return 0; }
  Task<AccountRow> account_of(UserId user) override {
    const auto rows = rows_of<AccountRow>(
        accounts_, [&](const Account::State& account) { return account.user == user; });
    if (rows.empty()) co_return rejected_as(Rejection::not_found);
    co_return rows.front();
  }
  Task<AddressHolder> holder_of(Email address) override {
    const auto rows = rows_of<AccountRow>(accounts_, [&](const Account::State& account) {
      return account.address.value_or("") == address.text;
    });
    co_return AddressHolder{rows.empty() ? std::nullopt : std::optional{rows.front()}};
  }

  Task<Page<TicketRow>> tickets_for_sale(TicketSearch search) override {
    list_client = search.page.client;
    co_await begin_call();
    auto rows = rows_of<TicketRow>(tickets_, [&](const Ticket::State& ticket) {
      return ticket.is_for_sale() && contains(ticket.listing.title, search.text);
    });
    const auto price = [](const TicketRow& row) { return row.state.listing.price; };
    const auto by = search.sort;
    if (by == TicketSort::newest) std::reverse(rows.begin(), rows.end());
    if (by == TicketSort::cheapest || by == TicketSort::dearest)
      std::stable_sort(rows.begin(), rows.end(), [&](const auto& a, const auto& b) {
        return by == TicketSort::cheapest ? price(a) < price(b) : price(b) < price(a);
      });
    co_return page_of(std::move(rows), search.page);
  }
  Task<Page<TicketRow>> tickets_of(UserId owner, PageRequest page) override {
    co_await begin_call();
    co_return page_of(
        rows_of<TicketRow>(
            tickets_, [&](const Ticket::State& ticket) { return ticket.listing.owner == owner; }),
        page);
  }
  Task<Page<OrderRow>> orders_of(UserId buyer, PageRequest page) override {
    co_await begin_call();
    co_return page_of(
        rows_of<OrderRow>(orders_, [&](const Order::State& order) { return order.buyer == buyer; }),
        page);
  }
  Task<Page<UnsettledRow>> unsettled(PageRequest page) override {
    co_await begin_call();
    std::vector<UnsettledRow> rows;
    for (const auto& row : rows_of<OrderRow>(orders_, [](const Order::State&) { return true; }))
      for (const auto& reminder : Order::reminders(row.state))
        if (is_about_money(reminder.name))
          rows.push_back({row.id, reminder.due, reminder.name, row.state});
    if (rows.size() > page.limit) rows.resize(page.limit);
    co_return Page<UnsettledRow>{std::move(rows), std::nullopt};
  }
  Task<std::vector<HistoryEntry<Ticket>>> history(TicketId id, Piece piece) override {
    co_await begin_call();
    co_return entries_of(tickets_, id, piece.after, piece.limit);
  }
  Task<std::vector<HistoryEntry<Order>>> history(OrderId id, Piece piece) override {
    co_await begin_call();
    co_return entries_of(orders_, id, piece.after, piece.limit);
  }
  void read_on_worker(Piece piece, Callback<std::vector<FeedEntry>> done) override {
    entries_in(std::move(piece)).start(std::move(done));
  }
  Task<std::vector<FeedEntry>> entries_in(Piece piece) {
    co_await begin_call();
    std::vector<FeedEntry> entries;
    for (const auto& record : feed_)
      if (record.seq > piece.after && entries.size() < piece.limit)
        entries.push_back(feed_entry(record));
    co_return entries;
  }

  Task<std::string> hash_password(std::string client, std::string password) override {
    password_client = client;
    co_await begin_call();
    co_return "hash of " + password;
  }
  Task<bool> verify_password(std::string client, std::string password, std::string hash,
                             std::function<bool()> is_wanted) override {
    password_client = client;
    verified_hashes.push_back(hash);
    co_await begin_call();
    co_return is_wanted() && hash == "hash of " + password;
  }

 private:
  template <class A>
  struct Stream {
    std::shared_ptr<const typename A::State> state;
    std::vector<HistoryEntry<A>> entries;
    std::size_t born = 0;  // for "in order of creation"
    [[nodiscard]] Version version() const { return entries.size(); }
    void undo() {
      entries.pop_back();
      state = entries.empty() ? nullptr
                              : std::make_shared<const typename A::State>(entries.back().state);
    }
  };
  template <class A>
  using Streams = std::map<typename A::Key, Stream<A>>;

  template <class AnId>
  static AnId take_first(std::vector<AnId>& ids) {
    const AnId id = ids.front();
    ids.erase(ids.begin());
    return id;
  }

  // Records the call, and gives the refusal that the test has set for it.
  Answered<void> begin_call(TimeMs deadline = 0) {
    if (meanwhile) meanwhile();
    if (deadline != 0) deadlines.push_back(deadline);
    if (!refuse_next) return {};
    return std::unexpected{*std::exchange(refuse_next, std::nullopt)};
  }

  template <class A>
  void append(Stream<A>& stream, const typename A::Key& key,
              const std::vector<typename A::Event>& events) {
    for (const auto& event : events) {
      if (stream.entries.empty()) stream.born = ++births_;
      stream.state =
          std::make_shared<const typename A::State>(A::evolve(stream.state.get(), event));
      stream.entries.push_back({stream.version() + 1, clock, event, *stream.state});
      auto encoded = encode(event);
      FeedRecord record;
      record.seq = ++feed_seq_;
      record.record.stream = stream_of(key);
      record.record.version = stream.version();
      record.record.type = encoded.type;
      record.record.schema = encoded.schema;
      record.record.payload = std::move(encoded.payload);
      record.record.time = clock * 1000;
      feed_.push_back(std::move(record));
    }
  }

  template <class A>
  Answered<Seen<A>> decide(Stream<A>& stream, const typename A::Key& key,
                           const typename A::Command& command, std::optional<Version> if_version) {
    seen_before_ = stream.entries.size();
    if (if_version && stream.state && *if_version != stream.version())
      return std::unexpected{Refusal{Rejection::stale_version, stream.version(), {}}};
    const auto decision = A::decide(stream.state.get(), command, clock);
    if (!decision) return std::unexpected{Refusal{decision.error(), stream.version(), {}}};
    append<A>(stream, key, decision->events);
    return Seen<A>{stream.version(), stream.state};
  }

  // And what the order's reminders would do: its ticket learns how it ended.
  Answered<Seen<Order>> decide_order(const OrderId& id, const Order::Command& command,
                                     std::optional<Version> if_version) {
    auto& stream = orders_[id];
    auto answer = decide<Order>(stream, id, command, if_version);
    if (answer && answer->state->has_ended()) {
      const auto& order = *answer->state;
      const auto tell = [&](Ticket::Command told) {
        static_cast<void>(
            decide<Ticket>(tickets_[order.ticket.id], order.ticket.id, told, std::nullopt));
      };
      if (order.status == Order::Status::complete)
        tell(Ticket::Sell{id, order.ended_at});
      else
        tell(Ticket::Release{id, order.ended_at});
    }
    return answer;
  }

  std::unexpected<Refusal> with_words(const OrderId& id, const PaymentId& payment,
                                      Refusal refusal) {
    const auto& state = orders_[id].state;
    const auto* known = state ? state->find_payment(payment) : nullptr;
    if (known && known->status == Order::PaymentStatus::declined) refusal.detail = known->detail;
    return std::unexpected{std::move(refusal)};
  }

  template <class A, class Key>
  Task<Seen<A>> look(const std::map<Key, Stream<A>>& streams, Key id, TimeMs deadline) {
    co_await begin_call(deadline);
    const auto found = streams.find(id);
    if (found == streams.end() || !found->second.state)
      co_return std::unexpected{Refusal{Rejection::not_found, 0, {}}};
    co_return Seen<A>{found->second.version(), found->second.state};
  }

  template <class R, class Key, class A, class Wanted>
  static std::vector<R> rows_of(const std::map<Key, Stream<A>>& streams, Wanted wanted) {
    std::vector<std::pair<std::size_t, R>> found;
    for (const auto& [id, stream] : streams)
      if (stream.state && wanted(*stream.state))
        found.push_back({stream.born, R{id, stream.version(), *stream.state}});
    std::sort(found.begin(), found.end(),
              [](const auto& a, const auto& b) { return a.first < b.first; });
    std::vector<R> rows;
    for (auto& [born, row] : found) rows.push_back(std::move(row));
    return rows;
  }

  // Its cursors: how many rows came before.
  template <class R>
  static Page<R> page_of(std::vector<R> all, const PageRequest& request) {
    const std::size_t skip =
        request.after ? std::min(all.size(), std::size_t{std::stoul(*request.after)}) : 0;
    const std::size_t end = std::min(all.size(), skip + request.limit);
    Page<R> page;
    page.rows.assign(all.begin() + static_cast<std::ptrdiff_t>(skip),
                     all.begin() + static_cast<std::ptrdiff_t>(end));
    if (end < all.size()) page.next = std::to_string(end);
    return page;
  }

  template <class Key, class A>
  static Answered<std::vector<HistoryEntry<A>>> entries_of(const std::map<Key, Stream<A>>& streams,
                                                           const Key& id, Version after,
                                                           std::size_t limit) {
    std::vector<HistoryEntry<A>> entries;  // none: of what does not exist, too
    const auto found = streams.find(id);
    if (found == streams.end()) return entries;
    for (const auto& entry : found->second.entries)
      if (entry.version > after && entries.size() < limit) entries.push_back(entry);
    return entries;
  }

  static bool contains(std::string title, std::string text) {
    const auto fold = [](std::string& s) {
      for (char& c : s) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    };
    fold(title);
    fold(text);
    return title.find(text) != std::string::npos;
  }

  std::string charge() { return "ch_" + std::to_string(++charges); }

  Streams<Ticket> tickets_;
  Streams<Order> orders_;
  Streams<Account> accounts_;
  Streams<RequestKey> keys_;
  std::vector<FeedRecord> feed_;
  FeedSeq feed_seq_ = 0;
  std::size_t births_ = 0;
  std::size_t seen_before_ = 0;  // entries of the stream before the decision just made
  std::uint64_t drawn_ = 0;

  // Long before `clock`, so that no deadline has passed for the empty node.
  static std::shared_ptr<testing::ShiftedClock> early_clock() {
    auto early = std::make_shared<testing::ShiftedClock>();
    early->advance_ms(1'000'000'000'000 - early->now_ms());
    return early;
  }
  UnavailablePayments payments_;
  testing::TestNode empty_node_;
  Market& real_ = empty_node_.market();
  Market market_{real_.door,
                 real_.queries,
                 *this,
                 *this,
                 real_.outbox,
                 *this,
                 *this,
                 *this,
                 real_.shows,
                 real_.allocation,
                 real_.rooms,
                 *this,
                 payments_,
                 real_.declines,
                 real_.admission,
                 *this,
                 real_.subscriptions,
                 real_.holds,
                 real_.ledger,
                 real_.audience,
                 real_.identity,
                 real_.leaders,
                 real_.mail_limits,
                 real_.rules};
};

}  // namespace usher::test
