// Orders that are paid later: in instalments, by card, too late, or never.
#include "actors/market/audience/reservations.hpp"

#include <utility>

#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

Story receive(Shop& shop, Sale& sale, Cents amount) {
  const Tender tender = amount % 2 == 0 ? Tender::transfer : Tender::cash;
  const Receipt receipt{shop.new_id<PaymentId>(sale.id.slot()), tender, {amount}};
  for (;;) {  // a card payment that has failed may still be winding down
    const auto order =
        co_await attempt(shop.client.call(sale.payee, record_receipt, sale.id, receipt));
    if (!order && !is(order.error(), Rejection::payment_in_flight)) co_return Done{};
    if (!order) {
      co_await shop.client.sleep(300);
      continue;
    }
    shop.note(sale, "received " + std::to_string(amount));
    if (order->state->status == Order::Status::complete) {
      Cents sum = amount;
      for (const auto& [payment, earlier] : sale.receipts) sum += earlier;
      shop.expect(sum == sale.total(), "charges", "a part has paid order " + sale.id.hex());
      sale.is_at_counter = true;
      complete(shop, sale, std::nullopt);
      shop.count("paid by transfer");
    } else {
      sale.receipts.emplace(receipt.payment, amount);
    }
    co_return Done{};
  }
}

Story pay_back_receipts(Shop& shop, const Sale& sale) {
  if (sale.is_paid || sale.receipts.empty()) co_return Done{};
  const auto id = shop.new_id<RefundId>();
  co_await attempt(shop.client.call(sale.payee, record_payback, sale.id, id));
  shop.count("receipt paid back");
  co_return Done{};
}

// Whether the money is in time is for the shop to say.
Story pay_by_transfer(Shop& shop, Sale& sale) {
  const Cents part = shop.dice.one_in(2) ? shop.dice.between(1, sale.total() - 1) : 0;
  if (part > 0) co_await receive(shop, sale, part);
  co_await shop.client.sleep(shop.dice.between(0, shoppers_hold_ms * 3 / 2));
  co_await receive(shop, sale, sale.total() - part);
  co_return co_await pay_back_receipts(shop, sale);
}

Task<PlacedOrder> reserve(Shop& shop, const ShowFacts& show, const Person* buyer,
                          const OrderRequest& wanted) {
  const OnceKey key = shop.new_key();
  if (buyer) return shop.client.call(buyer->id, request::order, wanted, shoppers_hold_ms, key);
  AtCounter counter;
  counter.contact = {.name = "Caller", .address = "Bonn", .email = "caller@example.com"};
  return shop.client.call(show.seller, request::sell, wanted, counter, key);
}

}  // namespace

Story reserve_for_later(Shop& shop) {
  ShowFacts& show = any_show(shop);
  const Person* buyer = show.is_festival && shop.dice.one_in(2) ? &shop.any_person() : nullptr;
  if (buyer && !buyer->is_active) co_return Done{};
  if (buyer) {
    const Account::Command confirm = Account::Update{buyer->id, Account::Change::confirm_address};
    co_await attempt(shop.client.call(buyer->id, request::change_account, buyer->id, confirm));
  }
  if (std::exchange(show.are_prices_in_use, true)) co_return Done{};
  OrderRequest wanted = any_order(shop.dice, show);
  wanted.additions.pay_later = PayLater{!buyer, /*wants_invoice=*/shop.dice.one_in(2)};
  wanted.additions.pay_by = shop.now() + shoppers_hold_ms;
  const auto placed = co_await attempt(reserve(shop, show, buyer, wanted));
  show.are_prices_in_use = false;
  if (!placed) co_return Done{};
  shop.count(buyer ? "reserved online" : "reserved by staff");
  const Order::State& order = *std::get<Seen<Order>>(placed->order).state;
  Sale& sale = enter_order(shop, placed->id, order, wanted.code, /*is_at_counter=*/!buyer);
  sale.is_at_counter = false;
  sale.was_reserved = true;
  if (sale.total() == 0 && order.status == Order::Status::complete)
    complete(shop, sale, std::nullopt);
  if (sale.total() == 0 || shop.dice.one_in(6)) co_return Done{};
  const Episode way = shop.dice.one_in(3) ? pay : pay_by_transfer;
  co_return co_await way(shop, sale);
}

// No gateway knows of them. Those that the backup has are paid back again.
Story look_up_receipts(Shop& shop) {
  for (auto& [id, sale] : shop.books.sales) {
    if (sale.receipts.empty()) continue;
    const auto order = co_await attempt(shop.client.call(the_operator, request::read_order, id));
    std::erase_if(sale.receipts, [&](const auto& receipt) {
      return !order || !order->state->find_payment(receipt.first);
    });
    co_await pay_back_receipts(shop, sale);
  }
  co_return Done{};
}

}  // namespace usher::sim::shop
