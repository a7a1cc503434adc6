#include "actors/market/ledger/restore_wait.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"

namespace usher {

Task<std::monostate> require_reconciled(Invocation call) {
  if (call.market.ledger.gateway().mode() == PaymentMode::sandbox || !all_nodes_read_release_0_4())
    co_return std::monostate{};
  const auto treasury =
      co_await task_of(call.market.ledger, &LedgerService::treasury, call.deadline());
  if (!treasury) co_return tl::unexpected{treasury.error()};
  if (treasury->state->restored_at) co_return rejected_as(Rejection::awaits_reconciliation);
  co_return std::monostate{};
}

}  // namespace usher
