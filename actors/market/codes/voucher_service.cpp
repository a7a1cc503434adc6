#include "actors/market/codes/voucher_service.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/codes/voucher_hosting.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"
#include "base/text.hpp"

namespace usher {
namespace voucher_query {
namespace {

struct OfSeller {
  static constexpr QueryId id = QueryNumber::vouchers_of_seller;
  using Item = VoucherRow;
  UserId seller;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const {
    return paged(runtime.lists, page, keys_descending);
  }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery rows{static_cast<std::uint8_t>(View::vouchers_by_seller),
                        owner_prefix(seller),
                        {},
                        Direction::descending};
    return read_view_page<Voucher, Item>(runtime.journal, rows, page, scan);
  }
};

}  // namespace
}  // namespace voucher_query

VoucherId voucher_named(const UserId& seller, std::string_view text) {
  std::string plain = folded(text);
  std::erase_if(plain, [](char c) { return c == ' ' || c == '-'; });
  return id_from_hash<VoucherId>(seller.text, "code " + plain);
}

VoucherService::VoucherService(RemoteQueries& queries) : queries_(queries) {
  define_list<voucher_query::OfSeller>(queries, queries.runtime());
}

Task<Seen<Voucher>> VoucherService::ask(VoucherId id, Voucher::Command command,
                                        AskOptions options) const {
  if (!all_nodes_read_release_0_4()) return answered<Seen<Voucher>>(awaits_upgrade());
  return ask_aggregate<Voucher>(queries_.door(), id, std::move(command), options);
}

Task<Seen<Voucher>> VoucherService::get(VoucherId id, TimeMs deadline) const {
  return from_callback<Seen<Voucher>>(
      [&door = queries_.door(), id, deadline](Callback<Seen<Voucher>> done) {
        if (!all_nodes_read_release_0_4()) return done(rejected_as(Rejection::not_found));
        if (auto known = door.peek<Voucher>(id)) return done(*std::move(known));
        door.get<Voucher>(id, deadline, std::move(done));
      });
}

Task<Page<VoucherRow>> VoucherService::vouchers_of(UserId seller, PageRequest page) const {
  if (!all_nodes_read_release_0_4()) return answered<Page<VoucherRow>>(Page<VoucherRow>{});
  return read_list(queries_, queries_.runtime(),
                   voucher_query::OfSeller{std::move(seller), std::move(page)});
}

}  // namespace usher
