#include "actors/market/accounts/audit_log.hpp"

#include "actors/market/accounts/account_hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"

namespace usher {

ListPlan OperatorActions::plan(const Runtime& runtime) const {
  return {runtime.lists, page.client, page.limit, keys_descending};
}
Answered<Page<AuditRow>> OperatorActions::read(const Runtime& runtime,
                                               const ShardScan& scan) const {
  const RowQuery rows{static_cast<std::uint8_t>(View::audit_log), {}, {}, Direction::descending};
  return read_view_page<AuditEntry, Item>(runtime.journal, rows, page, scan);
}
template struct CompiledList<OperatorActions>;

// An organisation's entries are in its slot.
ListPlan MemberActions::plan(const Runtime& runtime) const {
  return {runtime.lists, page.client, page.limit, keys_descending,
          runtime.shards.shard_of(seller.slot())};
}
Answered<Page<AuditRow>> MemberActions::read(const Runtime& runtime, const ShardScan& scan) const {
  const RowQuery rows{static_cast<std::uint8_t>(View::organisation_log),
                      owner_prefix({seller.hex()}),
                      {},
                      Direction::descending};
  return read_view_page<AuditEntry, Item>(runtime.journal, rows, page, scan);
}
template struct CompiledList<MemberActions>;

}  // namespace usher
