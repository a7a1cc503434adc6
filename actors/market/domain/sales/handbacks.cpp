#include "actors/market/domain/sales/handbacks.hpp"

namespace usher {
namespace {

std::vector<Handback> handbacks_of(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment || !payment->books || !payment->books->handbacks) return {};
  return *payment->books->handbacks;
}

}  // namespace

std::vector<Handback> unchecked_handbacks(const Order::State& order) {
  auto found = handbacks_of(order);
  std::erase_if(found, [](const Handback& each) { return each.is_stranded; });
  return found;
}

std::vector<Handback> stranded_tickets(const Order::State& order) {
  auto found = handbacks_of(order);
  std::erase_if(found, [&](const Handback& each) {
    return !each.is_stranded || order.is_called_off || order.find_return(each.ticket) != nullptr;
  });
  return found;
}

}  // namespace usher
