// Nobody can look and ask at once, as the gateway is elsewhere. So it may be asked twice, and the
// key says that it is the same refund.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::right::double_refund {
namespace {

struct Payment {
  bool is_refunded = false;
};
struct Gateway {
  int given_back = 0;
  std::string known_key;
};

Part refund(Stage& stage, Payment& payment, Gateway& gateway) {
  co_await stage.turn("looks whether the refund is still due", "payment");
  if (payment.is_refunded) co_return;
  co_await stage.turn("asks for a refund, under the payment's key", "gateway");
  if (std::exchange(gateway.known_key, "payment 1") != "payment 1") ++gateway.given_back;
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

const RaceRegistration registration{
    {"double_refund", "money is given back once", set, /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::double_refund
