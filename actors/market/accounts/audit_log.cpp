#include "actors/market/accounts/audit_log.hpp"

#include "actors/market/accounts/account_hosting.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

namespace usher {

namespace audit_query {
namespace {

struct AuditEntries {
  static constexpr QueryId id = QueryNumber::audit_entries;
  using Item = AuditRow;
  PageRequest page;

  ListPlan plan(const Runtime& runtime) const {
    return {runtime.lists, page.client, page.limit, keys_descending};
  }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{static_cast<std::uint8_t>(View::audit_log), {}, {}, Direction::descending};
    return read_view_page<AuditEntry, Item>(runtime.journal, query, page, scan);
  }
};

// An organisation's entries are in its slot.
struct MemberActions {
  static constexpr QueryId id = QueryNumber::organisation_log;
  using Item = AuditRow;
  OrganisationId seller;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const {
    return {runtime.lists, page.client, page.limit, keys_descending,
            runtime.shards.shard_of(seller.slot())};
  }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{static_cast<std::uint8_t>(View::organisation_log),
                         owner_prefix({seller.hex()}),
                         {},
                         Direction::descending};
    return read_view_page<AuditEntry, Item>(runtime.journal, query, page, scan);
  }
};

}  // namespace
}  // namespace audit_query

AuditLog::AuditLog(RemoteQueries& queries) : queries_(queries) {
  define_lists<audit_query::AuditEntries, audit_query::MemberActions>(queries, queries.runtime());
}

Task<Seen<AuditEntry>> AuditLog::ask(AuditId id, AuditEntry::Command command,
                                     AskOptions options) const {
  if (!all_nodes_read_customer_records())
    return answered<Seen<AuditEntry>>(failed_with(Failure::unavailable));
  if (!all_nodes_read(command)) return answered<Seen<AuditEntry>>(awaits_upgrade());
  return ask_aggregate<AuditEntry>(queries_.door(), id, std::move(command), options);
}

Task<Page<AuditRow>> AuditLog::list(PageRequest page) const {
  if (!all_nodes_read_customer_records())
    return answered<Page<AuditRow>>(failed_with(Failure::unavailable));
  return read_list(queries_, queries_.runtime(), audit_query::AuditEntries{std::move(page)});
}

Task<Page<AuditRow>> AuditLog::list(OrganisationId seller, PageRequest page) const {
  if (!all_nodes_read_release_0_5()) return answered<Page<AuditRow>>(Page<AuditRow>{});
  return read_list(queries_, queries_.runtime(),
                   audit_query::MemberActions{seller, std::move(page)});
}

}  // namespace usher
