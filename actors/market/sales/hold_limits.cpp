#include "actors/market/sales/hold_limits.hpp"

#include <algorithm>
#include <numeric>
#include <string>
#include <vector>

#include "actors/market/core/hosting.hpp"
#include "actors/market/core/leader_calls.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/shows/waiter.hpp"
#include "actors/market/tickets/buyer_limit.hpp"

namespace usher {
namespace hold_query {
namespace {

// What the buyer holds in a shard that is down does not count, so that other shows keep selling.
ListPlan plan_for(const Runtime& runtime, const UserId& buyer) {
  return ListPlan{runtime.lists, "buyer " + buyer.text, list_limit_max, keys_descending}.partial_if(
      true);
}

struct UnpaidOrder {
  TimeMs placed_at = 0;
  std::uint64_t places = 0;
  bool is_live = false;
};

// Ordering free tickets and giving them back is a hold that has ended, too.
bool is_kept(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  const auto is_by_holder = [](const Refund& refund) {
    return refund.origin == Refund::Origin::holder;
  };
  if (!payment || order.total().minor > 0) return order.status == Order::Status::complete;
  return std::none_of(payment->refunds.begin(), payment->refunds.end(), is_by_holder);
}

// The buyer's orders since a time that are unpaid, newest first.
struct RecentHolds {
  static constexpr QueryId id = QueryNumber::recent_holds;
  using Item = UnpaidOrder;
  UserId buyer;
  TimeMs since = 0;
  bool is_pool = false;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const { return plan_for(runtime, buyer); }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{
        static_cast<std::uint8_t>(is_pool ? View::orders_by_pool : View::orders_by_buyer),
        owner_prefix(buyer),
        {},
        Direction::descending};
    Page<Item> page;
    bool is_past = false;
    const auto take = [&](const Row& row, const RowState<Order>& found) {
      const Order::State& order = found.state;
      is_past = order.placed_at < since;
      if (is_past || is_kept(order) || order.is_called_off || !order.uses_allowance()) return;
      page.rows.push_back({order.placed_at, order.places(), !order.has_ended()});
      scan.add_entry(row.key);
    };
    if (!read_page_of<Order>(runtime.journal, query, [&] { return is_past; }, take, scan))
      return failed_with(Failure::unavailable);
    return page;
  }
};

struct PaidOrder {
  static constexpr QueryId id = QueryNumber::paid_order;
  using Item = OrderRow;
  UserId payer;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const {
    return ListPlan{runtime.lists, "buyer " + payer.text, 1, keys_descending}.partial_if(true);
  }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const View view = is_visitor(payer) ? View::orders_by_pool : View::orders_by_buyer;
    const RowQuery query{
        static_cast<std::uint8_t>(view), owner_prefix(payer), {}, Direction::descending};
    return read_view_page<Order, Item>(
        runtime.journal, query, {1, {}}, scan, [] { return false; },
        [](const OrderRow& row) {
          const Order::State& order = row.state;
          return order.status == Order::Status::complete && order.total() > Money{} &&
                 order.returned_tickets() < order.places();
        });
  }
};

// The number of places in each of the buyer's wishes that can still get an offer.
struct OpenWishes {
  static constexpr QueryId id = QueryNumber::open_wishes;
  using Item = std::uint64_t;
  UserId buyer;
  ShowId except;
  TimeMs now = 0;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const { return plan_for(runtime, buyer); }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{static_cast<std::uint8_t>(View::waiters_by_buyer),
                         owner_prefix(buyer),
                         {},
                         Direction::descending};
    Page<Item> page;
    bool has_failed = false;
    const auto take = [&](const Row& row, const RowState<Waiter>& found) {
      const Waiter::Wish& wish = found.state.wish;
      if (wish.show == except || found.state.status != Waiter::Status::waiting) return;
      const ShardNumber shard = runtime.shards.shard_of(wish.show.slot());
      const auto show = stored_aggregate<Show>(runtime.journal, shard, wish.show);
      has_failed = !show;
      if (!show || !show->state || show->state->stage == Show::Stage::cancelled ||
          now >= show->state->sale_closes_at())
        return;
      page.rows.push_back(wish.quantity);
      scan.add_entry(row.key);
    };
    const auto read =
        read_page_of<Waiter>(runtime.journal, query, [&] { return has_failed; }, take, scan);
    if (!read || has_failed) return failed_with(Failure::unavailable);
    return page;
  }
};

Answered<std::monostate> judge(const ShopRules& rules, const std::vector<UnpaidOrder>& orders,
                               std::uint64_t places, TimeMs now) {
  std::uint64_t held = 0;
  std::size_t ended = 0;
  for (const UnpaidOrder& order : orders) {
    if (order.is_live) held += order.places;
    const DurationMs counts_ms = order.placed_at + rules.repeat_window_ms - now;
    if (order.is_live || counts_ms <= 0 || places == 0 || ++ended != rules.repeated_holds_max)
      continue;
    constexpr DurationMs minute_ms = 60'000;
    auto refused = rejected_as(Rejection::too_many_holds,
                               phrase("Too many of your recent orders were not paid or were given "
                                      "back. You can order again in {0} min",
                                      (counts_ms + minute_ms - 1) / minute_ms));
    refused.error().retry_after_ms = counts_ms;
    return refused;
  }
  if (rules.unpaid_places_max == 0 || held + places <= rules.unpaid_places_max)
    return std::monostate{};
  return too_many_unpaid(rules.unpaid_places_max, places > 0 ? held : 0);
}

// Neither waiting nor signing in helps if the order alone is too large.
Phrase message_to_guest(const ShopRules& rules, std::uint64_t places) {
  if (rules.unpaid_places_max != 0 && places > rules.unpaid_places_max)
    return message_of(too_many_unpaid(rules.unpaid_places_max, 0).error());
  if (rules.can_prove)
    return places > rules.guest_places_max
               ? phrase("Confirm your e-mail address to order more than {0} tickets",
                        rules.guest_places_max)
               : phrase(
                     "There are many unpaid orders from your network. Confirm your e-mail address "
                     "to order");
  if (places > rules.guest_places_max)
    return phrase("A guest can order at most {0} tickets. Sign in to order more",
                  rules.guest_places_max);
  return phrase(
      "Guests at your network address have too many unpaid orders. Sign in to order, or "
      "try again later");
}

struct CountAtHome {
  static constexpr CallNumber number = CallNumber::count_hold;
  static constexpr CallKind kind = CallKind::reads;  // counting twice keeps an upper bound true
  using Result = std::optional<HoldCount>;
  CountedHold hold;

  [[nodiscard]] Slot slot() const { return hold.holder.slot(); }
  static Task<Result> run(const Invocation& call, CountAtHome request) {
    return from_callback<Result>(
        std::bind_front(&BuyerLimit::count, &call.market.holds, request.hold));
  }
};

// Counts the order. Gives nullopt if it is certain to be within the rules, and otherwise the shards
// to read, or an empty set for all.
// An order is counted before it is placed, in case this node fails, and again afterwards, in case
// the home has loaded its counts meanwhile.
Task<std::optional<ShardSet>> count_hold(Invocation call, ShopRules rules, WantedHold wanted) {
  const Runtime& runtime = call.market.queries.runtime();
  const CountAtHome request{
      {HolderKey::of(wanted.pool.value_or(call.user())),
       HoldCount::in(runtime.shards.shard_of(wanted.slot), 1, wanted.places)}};
  const auto answer = co_await attempt(at_leader(std::move(call), request));
  const std::optional<HoldCount> sum = answer.value_or(std::nullopt);
  const bool has_places =
      rules.unpaid_places_max == 0 || (sum && sum->places <= rules.unpaid_places_max);
  const bool has_orders = rules.repeated_holds_max == 0 || wanted.is_placed ||
                          (sum && sum->orders <= rules.repeated_holds_max);
  if (has_places && has_orders) co_return std::nullopt;
  if (!sum || !runtime.forwarding) co_return ShardSet{};
  co_return sum->shards_among(runtime.shards.count());
}

}  // namespace
}  // namespace hold_query

void define_hold_limits(RemoteQueries& queries, LeaderCalls& calls) {
  define_lists<hold_query::RecentHolds, hold_query::OpenWishes, hold_query::PaidOrder>(
      queries, queries.runtime());
  calls.define<hold_query::CountAtHome>();
}

Task<> require_room_to_hold(Invocation call, WantedHold wanted) {
  constexpr std::size_t buyers_per_network = 4;
  ShopRules rules = call.market.rules;
  if (wanted.is_network) {
    if (rules.guest_places_max == 0)
      co_return rejected_as(Rejection::account_required,
                            is_visitor(call.user())
                                ? phrase("Sign in to order from this shop")
                                : phrase("Confirm your e-mail address to order from this shop"));
    rules.unpaid_places_max = rules.guest_places_max;
    rules.repeated_holds_max *= buyers_per_network;
  }
  if (!rules.limits_holds()) co_return {};
  const auto shards = co_await hold_query::count_hold(call, rules, wanted);
  if (!shards) co_return {};
  RemoteQueries& queries = call.market.queries;
  const TimeMs now = call.market.now();
  const hold_query::RecentHolds query{wanted.pool.value_or(call.user()),
                                      now - std::max(rules.repeat_window_ms, wanted.hold_ms),
                                      wanted.pool.has_value()};
  const auto orders = co_await read_list(queries, queries.runtime(), query, *shards);
  auto room = hold_query::judge(rules, orders.rows, wanted.is_placed ? 0 : wanted.places, now);
  if (!room && wanted.is_network)
    set_message(room.error(), hold_query::message_to_guest(call.market.rules, wanted.places));
  co_return room;
}

Task<bool> has_paid_order(Invocation call, UserId payer) {
  RemoteQueries& queries = call.market.queries;
  const hold_query::PaidOrder query{std::move(payer)};
  const auto found = co_await read_list(queries, queries.runtime(), query);
  co_return !found.rows.empty();
}

Task<> require_room_to_wait(Invocation call, ShowId show, std::uint64_t places) {
  const ShopRules& rules = call.market.rules;
  if (!rules.limits_holds()) co_return {};
  const WantedHold wanted{show.slot(), places};
  const auto shards = co_await hold_query::count_hold(call, rules, wanted);
  if (!shards) co_return {};
  RemoteQueries& queries = call.market.queries;
  const TimeMs now = call.market.now();
  const hold_query::OpenWishes others{call.user(), show, now};
  const auto wishes = co_await read_list(queries, queries.runtime(), others, *shards);
  const auto awaited = std::reduce(wishes.rows.begin(), wishes.rows.end());
  const hold_query::RecentHolds recent{call.user(), now - rules.repeat_window_ms};
  const auto orders = co_await read_list(queries, queries.runtime(), recent, *shards);
  auto room = hold_query::judge(rules, orders.rows, places + awaited, now);
  if (!room && awaited > 0 && is(room.error(), Rejection::too_many_unpaid_places))
    set_message(room.error(),
                phrase("You can hold or wait for at most {0} unpaid tickets at a time, and you "
                       "wait for {1} of other shows. Leave a waiting list first",
                       rules.unpaid_places_max, awaited));
  co_return room;
}

}  // namespace usher
