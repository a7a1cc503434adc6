// The stored form of actors/market/domain/sales/payment.hpp. Never change a list of fields.
#pragma once

#include "actors/market/core/shared_fields.hpp"
#include "actors/market/domain/sales/payment.hpp"

namespace usher {

constexpr PaymentMode last_of(PaymentMode) { return PaymentMode::live; }
constexpr Intent::Phase last_of(Intent::Phase) { return Intent::Phase::closed; }
constexpr Refund::Origin last_of(Refund::Origin) { return Refund::Origin::show_cancelled; }
constexpr Refund::Status last_of(Refund::Status) { return Refund::Status::failed; }
constexpr Dispute::Status last_of(Dispute::Status) { return Dispute::Status::won; }
constexpr GatewayEndpoint last_of(GatewayEndpoint) { return GatewayEndpoint::reports; }
constexpr IntentReport::Status last_of(IntentReport::Status) {
  return IntentReport::Status::cancelled;
}

auto fields(As<PaymentTerms> auto& x) {
  return std::tie(x.mode, x.uses_intent, x.challenge_ms, x.destination, x.fee);
}
auto fields(As<Intent> auto& x) {
  return std::tie(x.phase, x.id, x.client_secret, x.hold_until, x.reason, x.code);
}
auto fields(As<Refund> auto& x) {
  return std::tie(x.id, x.origin, x.status, x.amount, x.tickets, x.relist, x.reverses_transfer,
                  x.reference, x.failure, x.at);
}
auto fields(As<Dispute> auto& x) {
  return std::tie(x.reference, x.status, x.amount, x.reason, x.changed_at);
}
auto fields(As<TicketReturn> auto& x) { return std::tie(x.ticket, x.relisted, x.at); }
auto fields(As<IntentReport> auto& x) {
  return std::tie(x.id, x.status, x.amount, x.client_secret, x.charge, x.reason, x.code);
}
auto fields(As<RefundReport> auto& x) {
  return std::tie(x.reference, x.id, x.status, x.amount, x.failure);
}
auto fields(As<RefundsReport> auto& x) { return std::tie(x.refunds); }
auto fields(As<DisputesReport> auto& x) { return std::tie(x.disputes); }
auto fields(As<ReversalReport> auto& x) { return std::tie(x.reversed); }
auto fields(As<RefusalReport> auto& x) { return std::tie(x.reason, x.code); }

}  // namespace usher
