// The ticket decides between the two. The refund locks it from its check until both records are
// written, and the resale waits for that lock. No lock is held while the gateway is called.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::right::refund_resale {
namespace {

struct Order {
  bool is_refunded = false;
};
struct Ticket {
  bool is_on_offer = true;
  bool is_resold = false;
  bool is_locked = false;
};
struct Holder {
  int payments = 0;
};

Part refund(Stage& stage, Order& order, Ticket& ticket, Holder& holder) {
  co_await stage.when([&] { return !ticket.is_locked; }, "locks the ticket", "ticket");
  ticket.is_locked = true;
  co_await stage.turn("checks that the ticket is not resold", "ticket");
  const bool is_granted = !ticket.is_resold;
  if (is_granted) {
    co_await stage.turn("records the refund", "order");
    order.is_refunded = true;
    co_await stage.turn("ends the offer", "ticket");
    ticket.is_on_offer = false;
  }
  co_await stage.turn("unlocks the ticket", "ticket");
  ticket.is_locked = false;
  if (!is_granted) co_return;
  co_await stage.turn("returns the price to the holder", "gateway");
  ++holder.payments;
}

Part resell(Stage& stage, Order& order, Ticket& ticket, Holder& holder) {
  co_await stage.turn("checks that the order is not refunded", "order");
  if (order.is_refunded) co_return;
  co_await stage.when([&] { return !ticket.is_locked; }, "takes the ticket if it is on offer",
                      "ticket");
  if (!std::exchange(ticket.is_on_offer, false)) co_return;
  ticket.is_resold = true;
  co_await stage.turn("pays the proceeds to the holder", "gateway");
  ++holder.payments;
}

void set(Stage& stage) {
  auto& order = stage.share<Order>();
  auto& ticket = stage.share<Ticket>();
  auto& holder = stage.share<Holder>();
  stage.enter("refund", refund(stage, order, ticket, holder));
  stage.enter("resale", resell(stage, order, ticket, holder));
  stage.at_the_end([&]() -> std::string {
    if (holder.payments != 1)
      return "the holder was paid " + std::to_string(holder.payments) + " times";
    return order.is_refunded == ticket.is_resold ? "the order and the ticket disagree" : "";
  });
}

const RaceRegistration registration{
    {"refund_resale", "a ticket is refunded or resold, never both", set, /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::refund_resale
