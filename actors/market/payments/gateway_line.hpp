// Who waits for the payment gateway. It takes some dozens of payments a second, and a sale brings
// thousands: they are charged in the order in which they came. What is looked up for an hour after
// an outage, what is given back, and a charge that has had its turn without an outcome stand in
// lines of their own, and the lines take turns: so none waits behind another's thousands
// (docs/decisions/0038).
//
// No clock, no actor: gateway_actor.cpp runs it. One thread.
#pragma once

#include <array>
#include <cstddef>
#include <list>
#include <map>
#include <optional>

#include "actors/market/domain/sales/order.hpp"
#include "base/trace.hpp"
#include "persistence/journal.hpp"

namespace usher {

// Order -> gateway actor. The answer comes back as a command to the order.
struct AskGateway {
  OrderId order;
  Order::Effect request;          // any but TellTicket
  Trace trace = current_trace();  // of the request that it follows from; a reminder has none

  [[nodiscard]] const PaymentId& payment() const;
};

class GatewayLine {
 public:
  struct Waiting {
    AskGateway ask;
    Epoch epoch = 0;         // under which its order's shard was led here when it came
    bool was_tried = false;  // here: the card may have been charged
  };

  // `length_max`: of each line.
  explicit GatewayLine(std::size_t length_max) : length_max_(length_max) {}

  // A payment has one place, and a repeat changes nothing: who was never sent is not taken for one
  // that may have been. But a charge gives way to whatever else is asked, as its order waits for it
  // no more; and so does what was asked under another epoch. In a full line nothing is kept.
  void put(Waiting waiting);
  [[nodiscard]] std::optional<Waiting> next();
  [[nodiscard]] std::size_t size() const { return places_.size(); }

 private:
  using Line = std::list<Waiting>;

  [[nodiscard]] Line& line_of(const Waiting& waiting);

  std::size_t length_max_;
  std::array<Line, 4> lines_;
  std::size_t turn_ = 0;  // of the line that was served last
  std::map<PaymentId, Line::iterator> places_;
};

}  // namespace usher
