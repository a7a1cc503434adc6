#include "actors/market/organisations/organisation_service.hpp"

#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/organisations/organisation_hosting.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

namespace usher {
namespace organisation_query {
namespace {

struct Organisations {
  static constexpr QueryId id = QueryNumber::organisations;
  using Item = OrganisationRow;
  std::optional<UserId> member;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const {
    return paged(runtime.lists, page, keys_descending);
  }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const View view = member ? View::organisations_by_member : View::organisations;
    const RowQuery rows{static_cast<std::uint8_t>(view),
                        member ? owner_prefix(*member) : "",
                        {},
                        Direction::descending};
    return read_view_page<Organisation, Item>(runtime.journal, rows, page, scan);
  }
};

// Another spelling of the same id is another seller.
std::optional<OrganisationId> id_of(const UserId& seller) {
  const auto id = OrganisationId::parse(seller.text);
  return id && id->hex() == seller.text ? id : std::nullopt;
}

}  // namespace
}  // namespace organisation_query

OrganisationService::OrganisationService(RemoteQueries& queries) : queries_(queries) {
  define_list<organisation_query::Organisations>(queries, queries.runtime());
}

Task<Seen<Organisation>> OrganisationService::ask(UserId seller, Organisation::Command command,
                                                  AskOptions options) const {
  if (!all_nodes_read_release_0_4() || !all_nodes_read(command))
    return answered<Seen<Organisation>>(awaits_upgrade());
  const auto id = organisation_query::id_of(seller);
  if (!id) return answered<Seen<Organisation>>(rejected_as(Rejection::not_found));
  return ask_aggregate<Organisation>(queries_.door(), *id, std::move(command), options);
}

Task<Seen<Organisation>> OrganisationService::get(UserId seller, TimeMs deadline) const {
  const auto id = organisation_query::id_of(seller);
  if (!id || !all_nodes_read_release_0_4())
    return answered<Seen<Organisation>>(rejected_as(Rejection::not_found));
  return read_aggregate<Organisation>(queries_.door(), *id, deadline);
}

Task<Page<OrganisationRow>> OrganisationService::list(std::optional<UserId> member,
                                                      PageRequest page) const {
  if (!all_nodes_read_release_0_4())
    return answered<Page<OrganisationRow>>(Page<OrganisationRow>{});
  return read_list(queries_, queries_.runtime(),
                   organisation_query::Organisations{std::move(member), std::move(page)});
}

}  // namespace usher
