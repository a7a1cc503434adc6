// Commands and reads of vouchers. Below cluster version 13 there are none.
#pragma once

#include <string_view>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/shows/voucher.hpp"

namespace usher {

class RemoteQueries;

using VoucherRow = AggregateRow<Voucher>;

// Letter case, accents, blanks and dashes make no difference. Stored: never change it.
[[nodiscard]] VoucherId voucher_named(const UserId& seller, std::string_view text);

class VoucherService {
 public:
  explicit VoucherService(RemoteQueries& queries);

  void ask(VoucherId id, Voucher::Command command, AskOptions options,
           Callback<Seen<Voucher>> done) const;
  void get(VoucherId id, TimeMs deadline, Callback<Seen<Voucher>> done) const;
  // Newest first.
  void vouchers_of(UserId seller, PageRequest page, Callback<Page<VoucherRow>> done) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher
