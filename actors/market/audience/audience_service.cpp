#include "actors/market/audience/audience_service.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "actors/market/accounts/account_hosting.hpp"
#include "actors/market/accounts/address_streams.hpp"
#include "actors/market/audience/order_streams.hpp"
#include "actors/market/audience/order_table.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/seller_rows.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/ledger/totals/running_totals.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "base/text.hpp"

namespace usher {

struct AudienceService::Readers {
  const Runtime& runtime;
  RunningTotals& totals;
};

// A gift card is a second bit beside `is_refund`, in one field of flags.
void put(ByteWriter& out, const CounterMovement& x) {
  const std::uint64_t flags = (x.is_refund ? 1U : 0U) | (x.is_gift_card ? 2U : 0U);
  PutEach{out}(x.at, x.member, x.tender, flags, x.is_test, x.tickets, x.amount);
}
void get(ByteReader& in, CounterMovement& x) {
  std::uint64_t flags = 0;
  GetEach{in}(x.at, x.member, x.tender, flags, x.is_test, x.tickets, x.amount);
  x.is_refund = (flags & 1) != 0;
  x.is_gift_card = (flags & 2) != 0;
}

namespace audience_query {
namespace {

using Readers = AudienceService::Readers;

struct FoundOrders {
  static constexpr QueryId id = QueryNumber::found_orders;
  static constexpr std::size_t rows_max = AudienceService::found_max + 1;  // shows if there is more
  using Item = OrderRow;
  UserId seller;
  std::string text;
  std::optional<ShowId> show;

  [[nodiscard]] ListPlan plan(const Readers& node) const {
    return {node.runtime.lists, "search " + seller.text, rows_max, keys_descending};
  }
  [[nodiscard]] Answered<std::set<OrderId>> candidates(const Readers& node,
                                                       const ShardScan& scan) const {
    const Journal& journal = node.runtime.journal;
    ContactSearch search{seller, text, {}, rows_max};
    if (show) search.slot = show->slot();
    const auto number = OrderNumber::parse(text);
    std::set<OrderId> ids;
    if (const auto typed = OrderId::parse(text)) ids.insert(*typed);
    for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
      if (!scan.covers(shard)) continue;
      auto found = node.totals.find_contacts(shard, search);
      if (!found) return found;
      ids.merge(*found);
      if (!number) continue;
      found = orders_numbered(journal, shard, *number);
      if (!found) return found;
      ids.merge(*found);
    }
    for (const std::string& prefix : {document_prefix(seller, text), reference_prefix(text)}) {
      const RowQuery query{static_cast<std::uint8_t>(View::orders_by_reference), prefix, {}};
      const auto take = [&](const Row&, const RowState<Order>& found) { ids.insert(found.key); };
      if (!read_page_of<Order>(journal, query, [] { return false; }, take, scan))
        return failed_with(Failure::unavailable);
    }
    return ids;
  }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    const auto ids = candidates(node, scan);
    if (!ids) return std::unexpected{ids.error()};
    Page<Item> page;
    for (auto each = ids->rbegin(); each != ids->rend() && page.rows.size() < rows_max; ++each) {
      const ShardNumber shard = node.runtime.shards.shard_of(each->slot());
      if (!scan.covers(shard)) continue;
      const auto order = stored_aggregate<Order>(node.runtime.journal, shard, *each);
      const bool is_typed_id = OrderId::parse(text) == *each;
      if (!order || (!order->state && !is_typed_id)) return failed_with(Failure::unavailable);
      if (!order->state) continue;
      const bool is_named = is_typed_id || OrderNumber::parse(text) == OrderNumber::of(*each);
      if (!is_searched(*order->state, seller, show) &&
          (show || !is_named || !is_sale_of(node.runtime.journal, *order->state, seller)))
        continue;
      page.rows.push_back({*each, order->version, *order->state});
      scan.add_entry(raw_key(*each));
    }
    return page;
  }
};

struct GuestOrders {
  static constexpr QueryId id = QueryNumber::guest_orders;
  using Item = OrderRow;
  std::string address;

  [[nodiscard]] ListPlan plan(const Readers& node) const {
    return ListPlan{node.runtime.lists, "guest orders", AudienceService::found_max, keys_descending}
        .partial_if(true);
  }
  [[nodiscard]] bool is_wanted(const Order::State& order) const {
    return order.guest && order_of_guest(order.buyer) && order.contact &&
           mailbox_name(order.contact->email) == address &&
           (order.status == Order::Status::complete || order.awaits_proof());
  }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    const Journal& journal = node.runtime.journal;
    std::set<OrderId> ids;
    for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
      if (!scan.covers(shard)) continue;
      auto found = node.totals.find_contacts(shard, {{}, address, {}, 0, /*is_address=*/true});
      if (!found) return std::unexpected{found.error()};
      ids.merge(*found);
    }
    Page<Item> page;
    for (auto each = ids.rbegin();
         each != ids.rend() && page.rows.size() < AudienceService::found_max; ++each) {
      const auto order =
          stored_aggregate<Order>(journal, node.runtime.shards.shard_of(each->slot()), *each);
      if (!order || !order->state) return failed_with(Failure::unavailable);
      if (!is_wanted(*order->state)) continue;
      page.rows.push_back({*each, order->version, *order->state});
      scan.add_entry(raw_key(*each));
    }
    return page;
  }
};

struct OrderTable {
  static constexpr QueryId id = QueryNumber::order_table;
  using Item = OrderRow;
  OrderFilter filter;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Readers& node) const {
    ListPlan result = paged(node.runtime.lists, page, keys_descending);
    if (filter.show) result.shard = node.runtime.shards.shard_of(filter.show->slot());
    return result;
  }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    return read_order_table(node.runtime.journal, filter, page, scan);
  }
};

struct Addresses {
  static constexpr QueryId id = QueryNumber::addresses;
  using Item = UserAddress;
  using Found = std::map<UserId, std::string>;
  std::vector<OrderId> users;  // user ids have this form

  [[nodiscard]] ListPlan plan(const Readers& node) const {
    return {node.runtime.lists, "addresses"};
  }
  // Releases up to 0.3.0 named an account by its address, which has the slot of its user id.
  static bool add_old_accounts(const Journal& journal, ShardNumber shard,
                               const std::set<Slot>& slots, Found& found) {
    bool is_read = true;
    const auto look_at = [&](const Email& name) {
      if (!slots.contains(slot_of_text(name.text))) return true;
      const auto account = stored_aggregate<Account>(journal, shard, name);
      is_read = account && account->state;
      if (is_read) found[account->state->user] = account->state->email;
      if (is_read && account->state->closed) found.erase(account->state->user);
      return is_read;
    };
    return for_each_address_stream(journal, shard, look_at) && is_read;
  }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    const Journal& journal = node.runtime.journal;
    Found found;
    std::map<ShardNumber, std::set<Slot>> missing;
    for (const OrderId& user : users) {
      const ShardNumber shard = node.runtime.shards.shard_of(user.slot());
      if (!scan.covers(shard)) continue;
      const auto account = stored_aggregate<Account>(journal, shard, UserId{user.hex()});
      if (!account) return failed_with(Failure::unavailable);
      if (!account->state) missing[shard].insert(user.slot());
      if (account->state && !account->state->closed) found[{user.hex()}] = account->state->email;
    }
    for (const auto& [shard, slots] : missing)
      if (!add_old_accounts(journal, shard, slots, found)) return failed_with(Failure::unavailable);
    Page<Item> page;
    for (const OrderId& user : users)
      if (const auto known = found.find({user.hex()}); known != found.end()) {
        page.rows.push_back({known->first, known->second});
        scan.add_entry(raw_key(user));
      }
    return page;
  }
};

CounterMovement movement_of(const OrderId&, const Order::State& order, std::size_t index) {
  const bool is_sale = index < first_unapplied_movement;
  const Order::Payment& payment = is_sale
                                      ? *order.captured_payment()
                                      : order.payments.at((index - first_unapplied_movement) / 2);
  if (!is_sale) index %= 2;
  const CounterSale& sale = *payment.counter();
  CounterMovement movement{order.ended_at,    sale.member,    sale.tender,  index > 0,
                           payment.is_test(), order.places(), order.total()};
  if (order.basket) movement.tickets = order.basket->tickets;
  movement.is_gift_card = order.gift_card.has_value();
  if (!is_sale) {
    movement.at = payment.at;
    movement.tickets = 0;
    movement.amount = payment.books.value().unapplied.value();
  } else {  // instalments have movements of their own
    for (const Order::Payment& each : order.payments)
      if (is_applied(each)) movement.amount.minor -= each.books.value().unapplied.value().minor;
  }
  if (index == 0) return movement;
  const Refund& refund = payment.refunds.at(index - 1);
  movement.at = refund.at;
  movement.member = refund.member.value();
  movement.tickets = static_cast<std::uint64_t>(
      std::ranges::count_if(refund.tickets, [](const TicketId& id) { return !is_extra(id); }));
  movement.amount = refund.amount;
  return movement;
}

struct Movements {
  static constexpr QueryId id = QueryNumber::counter_movements;
  using Item = CounterMovement;
  SellerPeriod period;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Readers& node) const { return paged(node.runtime.lists, page); }
  [[nodiscard]] Answered<Page<Item>> read(const Readers& node, const ShardScan& scan) const {
    return read_period<Item>(node.runtime.journal, View::counter_movements, period, page, scan,
                             movement_of);
  }
};

}  // namespace
}  // namespace audience_query

AudienceService::AudienceService(RemoteQueries& queries, RunningTotals& totals)
    : queries_(queries), readers_(new Readers{queries.runtime(), totals}) {
  using namespace audience_query;
  define_lists<FoundOrders, GuestOrders, OrderTable, Addresses, Movements>(queries, *readers_);
}

Task<Page<OrderRow>> AudienceService::find(UserId seller, std::string text,
                                           std::optional<ShowId> show) const {
  return read_list(queries_, *readers_,
                   audience_query::FoundOrders{std::move(seller), std::move(text), show});
}

Task<Page<OrderRow>> AudienceService::guest_orders(std::string address) const {
  return read_list(queries_, *readers_, audience_query::GuestOrders{std::move(address)});
}

Task<Page<OrderRow>> AudienceService::orders(OrderFilter filter, PageRequest page) const {
  return read_list(queries_, *readers_,
                   audience_query::OrderTable{std::move(filter), std::move(page)});
}

Task<Page<UserAddress>> AudienceService::addresses_of(std::vector<UserId> users) const {
  std::set<OrderId> ids;
  for (const UserId& user : users)
    if (const auto id = OrderId::parse(user.text)) ids.insert(*id);
  if (ids.empty()) return answered<Page<UserAddress>>(Page<UserAddress>{});
  return read_list(queries_, *readers_, audience_query::Addresses{{ids.begin(), ids.end()}});
}

Task<Page<CounterMovement>> AudienceService::movements_in(SellerPeriod period,
                                                          PageRequest page) const {
  return read_list(queries_, *readers_,
                   audience_query::Movements{std::move(period), std::move(page)});
}

}  // namespace usher
