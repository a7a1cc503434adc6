// A refund is due. Two workers have it on their lists: one of them was thought dead.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::double_refund {
namespace {

struct Payment {
  bool is_refunded = false;
};
struct Gateway {
  int given_back = 0;
};

Part refund(Stage& stage, Payment& payment, Gateway& gateway) {
  co_await stage.turn("looks whether the refund is still due", "payment");
  if (payment.is_refunded) co_return;
  co_await stage.turn("asks for a refund", "gateway");
  ++gateway.given_back;
  co_await stage.turn("notes that it was made", "payment");
  payment.is_refunded = true;
}

void set(Stage& stage) {
  auto& payment = stage.share<Payment>();
  auto& gateway = stage.share<Gateway>();
  stage.enter("worker A", refund(stage, payment, gateway));
  stage.enter("worker B", refund(stage, payment, gateway));
  stage.at_the_end([&] {
    return gateway.given_back == 1
               ? ""
               : "the money was given back " + std::to_string(gateway.given_back) + " times";
  });
}

const RaceRegistration registration{{"double_refund", "money is given back once", set}};

}  // namespace
}  // namespace usher::explore::workbook::double_refund
