#include "actors/market/organisations/organisation_records.hpp"

#include <utility>

#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/organisations/organisation_hosting.hpp"

namespace usher {

namespace {

// Another spelling of the same id is another seller.
std::optional<OrganisationId> organisation_id_of(const UserId& seller) {
  const auto id = OrganisationId::parse(seller.text);
  return id && id->hex() == seller.text ? id : std::nullopt;
}

}  // namespace

Task<Seen<Organisation>> read_organisation(Invocation call, UserId seller) {
  const auto id = organisation_id_of(seller);
  if (!id) return answered<Seen<Organisation>>(rejected_as(Rejection::not_found));
  return call.market.get<Organisation>(*id, call.deadline());
}

Task<Seen<Organisation>> change_organisation(Invocation call, UserId seller,
                                             Organisation::Command command,
                                             std::optional<Version> if_version) {
  const auto id = organisation_id_of(seller);
  if (!id) return answered<Seen<Organisation>>(rejected_as(Rejection::not_found));
  return call.market.ask<Organisation>(*id, std::move(command), {call.deadline(), if_version});
}

ListPlan Organisations::plan(const Runtime& runtime) const {
  return paged(runtime.lists, page, keys_descending);
}
Answered<Page<OrganisationRow>> Organisations::read(const Runtime& runtime,
                                                    const ShardScan& scan) const {
  const View view = member ? View::organisations_by_member : View::organisations;
  const RowQuery rows{static_cast<std::uint8_t>(view),
                      member ? owner_prefix(*member) : "",
                      {},
                      Direction::descending};
  return read_view_page<Organisation, Item>(runtime.journal, rows, page, scan);
}
template struct CompiledList<Organisations>;

}  // namespace usher
