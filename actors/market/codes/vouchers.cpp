#include "actors/market/codes/vouchers.hpp"

#include <string>
#include <utility>

#include "actors/market/codes/voucher_hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/core/sealing.hpp"
#include "base/text.hpp"

namespace usher {

VoucherId voucher_named(const UserId& seller, std::string_view text) {
  std::string plain = folded(text);
  std::erase_if(plain, [](char c) { return c == ' ' || c == '-'; });
  return id_from_hash<VoucherId>(seller.text, "code " + plain);
}

Task<Seen<Voucher>> read_voucher(const Invocation& call, VoucherId id) {
  return from_callback<Seen<Voucher>>(
      [&door = call.market.door, id, deadline = call.deadline()](Callback<Seen<Voucher>> done) {
        if (auto known = door.peek<Voucher>(id)) return done(*std::move(known));
        door.get<Voucher>(id, deadline, std::move(done));
      });
}

ListPlan VouchersOf::plan(const Runtime& runtime) const {
  return paged(runtime.lists, page, keys_descending);
}
Answered<Page<VoucherRow>> VouchersOf::read(const Runtime& runtime, const ShardScan& scan) const {
  const RowQuery rows{static_cast<std::uint8_t>(View::vouchers_by_seller),
                      owner_prefix(seller),
                      {},
                      Direction::descending};
  return read_view_page<Voucher, Item>(runtime.journal, rows, page, scan);
}
template struct CompiledList<VouchersOf>;

}  // namespace usher
