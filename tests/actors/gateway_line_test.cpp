// Whose turn it is at the payment gateway.
#include "actors/market/payments/gateway_line.hpp"

#include <doctest/doctest.h>

#include <string>
#include <vector>

namespace gateway_line_test {

using namespace usher;

namespace {

using Names = std::vector<std::string>;

// A payment is named by a letter, which is its token or its charge, too.
PaymentId payment_of(char name) { return PaymentId::mint(1'000, Slot{7}, std::uint64_t(name)); }
Order::ChargeCard charge(char name, bool again = false) {
  return {payment_of(name), Money{100}, {name}, 0, again};
}
Order::LookUp look_up(char name) { return {charge(name, true)}; }
Order::GiveBack refund(char name) { return {payment_of(name), Money{100}, {name}}; }

struct Line {
  explicit Line(std::size_t length_max = 100) : line(length_max) {}

  void put(Order::Effect request, Epoch epoch = 1, bool was_tried = false) {
    line.put({{OrderId::mint(1'000, Slot{7}, 1), std::move(request)}, epoch, was_tried});
  }
  Names served() {
    Names names;
    while (const auto next = line.next()) {
      const Order::Effect& request = next->ask.request;
      if (const auto* card = std::get_if<Order::ChargeCard>(&request))
        names.push_back((card->again ? "again " : "charge ") + card->token);
      else if (const auto* look = std::get_if<Order::LookUp>(&request))
        names.push_back("look " + look->charge.token);
      else
        names.push_back("refund " + std::get<Order::GiveBack>(request).charge);
    }
    CHECK(line.size() == 0);
    return names;
  }

  GatewayLine line;
};

}  // namespace

TEST_CASE("charges are served as they came, and a reminder neither moves nor changes one") {
  Line line;
  for (const char name : {'c', 'a', 'b'}) line.put(charge(name));
  line.put(charge('c', /*again=*/true));
  CHECK(line.served() == Names{"charge c", "charge a", "charge b"});
}

TEST_CASE("a buyer waits behind one look-up and one refund, however many there are") {
  Line line;
  for (const char name : {'a', 'b', 'c'}) line.put(look_up(name));
  for (const char name : {'d', 'e'}) line.put(refund(name));
  line.put(charge('f'));
  CHECK(line.served() == Names{"look a", "refund d", "charge f", "look b", "refund e", "look c"});
}

// At the end of the line his order would run out: charged, and without a ticket.
TEST_CASE("who has had his turn without an outcome does not wait behind all who came later") {
  Line line;
  for (const char name : {'b', 'c', 'd'}) line.put(charge(name));
  line.put(charge('a', /*again=*/true), 1, /*was_tried=*/true);
  CHECK(line.served() == Names{"again a", "charge b", "charge c", "charge d"});
}

TEST_CASE("a full line takes no more, and the others have room of their own") {
  Line line{1};
  for (const char name : {'a', 'b'}) line.put(look_up(name));
  for (const char name : {'c', 'd'}) line.put(charge(name));
  CHECK(line.served() == Names{"look a", "charge c"});
}

TEST_CASE("a charge that was written off is not made") {
  Line line{1};
  line.put(charge('a'));
  SUBCASE("though a reminder of it comes late") {
    line.put(look_up('a'));
    line.put(charge('a', /*again=*/true));
    CHECK(line.served() == Names{"look a"});
  }
  SUBCASE("though there is no room to look it up") {
    line.put(look_up('b'));
    line.put(look_up('a'));
    CHECK(line.served() == Names{"look b"});
  }
}

TEST_CASE("what is asked under another epoch counts instead: somebody else may have charged") {
  Line line;
  line.put(charge('a'), 1);
  line.put(charge('a', /*again=*/true), 3);
  CHECK(line.served() == Names{"again a"});
}

}  // namespace gateway_line_test
