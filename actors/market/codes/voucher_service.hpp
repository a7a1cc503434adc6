// Commands and reads of vouchers. Below cluster version 13 there are none. A state in an answer may
// be a summary, without its reservations.
#pragma once

#include <string_view>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/codes/voucher.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class RemoteQueries;

using VoucherRow = AggregateRow<Voucher>;

// Letter case, accents, blanks and dashes make no difference. Stored: never change it.
[[nodiscard]] VoucherId voucher_named(const UserId& seller, std::string_view text);

class VoucherService {
 public:
  explicit VoucherService(RemoteQueries& queries);

  Task<Seen<Voucher>> ask(VoucherId id, Voucher::Command command, AskOptions options) const;
  Task<Seen<Voucher>> get(VoucherId id, TimeMs deadline) const;
  // Newest first.
  Task<Page<VoucherRow>> vouchers_of(UserId seller, PageRequest page) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher
