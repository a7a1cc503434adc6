#include "actors/market/codes/voucher_service.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/codes/voucher_hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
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

void VoucherService::ask(VoucherId id, Voucher::Command command, AskOptions options,
                         Callback<Seen<Voucher>> done) const {
  if (!all_nodes_read_release_0_4()) return done(awaits_upgrade());
  queries_.door().ask<Voucher>(id, std::move(command), options, std::move(done));
}

void VoucherService::get(VoucherId id, TimeMs deadline, Callback<Seen<Voucher>> done) const {
  if (!all_nodes_read_release_0_4()) return done(rejected_as(Rejection::not_found));
  if (auto known = queries_.door().peek<Voucher>(id)) return done(*std::move(known));
  queries_.door().get<Voucher>(id, deadline, std::move(done));
}

void VoucherService::vouchers_of(UserId seller, PageRequest page,
                                 Callback<Page<VoucherRow>> done) const {
  if (!all_nodes_read_release_0_4()) return done(Page<VoucherRow>{});
  run_list(queries_, queries_.runtime(),
           voucher_query::OfSeller{std::move(seller), std::move(page)}, std::move(done));
}

}  // namespace usher
