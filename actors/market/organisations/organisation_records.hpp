// Finding and changing organisations.
#pragma once

#include <optional>

#include "actors/market/core/numbers.hpp"
#include "actors/market/domain/organisations/organisation.hpp"
#include "actors/market/market.hpp"

namespace usher {

using OrganisationRow = AggregateRow<Organisation>;

// A seller without a record is rejected as not_found.
Task<Seen<Organisation>> read_organisation(Invocation call, UserId seller);
Task<Seen<Organisation>> change_organisation(Invocation call, UserId seller,
                                             Organisation::Command command,
                                             std::optional<Version> if_version = {});

// Those of one member, or else all that are not dissolved. Newest first.
struct Organisations {
  static constexpr std::uint16_t id = QueryNumber::organisations;
  using Item = OrganisationRow;
  std::optional<UserId> member;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const;
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const;
};
extern template struct CompiledList<Organisations>;

}  // namespace usher
