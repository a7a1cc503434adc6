// Statements, the operator's ledger, its export, and sales.csv, from states that are written out.
#include "actors/market/admission/admission_service.hpp"
#include "http/admission/admission_view.hpp"
#include "http/ledger/ledger_text.hpp"
#include "http/ledger/ledger_view.hpp"
#include "http/ledger/statement_view.hpp"
#include "http/sales/sale_view.hpp"
#include "http/shows/sales_csv.hpp"
#include "tests/support/api_client.hpp"

namespace ledger_views_test {

using namespace usher;
using namespace usher::test;
using Of = LedgerAccount;

namespace {

constexpr DurationMs day = 86'400'000;

// A sale of 100 in December is paid out in January, and then charged back.
const std::vector<MonthTotals> months{
    {202712,
     PaymentMode::live,
     1,
     {{Of::charges, {10'000}}, {Of::held, {-9'500}}, {Of::commission, {-500}}}},
    {202712, PaymentMode::sandbox, 1, {{Of::charges, {700}}, {Of::held, {-700}}}},
    {202801,
     PaymentMode::live,
     0,
     {{Of::disputes, {-10'000}},
      {Of::held, {9'500}},
      {Of::payable, {-9'500}},
      {Of::receivable, {9'500}},
      {Of::commission, {500}}},
     {{Of::transfers, {-9'500}},
      {Of::payable, {9'500}},
      {Of::gateway_fees, {-1'500}},
      {Of::gateway_costs, {1'500}}}}};

// Paid on day 0 with 100, of which the shop keeps 5 and holds the rest until `release_at`.
Order::State held_sale(TimeMs release_at) {
  Order::State order;
  order.status = Order::Status::complete;
  order.buyer = {"bob"};
  order.ticket.price = Money{10'000};
  order.payments = {{{},
                     Order::PaymentStatus::captured,
                     "pm_1",
                     "ch_1",
                     0,
                     {},
                     {PaymentMode::live, true, 0, {}, {500}}}};
  order.payments[0].books = Books{{"ada"}, PayoutHold{0, release_at}};
  return order;
}

Json sale_of(const Order::State& order, http::SaleViewer viewer) {
  return Json::parse(
      json_of([&](JsonWriter& json) { http::write_sale(json, {}, order, viewer, usd); }));
}

}  // namespace

TEST_CASE("a statement has the month's postings and the balance at its end") {
  const auto statements = Json::parse(http::statements_json(months, "UTC", usd));
  CHECK(statements.at("live") == Json::parse(R"([
    {"month": "2027-12", "count": 1, "sales": 100, "fees": 5, "refunds": 0, "disputes": 0,
     "owed": 0, "covered": 0, "boxOffice": 0, "net": 95, "paid": 0,
     "giftCards": 0, "fromBoxOffice": 0,
     "closing": {"held": 95, "due": 0, "paid": 0, "debt": 0}},
    {"month": "2028-01", "count": 0, "sales": 0, "fees": -5, "refunds": 0, "disputes": 100,
     "owed": 0, "covered": 0, "boxOffice": 0, "net": -95, "paid": 95,
     "giftCards": 0, "fromBoxOffice": 0,
     "closing": {"held": 0, "due": 0, "paid": 95, "debt": 95}}])"));
  CHECK(statements.at("test").at(0).at("sales") == 7);
  http::SellerTotals totals;
  for (const MonthTotals& month : months) totals.add(month);
  CHECK(totals.live.amounts == SaleAmounts{.gross = {10'000}, .charged_back = {10'000}});
  CHECK(totals.test.count == 1);
}

TEST_CASE("a balance shows the newest transfers, and a refusal while it lasts") {
  Payouts payouts;
  for (std::size_t i = 0; i <= http::shown_transfers_max; ++i)
    payouts.transfers.push_back({"tr_" + std::to_string(i), {}, PaymentMode::live, {100}});
  const auto balance = [&] {
    return Json::parse(http::balance_json(months, payouts, {true}, usd));
  };
  CHECK(balance().at("payouts") == "held");
  CHECK(balance().at("live").at("debt") == 95);
  CHECK(balance().at("test").at("held") == 7);
  CHECK(balance().at("transfers").size() == http::shown_transfers_max);
  CHECK(balance().at("transfers").at(0).at("id") == "tr_20");
  CHECK_FALSE(balance().contains("refusal"));
  payouts.refusals = 2;
  CHECK(balance().at("refusal").at("count") == 2);
}

TEST_CASE("the shop's result is its commission less the gateway's costs") {
  const http::LedgerOverview overview{PaymentMode::live, months};
  const auto books = Json::parse(http::overview_json(overview, usd)).at("books");
  REQUIRE(books.size() == 2);
  CHECK(books[0].at("gateway") == -110);
  CHECK(books[0].at("result") == -15);
  CHECK(books[0].at("months").at(0).at("result") == 5);
  CHECK(books[0].at("months").at(1).at("result") == -20);
  CHECK(books[1].at("mode") == "sandbox");
}

TEST_CASE("a payee's debt is advanced once the buyer has the money") {
  Order::State order = held_sale(0);
  order.is_called_off = true;
  Order::Payment& payment = order.payments[0];
  payment.books.value().credited = Money{9'500};
  payment.refunds = {
      {.origin = Refund::Origin::show_cancelled, .amount = {10'000}, .awaits_cover = true}};
  const auto debt = [&] {
    return Json::parse(http::money_list_json(MoneyList::debts, {{{}, 0, order}}, {}, 0, usd)).at(0);
  };
  CHECK(debt().at("owed") == 100);
  CHECK(debt().at("payeeDebt") == 95);
  CHECK(debt().at("advanced") == 0);
  CHECK(debt().at("awaitsCover") == true);
  CHECK(sale_of(order, {}).at("refunds").at(0).at("awaitsCover") == true);
  payment.refunds[0].status = Refund::Status::succeeded;
  CHECK(debt().at("advanced") == 95);
  http::LedgerOverview overview;
  overview.add_debts(order);
  CHECK(overview.advanced.at(PaymentMode::live) == Money{9'500});
}

TEST_CASE("held money is marked after five sixths of the limit, unless it is released in time") {
  const http::HoldingLimit limit{90 * day};
  CHECK_FALSE(limit.threatens(held_sale(91 * day), 75 * day - 1));
  CHECK(limit.threatens(held_sale(91 * day), 75 * day));
  Order::State in_time = held_sale(90 * day);
  CHECK_FALSE(limit.threatens(in_time, 89 * day));
  in_time.payments[0].disputes = {{"du_1", Dispute::Status::open, {10'000}}};
  CHECK(limit.threatens(in_time, 89 * day));
}

TEST_CASE("only the payee sees the commission and the payout") {
  const Order::State order = held_sale(day);
  const auto of_payee = sale_of(order, {.is_seller = true});
  CHECK(of_payee.at("items").at(0).at("commission") == 5);
  CHECK(of_payee.at("refundable") == 100);
  CHECK(of_payee.at("payout") == Json::parse(R"({"held": 95, "released": 0, "debt": 0,
    "covered": 0, "withheld": 0, "releaseAt": "1970-01-02T00:00:00.000Z"})"));
  const auto of_buyer = sale_of(order, {.is_buyer = true});
  CHECK_FALSE(of_buyer.contains("payout"));
  CHECK_FALSE(of_buyer.at("items").at(0).contains("commission"));
}

TEST_CASE("a ticket whose resale was undone is the reseller's again") {
  Order::State order = held_sale(day);
  order.resold = {{.ticket = {}, .to = {}, .price = {6'000}, .by_payout = true}};
  const auto item = [&] { return sale_of(order, {}).at("items").at(0); };
  CHECK(item().at("status") == "resold");
  CHECK_FALSE(item().contains("resaleUndone"));
  order.resold[0].is_undone = true;
  CHECK(item().at("status") == "valid");
  CHECK(item().at("resaleUndone") == true);
}

TEST_CASE("a refund suspends an offer, and the pass says so") {
  Pass pass;
  pass.code = "code";
  pass.ticket.resale = Ticket::Resale{{{}, 0, /*sold=*/true}, {}};
  pass.ticket.restriction = Ticket::Restriction::refund;
  const auto shown =
      Json::parse(json_of([&](JsonWriter& json) { http::write_pass(json, pass, {}, true, usd); }));
  CHECK(shown.at("beingRefunded") == true);
  CHECK(json_of([&](JsonWriter& json) { http::write_listing_extras(json, pass.ticket, usd); }) ==
        R"("status":"suspended")");
  CHECK(http::public_status(Ticket::Restricted{Ticket::Restriction::dispute, true}) == "suspended");
  CHECK(http::public_status(Ticket::Restricted{std::nullopt, true}) == "on_resale");
  CHECK(http::public_status(Ticket::Restricted{Ticket::Restriction::refund, false}).empty());
}

TEST_CASE("each row of sales.csv is one sale, with its own buyer and price") {
  const auto first = OrderId::mint(1'000, 1, 1);
  const auto second = OrderId::mint(1'000, 1, 2);
  TicketRow ticket;
  ticket.state.buyer = {"bob"};
  ticket.state.listing.price = Money{6'000};
  ticket.state.hold = Ticket::Hold{second, 0, /*sold=*/true};
  ticket.state.resales = {{first, second, {10'000}, {6'000}, true}};
  const Show::State show{};
  http::SalesCsv csv{show, usd, ','};
  csv.learn(first, held_sale(0));
  CHECK(csv.unknown_orders(ticket.state) == std::vector{second});
  Order::State resale = held_sale(0);
  resale.buyer = {"eve"};
  resale.payments[0].terms.mode = PaymentMode::test;
  csv.learn(second, resale);
  csv.add(ticket);
  const std::string text = csv.take();
  for (const std::string& row : {first.hex() + R"(","bob","","","","",100,usd,resold,,no,no)",
                                 second.hex() + R"(","eve","","","","",60,usd,sold,,yes,yes)"})
    CHECK_MESSAGE(text.contains(row + ",1970-01-01 00:00:00,"), text);
}

TEST_CASE("the export keeps test money apart, and a user's text stays text") {
  const http::ExportedEntry entry{.at = "2027-12-31T23:59:59.000Z",
                                  .mode = "test",
                                  .cause = "opening",
                                  .payment = "p",
                                  .buyer = "=1+1",
                                  .payee = "a:b  c;\n",
                                  .postings = {{Of::charges, {1'000}}, {Of::held, {-1'000}}}};
  http::LedgerText journal{http::LedgerText::Format::hledger, *find_currency("kwd")};
  CHECK(journal.lines_of(entry) ==
        "\n2027-12-31 opening  ; time:2027-12-31T23:59:59.000Z, payment:p, buyer:%3D1%2B1, "
        "payee_id:a%3Ab%20%20c%3B%0A\n"
        "    test:assets:gateway:charges  1.000 KWD\n"
        "    test:liabilities:held:a%3Ab%20%20c%3B%0A  -1.000 KWD\n");
  CHECK(journal.lines_of(entry).empty());  // a payment is opened once
  http::LedgerText csv{http::LedgerText::Format::csv, usd};
  CHECK(csv.lines_of(entry).starts_with(
      R"(1,2027-12-31T23:59:59.000Z,test,opening,test:assets:gateway:charges,10,usd,"","p","","'=1+1",)"));
}

}  // namespace ledger_views_test
