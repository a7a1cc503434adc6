#include "actors/market/accounts/audit_log.hpp"

#include "actors/market/accounts/account_hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/runtime/queries/remote_queries.hpp"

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

}  // namespace
}  // namespace audit_query

AuditLog::AuditLog(RemoteQueries& queries) : queries_(queries) {
  define_list<audit_query::AuditEntries>(queries, queries.runtime());
}

void AuditLog::ask(AuditId id, AuditEntry::Command command, AskOptions options,
                   Callback<Seen<AuditEntry>> done) const {
  if (!all_nodes_read_customer_records()) return done(failed_with(Failure::unavailable));
  queries_.door().ask<AuditEntry>(id, std::move(command), options, std::move(done));
}

void AuditLog::list(PageRequest page, Callback<Page<AuditRow>> done) const {
  if (!all_nodes_read_customer_records()) return done(failed_with(Failure::unavailable));
  run_list(queries_, queries_.runtime(), audit_query::AuditEntries{std::move(page)},
           std::move(done));
}

}  // namespace usher
