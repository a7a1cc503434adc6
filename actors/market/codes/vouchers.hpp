// Finding vouchers. A state in an answer may be a summary, without its reservations.
#pragma once

#include <string_view>

#include "actors/market/core/numbers.hpp"
#include "actors/market/domain/codes/voucher.hpp"
#include "actors/market/market.hpp"

namespace usher {

using VoucherRow = AggregateRow<Voucher>;

// Letter case, accents, blanks and dashes make no difference. Stored: never change it.
[[nodiscard]] VoucherId voucher_named(const UserId& seller, std::string_view text);

// From memory where that is possible, so that it does not wait for the orders that use the code.
Task<Seen<Voucher>> read_voucher(const Invocation& call, VoucherId id);

// Newest first.
struct VouchersOf {
  static constexpr std::uint16_t id = QueryNumber::vouchers_of_seller;
  using Item = VoucherRow;
  UserId seller;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const;
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const;
};
extern template struct CompiledList<VouchersOf>;

}  // namespace usher
