// Messages to a show's holders, and the seller's table and search of orders.
#include <algorithm>

#include "actors/market/audience/order_search.hpp"
#include "actors/market/domain/sales/order_number.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {

Story message_holders(Shop& shop) {
  const ShowFacts& show = any_show(shop);
  Announcement sent{&show, 0, {}};
  for (const Seat& seat : shop.books.seats)
    if (seat.chain.front()->show == &show)
      sent.seats.emplace_back(&seat, seat.codes.size(), seat.holder);
  const ShowMessage message{shop.new_id<MessageId>(), "Parking", "The car park is closed."};
  const Show::Command announce = Show::Announce{show.seller, message};
  const auto answer =
      co_await attempt(shop.client.call(show.seller, request::change_show, show.id, announce));
  if (!answer) co_return Done{};
  const auto& all = answer->state->messages.value();
  const auto at = std::ranges::find(all, message.id, &ShowMessage::id);
  sent.number = static_cast<std::uint64_t>(at - all.begin()) + 1;
  shop.announcements.push_back(std::move(sent));
  co_return Done{};
}

// Whoever has held a valid ticket all along has the message. With the same code, the holder differs
// only if a guest has added the order to an account.
void compare_messages(Shop& shop) {
  for (const Announcement& sent : shop.announcements) {
    std::set<std::pair<UserId, std::string>> mails;
    std::set<UserId> told;
    for (const auto& [id, mail] : shop.sent_mails) {
      if (mail.kind != MailKind::message || mail.quantity != sent.number ||
          OrderId::parse(mail.about).value().slot() != sent.show->id.slot())
        continue;
      shop.expect(mails.emplace(mail.to, mail.about).second, "mail", "a message was sent twice");
      told.insert(mail.to);
    }
    for (const auto& [seat, codes, holder] : sent.seats) {
      Sale& last = *seat->chain.back();
      if (seat->codes.size() == codes && JudgesBooks::admits(*seat) && !latest_dispute(shop, last))
        shop.expect(told.contains(holder) || told.contains(seat->holder), "mail",
                    "a holder has missed a message" + shop.notes[last.first().id]);
    }
  }
}

static Task<std::multiset<OrderId>> whole_table(Invocation call, OrderFilter filter) {
  std::multiset<OrderId> ids;
  PageRequest wanted{3, {}};
  do {
    const auto page = co_await call.market.audience.orders(filter, wanted);
    for (const OrderRow& row : page.rows) ids.insert(row.id);
    wanted.after = page.next;
  } while (wanted.after);
  co_return ids;
}

// Every paid order is once in its show's table, and the newest is found by its number.
static Story compare_table(Shop& shop, const ShowFacts& show) {
  const OrderFilter filter{show.seller, show.id};
  const auto table = co_await attempt(shop.client.call(show.seller, whole_table, filter));
  std::optional<OrderId> newest;
  for (const auto& [id, sale] : shop.books.sales) {
    if (sale.show != &show || sale.is_lost) continue;
    shop.expect(table.value().count(id) == (sale.is_paid ? 1 : 0), "search",
                "the table differs from the paid orders" + shop.notes[id]);
    if (sale.is_paid) newest = id;
  }
  if (!newest) co_return Done{};
  const std::string number = OrderNumber::of(*newest).text();
  const std::optional<ShowId> any;
  const auto rows =
      co_await attempt(shop.client.call(show.seller, search_orders, show.seller, number, any));
  shop.expect(std::ranges::count(rows.value().rows, *newest, &OrderRow::id) == 1, "search",
              "a number does not find its order");
  co_return Done{};
}

Story search_for_sales(Shop& shop) {
  const std::string name = "visitor";
  const std::optional<ShowId> any;
  for (const ShowFacts& show : shop.books.shows) {
    std::set<OrderId> sold;
    for (const auto& [id, sale] : shop.books.sales)
      if (sale.is_at_counter && !sale.was_reserved && sale.is_paid && sale.show == &show)
        sold.insert(id);
    std::set<OrderId> found;
    const auto rows =
        co_await attempt(shop.client.call(show.seller, search_orders, show.seller, name, any));
    for (const OrderRow& row : rows.value().rows) found.insert(row.id);
    shop.expect(found == sold, "search", "a name does not find exactly the seller's cash sales");
    co_await compare_table(shop, show);
  }
  co_return Done{};
}

}  // namespace usher::sim::shop
