#include "actors/market/ledger/restore_wait.hpp"

#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"

namespace usher {

Task<> require_reconciled(Invocation call) {
  if (call.market.ledger.gateway().mode() == PaymentMode::sandbox) co_return {};
  const auto treasury = co_await call.market.ledger.treasury(call.deadline());
  if (treasury.state->restored_at) co_return rejected_as(Rejection::awaits_reconciliation);
  co_return {};
}

}  // namespace usher
