// What a mail says about its tickets when it is sent.
#include "actors/market/mail/mail_facts.hpp"

#include <doctest/doctest.h>

#include "actors/market/accounts/registration.hpp"
#include "actors/market/mail/recipient.hpp"
#include "actors/market/sales/checkout.hpp"
#include "tests/support/test_node.hpp"

namespace mail_facts_test {

using namespace usher;
using namespace usher::testing;

MarketOptions withholding_gifts() {
  MarketOptions options;
  options.rules.can_prove = true;
  return options;
}

struct Shop {
  template <class T>
  T run(Task<T> task) {
    return node.wait(std::move(task)).value();
  }
  Invocation as(const UserId& user) { return {node.market(), user, patience_ms}; }
  UserId sign_up(const std::string& address) {
    UserId user{node.market().ids.new_order_id(slot_of_text(address)).hex()};
    run(open_account(as(user), {address}, {user, address, "hash"}));
    return user;
  }
  OrderId reserve() {
    REQUIRE(node.ask(ticket, Ticket::Create{{{"seller"}, "Jazz", Money{2'000}}}));
    const OrderRequest wanted{std::nullopt, {WantedItem{{}, 1, false, ticket}}};
    return run(place_order(as(ann), {wanted, patience_ms, {std::nullopt, as(ann).deadline()}})).id;
  }
  MailFacts facts(MailKind kind, const UserId& to, const std::string& about) {
    return run(facts_for(as(to), {kind, to, about}, usd));
  }

  TestNode node{withholding_gifts()};
  const UserId ann = sign_up("ann@example.com"), ben = sign_up("ben@example.com");
  const TicketId ticket = node.market().ids.new_ticket_id();
};

TEST_CASE_FIXTURE(Shop, "a ticket that is back is no longer yours only if somebody else has it") {
  const OrderId order = reserve();
  REQUIRE(node.pay(order, ann.text, "tok_visa"));
  REQUIRE(eventually([&] { return node.get(ticket).value().state->valid_code().has_value(); }));
  const auto kinds = {MailKind::resale_undone, MailKind::ticket_reinstated};
  for (const MailKind kind : kinds) {
    CHECK(facts(kind, ann, ticket.hex()).overtaken == Overtaken::no);
    CHECK(facts(kind, ann, ticket.hex()).tickets.size() == 1);
  }
  REQUIRE(node.ask(ticket, Ticket::Reissue{{ann, order}, ben, CodeId{ticket.bytes()}}));
  for (const MailKind kind : kinds) {
    CHECK(facts(kind, ann, ticket.hex()).overtaken == Overtaken::otherwise);
    const MailFacts withheld = facts(kind, ben, ticket.hex());
    CHECK(withheld.tickets.empty());
    CHECK(withheld.overtaken == Overtaken::no);
  }
}

TEST_CASE_FIXTURE(Shop, "the refund of an order that a restore has ended says its ticket is void") {
  const OrderId order = reserve();
  REQUIRE(node.ask(order, Order::Cancel{ann}));
  CHECK(facts(MailKind::refund, ann, order.hex()).order.places == 0);
  const PaymentId payment = node.market().ids.new_payment_id(order.slot());
  REQUIRE(
      node.ask(order, Order::AdoptPayment{payment, {PaymentMode::sandbox, true}, {}, "pi", "ch"}));
  const OrderNow now = facts(MailKind::refund, ann, order.hex()).order;
  CHECK(now.places == 1);
  CHECK(now.valid == 0);
}

TEST_CASE_FIXTURE(Shop, "no payment reaches the gateway without its seller") {
  Order::GatewayCall intent{.payment = {}, .amount = {}, .order = reserve(), .buyer = ann};
  intent.payment.books.emplace();
  const Order::GatewayCall whole = run(with_addresses(as(ann), intent));
  CHECK(whole.payment.books->payee.text == "seller");
  CHECK(whole.buyer_address.value() == "ann@example.com");
  CHECK(whole.payee_address.empty());  // this seller has no account
  intent.order = {};                   // cannot be read
  CHECK_FALSE(node.wait(with_addresses(as(ann), intent)).has_value());
}

}  // namespace mail_facts_test
