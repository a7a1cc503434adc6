// Single payment stories on whole nodes, in simulated time.
#include <doctest/doctest.h>

#include "actors/market/admission/resale.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/ledger/restore_wait.hpp"
#include "actors/market/migration/old_books.hpp"
#include "actors/market/outbox/mail_outbox.hpp"
#include "actors/market/sales/checkout.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "tests/sim/payments/shop_cluster.hpp"

namespace scenarios_test {

using namespace usher;
using namespace usher::sim;
using Call = Order::GatewayCall;
using Why = decltype(Refusal::why);

constexpr Money price{2'000};
constexpr DurationMs hold_ms = 2'000, hour_ms = 3'600'000;

struct Shop : ShopCluster {
  explicit Shop(NodeNumber nodes = 1) : ShopCluster(1, nodes) {}

  void open() {
    start_all();
    pass(members.size() == 1 ? tick_ms : 3'000);
    place_order(list_ticket(price));
  }
  void place_order(TicketId id, DurationMs hold = hold_ms) {
    listed = id;
    const auto made = await(reserve_ticket(market(), id, the_buyer, hold, {{}, deadline()}));
    at.order = made.value().order;
  }
  void restart() {
    crash(*members[0]);
    start_all();
    run();
  }
  Task<Seen<Order>> new_payment(const std::string& token) {
    at.payment = market().ids.new_payment_id(at.order.slot());
    return market().orders.pay(at.order, {at.payment, the_buyer, token},
                               {market().now() + 500, {}});
  }
  Answered<Seen<Order>> pay(const std::string& token) { return await(new_payment(token)); }
  Answered<Seen<Order>> refund(const UserId& by, bool relist = false) {
    const RefundRequest request{new_refund_id(), by, {}, relist};
    return await(payments().refund(at.order, request, deadline()));
  }
  Order::State order() { return *await(market().orders.get(at.order, deadline())).value().state; }
  void decide_dispute(Dispute::Status status) {
    entry().disputes = {{"dp_1", status, price}};
    REQUIRE(sync(at, SyncTopic::disputes));
    pass(5'000);
  }
  // Stores a payment as releases up to 0.3.0 did. With payouts, the gateway pays the payee at once.
  void pay_without_books(const UserId& payee) {
    at.payment = market().ids.new_payment_id(at.order.slot());
    PaymentTerms terms{gateway.mode(), /*uses_intent=*/true, options.challenge_ms};
    if (options.payouts)
      terms.destination = await(payments().payout_account(payee, deadline())).value().id;
    tell_order(Order::StartPayment{at.payment, the_buyer, "pm_visa", terms});
    pass(500);
    REQUIRE(order().status == Order::Status::complete);
  }
  // Unlike decide_dispute(), this does not open the payment's books.
  void record_dispute(Dispute::Status status) {
    entry().disputes = {{"dp_1", status, price}};
    Dispute reported = entry().disputes.front();
    const Order::State before = order();
    if (const Dispute* known = before.captured_payment()->find_dispute(reported.reference))
      reported.changed_at = known->changed_at;
    tell_order(
        Order::Observe{at.payment, GatewayEndpoint::list_disputes, DisputesReport{{reported}}});
    pass(5'000);
  }
  void tell_order(const Order::Command& command) {
    REQUIRE(await(market().orders.ask(at.order, command, {deadline(), {}})));
  }
  std::size_t open_books() {
    return await(open_old_books({market(), Principal::the_operator(), 3'000})).value();
  }
  ModelGateway::Entry& entry() { return gateway.ledger.at(at.payment); }
  MarketGauges& gauges() { return members[0]->node->gauges(); }

  TicketId listed;
  PaymentLocation at;
};

bool fails_with(const Answered<Seen<Order>>& answer, Why why) {
  return !answer && answer.error().why == why;
}

TEST_CASE_FIXTURE(Shop, "a payment takes two calls, and its repeated webhooks none") {
  open();
  const Version version = pay("pm_visa").value().version;
  for (int i = 0; i < 20; ++i) CHECK(sync(at, SyncTopic::payment).value().version == version);
  CHECK(gateway.calls == 2);
  CHECK(ticket(listed).hold->sold);
}

TEST_CASE_FIXTURE(Shop,
                  "a webhook finds its payment whether it names the right order, another or none") {
  open();
  REQUIRE(pay("pm_visa"));
  const PaymentLocation paid = at;
  const std::string intent = entry().intent.id;
  place_order(list_ticket(price));
  const OrderId unknown = market().ids.new_order_id(paid.order.slot());
  for (const auto& named :
       std::vector<std::optional<OrderId>>{paid.order, at.order, unknown, std::nullopt}) {
    const PaymentLocation found = await(payments().locate(intent, named, deadline())).value();
    CHECK(found.order.hex() == paid.order.hex());
    CHECK(found.payment.hex() == paid.payment.hex());
  }
  const auto foreign = await(payments().locate("pi_of_another_shop", paid.order, deadline()));
  CHECK((!foreign && is(foreign.error(), Rejection::not_found)));
}

TEST_CASE_FIXTURE(Shop,
                  "an abandoned challenge holds the ticket for a bounded time, across a restart") {
  open();
  REQUIRE(pay("pm_challenge").value().state->challenged_payment());
  restart();
  pass(options.challenge_ms - 500);
  CHECK(order().challenged_payment());
  CHECK(gauges().reminders_overdue == 0);
  pass(1'000);
  CHECK(ticket(listed).is_for_sale());
  CHECK(entry().intent.status == IntentReport::Status::cancelled);
}

TEST_CASE_FIXTURE(Shop, "after a failed challenge the buyer can pay again at once") {
  open();
  REQUIRE(pay("pm_challenge"));
  gateway.finish_challenge(at.payment, false);
  CHECK(sync(at, SyncTopic::payment).value().state->status == Order::Status::created);
  CHECK(entry().is_final());
  CHECK(pay("pm_visa"));
}

TEST_CASE_FIXTURE(Shop, "a success whose reply was lost completes the order without a click") {
  gateway.intercept = [](const Call& call, const auto& execute) -> GatewayReply {
    GatewayReply reply = execute(call);
    if (call.endpoint == GatewayEndpoint::confirm_intent) return Unknown{"reset"};
    return reply;
  };
  open();
  CHECK(fails_with(pay("pm_visa"), Failure::unknown));
  pass(2'000);
  CHECK(order().status == Order::Status::complete);
}

TEST_CASE_FIXTURE(Shop, "an outage holds no ticket, and the intent is cancelled afterwards") {
  open();
  REQUIRE(pay("pm_challenge"));
  gateway.intercept = [](const Call&, const auto&) { return Unknown{"down"}; };
  pass(options.challenge_ms + 2 * options.let_go_after_ms);
  CHECK(ticket(listed).is_for_sale());
  gateway.intercept = {};
  pass(3'000);
  CHECK(entry().intent.status == IntentReport::Status::cancelled);
}

TEST_CASE_FIXTURE(Shop, "a success with another amount or id is an anomaly and changes nothing") {
  open();
  const Order::State before = *pay("pm_challenge").value().state;
  gateway.finish_challenge(at.payment, true);
  SUBCASE("less") { entry().intent.amount = Money{1}; }
  SUBCASE("more") { ++entry().intent.amount.minor; }
  SUBCASE("another intent") { entry().intent.id = "pi_other"; }
  SUBCASE("no charge") { entry().intent.charge.clear(); }
  CHECK(fails_with(sync(at, SyncTopic::payment), Rejection::payment_mismatch));
  CHECK((order() == before));
  CHECK(gauges().gateway_anomalies == 1);
}

TEST_CASE_FIXTURE(Shop, "queued reads of one payment share a call") {
  gateway.rate_limits = {10, 0};
  open();
  REQUIRE(pay("pm_challenge"));
  const std::size_t before = gateway.calls;
  const auto answered = std::make_shared<int>(0);
  for (int i = 0; i < 100; ++i)
    payments().sync(at, SyncTopic::payment, deadline()).start([answered](const auto& answer) {
      *answered += answer ? 1 : 0;
    });
  pass(500);
  CHECK(*answered == 100);
  CHECK(gateway.calls - before == 2);
}

TEST_CASE_FIXTURE(Shop, "the webhook of a refund may come before that of its payment") {
  open();
  REQUIRE(pay("pm_challenge"));
  gateway.finish_challenge(at.payment, true);
  gateway.refund_in_dashboard(at.payment, price);
  CHECK(sync(at, SyncTopic::refunds).value().state->find_return(listed));
}

TEST_CASE_FIXTURE(Shop, "an inquiry that was closed can still be lost") {
  open();
  REQUIRE(pay("pm_visa"));
  decide_dispute(Dispute::Status::inquiry);
  decide_dispute(Dispute::Status::won);
  CHECK(ticket(listed).valid_code());
  decide_dispute(Dispute::Status::lost);
  CHECK(order().amounts().charged_back == price);
  CHECK_FALSE(ticket(listed).valid_code());
}

TEST_CASE("a node that leads no shard can tell that the shop was not restored") {
  Shop shop{3};
  shop.options.shard_count = 1;
  shop.open();
  const NodeNumber leader = shop.members[0]->node->runtime().leaders[0];
  const Invocation call{shop.members[leader % 3]->node->market(), {}, 3'000};
  REQUIRE(shop.gateway.mode() != PaymentMode::sandbox);
  CHECK(shop.await(require_reconciled(call)));
}

TEST_CASE_FIXTURE(Shop, "a relisted ticket sells again, and the seller sees both sales") {
  open();
  REQUIRE(pay("pm_visa"));
  CHECK(fails_with(refund(the_buyer), Rejection::not_owner));
  REQUIRE(refund(the_seller, /*relist=*/true));
  place_order(listed);
  REQUIRE(pay("pm_visa"));
  const auto sales = await(payments().sales_of(the_seller, {}));
  REQUIRE(sales.value().rows.size() == 2);
  CHECK(sales->rows[0].state.amounts().net == price);
  CHECK(sales->rows[1].state.amounts().refunded == price);
  for (Version after = 0; after < 6; ++after) {
    const auto page = await(market().tickets.history(listed, {after, 10}));
    CHECK((page.value().back().state == ticket(listed)));
  }
  CHECK(verify() == "");
}

// Its buyer has paid for a ticket and offers it for resale.
struct ResaleShop : Shop {
  explicit ResaleShop(bool has_payouts, bool has_books = true) {
    options.payouts = has_payouts;
    open();
    if (has_payouts) {
      onboard_seller();
      REQUIRE(await(payments().record_payout_account(the_buyer, "acct_2", true, deadline())));
    }
    if (has_books)
      REQUIRE(pay("pm_visa"));
    else
      pay_without_books(the_seller);
    REQUIRE(offer());
  }
  Answered<Seen<Ticket>> offer() {
    const Ticket::OfferResale command{{the_buyer, at.order}, price, options.payouts};
    return await(market().tickets.ask(listed, command, {deadline(), {}}));
  }
  Answered<Reservation> reserve() {
    return await(reserve_ticket(market(), listed, the_buyer, hour_ms, {{}, deadline()}));
  }
  // Releases up to 0.3.0 stored a refund request without restricting the ticket.
  void start_refund_at_order_only() {
    stall_refunds();
    const Ticket::Command end = Ticket::EndResale{the_buyer};
    REQUIRE(await(market().tickets.ask(listed, end, {deadline(), {}})));
    tell_order(Order::RequestRefund{new_refund_id(), false, {}, false});
  }
  void stall_refunds() {
    gateway.intercept = [](const Call& call, const auto& execute) -> GatewayReply {
      if (call.endpoint == GatewayEndpoint::create_refund) return Unknown{"500"};
      return execute(call);
    };
  }
};

void in_every_resale_shop(const std::function<void(ResaleShop&)>& story) {
  for (const bool has_payouts : {false, true}) {
    CAPTURE(has_payouts);
    ResaleShop shop{has_payouts};
    story(shop);
  }
}

TEST_CASE("a ticket cannot be refunded while its resale is reserved") {
  in_every_resale_shop([](ResaleShop& shop) {
    REQUIRE(shop.reserve());
    CHECK(fails_with(shop.refund(the_seller), Rejection::resale_in_progress));
  });
}

TEST_CASE("a resale cannot be reserved while its ticket is being refunded") {
  in_every_resale_shop([](ResaleShop& shop) {
    shop.stall_refunds();
    REQUIRE(shop.refund(the_seller).value().state->returns.empty());
    const auto reserved = shop.reserve();
    CHECK((!reserved && is(reserved.error(), Rejection::ticket_withdrawn)));
  });
}

TEST_CASE("a ticket cannot be offered again during a refund that only its order knows") {
  for (const bool has_payouts : {false, true}) {
    ResaleShop shop{has_payouts, /*has_books=*/false};
    shop.start_refund_at_order_only();
    const Pass pass{shop.listed, shop.ticket(shop.listed), "", Pass::Status::valid, shop.at.order};
    const auto offer =
        shop.await(resale_offer({shop.market(), the_buyer, 3'000}, pass, price, has_payouts));
    CHECK((!offer && is(offer.error(), Rejection::refund_in_progress)));
  }
}

// Its buyer has paid for a ticket without books, and has transferred it.
struct TransferShop : Shop {
  TransferShop() {
    options.attaches = true;  // mail
    open();
    pay_without_books(the_seller);
    tell(Ticket::Reissue{{the_buyer, at.order}, {"friend"}, CodeId{listed.bytes()}});
  }
  void tell(const Ticket::Command& command) {
    REQUIRE(await(market().tickets.ask(listed, command, {deadline(), {}})));
  }
  std::vector<MailRequest> mail_to_holder(MailKind kind) {
    const auto mail = await(market().outbox.mail_of(at.order, {10, {}}));
    std::vector<MailRequest> found;
    for (const auto& row : mail.value().rows)
      if (row.state.request.to.text == "friend" && row.state.request.kind == kind)
        found.push_back(row.state.request);
    return found;
  }
};

TEST_CASE_FIXTURE(TransferShop,
                  "a holder is told once of a ticket that is voided before the books are opened") {
  tell(Ticket::Void{at.order, market().now()});
  REQUIRE(open_books() == 1);
  const auto mail = mail_to_holder(MailKind::ticket_voided);
  REQUIRE(mail.size() == 1);
  CHECK_FALSE(mail.front().is_late.has_value());
}

TEST_CASE_FIXTURE(TransferShop, "a holder is told of a ticket that the opening makes valid again") {
  record_dispute(Dispute::Status::lost);
  record_dispute(Dispute::Status::won);
  REQUIRE(open_books() == 1);
  CHECK(mail_to_holder(MailKind::ticket_reinstated).size() == 1);
}

TEST_CASE_FIXTURE(Shop,
                  "a seller who is told of an old reversal also hears that the dispute was won") {
  options.payouts = options.attaches = true;
  open();
  onboard_seller();
  pay_without_books(the_seller);
  record_dispute(Dispute::Status::lost);
  record_dispute(Dispute::Status::won);
  const auto mails = [&](MailKind kind) {
    const auto mail = await(market().outbox.mail_of(at.order, {20, {}}));
    return std::ranges::count_if(mail.value().rows, [&](const MailRow& row) {
      return row.state.request.to == the_seller && row.state.request.kind == kind;
    });
  };
  REQUIRE(open_books() == 1);
  CHECK(mails(MailKind::payout_reversed) == 1);
  CHECK(mails(MailKind::dispute_won) == 1);
}

TEST_CASE("a late win goes to the buyer of an old resale whose reseller is owed the price") {
  ResaleShop shop{/*has_payouts=*/true, /*has_books=*/false};
  const PaymentLocation first = shop.at;
  shop.at.order = shop.reserve().value().order;
  shop.pay_without_books(the_buyer);
  shop.record_dispute(Dispute::Status::lost);
  shop.open_books();
  shop.decide_dispute(Dispute::Status::won);
  CHECK(shop.order().amounts().owed == price);
  CHECK_FALSE(shop.ticket(shop.listed).valid_code().has_value());
  shop.at = first;
  CHECK(shop.order().amounts().owed == price);
  CHECK(shop.verify() == "");
}

TEST_CASE("of a refund and a resale that start together, exactly one goes ahead") {
  in_every_resale_shop([](ResaleShop& shop) {
    shop.stall_refunds();
    const RefundRequest request{shop.new_refund_id(), the_seller, {}};
    shop.payments().refund(shop.at.order, request, shop.deadline()).start([](const auto&) {});
    const bool is_reserved = shop.reserve().has_value();
    shop.pass(1'000);
    CHECK(is_reserved == shop.order().captured_payment()->refunds.empty());
  });
}

TEST_CASE("a refund that the order refuses leaves the resale on offer") {
  in_every_resale_shop([](ResaleShop& shop) {
    const RefundRequest request{shop.new_refund_id(), the_seller, {shop.listed, TicketId{}}};
    const auto refunded =
        shop.await(shop.payments().refund(shop.at.order, request, shop.deadline()));
    CHECK(fails_with(refunded, Rejection::ticket_not_in_order));
    CHECK(shop.reserve());
  });
}

TEST_CASE("a resale cannot be paid during a refund that only the earlier order knows") {
  for (const bool has_payouts : {false, true}) {
    ResaleShop shop{has_payouts, /*has_books=*/false};
    shop.start_refund_at_order_only();
    REQUIRE(shop.offer());
    shop.place_order(shop.listed);
    CHECK(fails_with(shop.pay("pm_visa"), Rejection::ticket_withdrawn));
  }
}

TEST_CASE_FIXTURE(Shop, "with payouts, a payment needs a seller who can receive it") {
  options.payouts = true;
  options.fee_basis_points = 250;
  open();
  CHECK(fails_with(pay("pm_visa"), Rejection::seller_not_ready));
  onboard_seller(/*ready=*/false);
  CHECK(fails_with(pay("pm_visa"), Rejection::seller_not_ready));
  onboard_seller();
  CHECK(pay("pm_visa").value().state->amounts().net == Money{1'950});
}

TEST_CASE_FIXTURE(Shop, "a payment never reaches a gateway of another mode") {
  bool was_test = false;
  SUBCASE("a test payment is refunded on record only") { was_test = true; }
  SUBCASE("a real refund waits for the real gateway") {}
  gateway.current_mode = was_test ? PaymentMode::sandbox : PaymentMode::live;
  open();
  REQUIRE(pay("pm_visa"));
  gateway.current_mode = was_test ? PaymentMode::live : PaymentMode::sandbox;
  restart();
  const Order::Payment payment = *refund(the_seller).value().state->captured_payment();
  CHECK(payment.is_test() == was_test);
  CHECK(payment.refunds.at(0).status ==
        (was_test ? Refund::Status::succeeded : Refund::Status::requested));
  CHECK(gateway.calls == 2);
}

TEST_CASE_FIXTURE(Shop, "a stored charge that is completed days after its 500 is refunded") {
  IntentReport found;
  std::vector<std::string> refunded;
  gateway.intercept = [&](const Call& call, const auto&) -> GatewayReply {
    if (call.endpoint == GatewayEndpoint::charges) return found;
    if (call.endpoint == GatewayEndpoint::list_refunds) return RefundsReport{};
    refunded.push_back(call.payment.detail);
    return RefundsReport{{{"re_1", call.refund, Refund::Status::succeeded, call.amount}}};
  };
  open();
  const Order::Command start =
      Order::StartPayment{market().ids.new_payment_id(at.order.slot()), the_buyer, "tok_visa"};
  REQUIRE(await(market().orders.ask(at.order, start, {deadline(), {}})));
  pass(10'000);
  pass(48 * hour_ms, hour_ms);
  REQUIRE(order().payments[0].status == Order::PaymentStatus::declined);
  restart();
  found = {{}, IntentReport::Status::succeeded, price, {}, "ch_late"};
  pass(26 * hour_ms, hour_ms);
  CHECK(refunded == std::vector<std::string>{"ch_late"});
  CHECK(order().payments[0].status == Order::PaymentStatus::refunded);
}

TEST_CASE("buyers who paid in time are served in order, long after their deadline") {
  Shop shop;
  shop.gateway.rate_limits = {3, 100};
  shop.open();
  std::vector<PaymentId> started;
  for (int i = 0; i < 40; ++i) {
    if (i > 0) shop.place_order(shop.list_ticket(price));
    shop.new_payment("pm_visa").start([](const auto&) {});
    started.push_back(shop.at.payment);
    shop.pass(1, 1);
  }
  shop.pass(10'000);
  REQUIRE(shop.order().status == Order::Status::awaiting_payment);
  shop.pass(6'000);
  for (const OrderRow& row : shop.orders()) CHECK(row.state.status == Order::Status::complete);
  CHECK((shop.gateway.confirmed == started));
}

}  // namespace scenarios_test
