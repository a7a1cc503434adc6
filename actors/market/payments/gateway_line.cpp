#include "actors/market/payments/gateway_line.hpp"

#include <utility>
#include <variant>

namespace usher {
namespace {

bool is_charge(const AskGateway& ask) {
  return std::holds_alternative<Order::ChargeCard>(ask.request);
}

}  // namespace

const PaymentId& AskGateway::payment() const {
  if (const auto* charge = std::get_if<Order::ChargeCard>(&request)) return charge->payment;
  if (const auto* look = std::get_if<Order::LookUp>(&request)) return look->charge.payment;
  return std::get<Order::GiveBack>(request).payment;
}

GatewayLine::Line& GatewayLine::line_of(const Waiting& waiting) {
  auto& [charges, look_ups, refunds, repeats] = lines_;
  if (is_charge(waiting.ask)) return waiting.was_tried ? repeats : charges;
  return std::holds_alternative<Order::LookUp>(waiting.ask.request) ? look_ups : refunds;
}

void GatewayLine::put(Waiting waiting) {
  const PaymentId payment = waiting.ask.payment();
  if (const auto place = places_.find(payment); place != places_.end()) {
    const Waiting& before = *place->second;
    const bool is_called_off = is_charge(before.ask) && !is_charge(waiting.ask);
    if (!is_called_off && before.epoch == waiting.epoch) return;
    line_of(before).erase(place->second);
    places_.erase(place);
  }
  Line& line = line_of(waiting);
  if (line.size() < length_max_)
    places_.emplace(payment, line.insert(line.end(), std::move(waiting)));
}

std::optional<GatewayLine::Waiting> GatewayLine::next() {
  if (places_.empty()) return std::nullopt;
  do turn_ = (turn_ + 1) % lines_.size();
  while (lines_[turn_].empty());
  Waiting first = std::move(lines_[turn_].front());
  lines_[turn_].pop_front();
  places_.erase(first.ask.payment());
  return first;
}

}  // namespace usher
