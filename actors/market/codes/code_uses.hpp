// Finding the voucher that a buyer has typed, ordering with it, and settling its reserved uses.
#pragma once

#include <memory>
#include <string>
#include <variant>

#include "actors/market/codes/vouchers.hpp"
#include "actors/market/market.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct FoundCode {
  VoucherId id;
  std::shared_ptr<const Voucher::State> voucher;
  std::shared_ptr<const Show::State> show;

  [[nodiscard]] bool opens_presale(TimeMs now) const {
    return voucher->terms.opens_presale && show->status(now) == Show::Status::scheduled;
  }
  // Rejected as invalid_code or code_used_up. Uses that are only reserved do not count here.
  [[nodiscard]] Answered<void> check(TimeMs now) const;
};

// Rejected as code_exists if the seller has this text for the same scope, with other terms.
Task<VoucherRow> create_code(Invocation call, Voucher::Create wanted);
// A sibling's id follows from its scope, so it cannot get another.
Task<Seen<Voucher>> edit_code(Invocation call, VoucherRow known, Voucher::Terms terms);

// Rejected as unknown_code unless the show's seller has this code for this show. Among siblings
// that are valid now, the one for the show comes first, and then the one for its production.
Task<FoundCode> find_code(Invocation call, ShowId show, std::string text);

// Reserves a use if the voucher has a limit, and asks the allocator.
Task<Seen<Allocator>> hold_with_code(Invocation call, ShowId show, Allocator::Hold hold,
                                     FoundCode code);

// For the reminder: reads the orders of some overdue reservations.
Task<std::size_t> check_uses(Invocation call, VoucherId id, UsesToCheck uses);

}  // namespace usher
