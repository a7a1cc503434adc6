// The permanent record of what the operator and the members of organisations do.
#pragma once

#include "actors/market/core/numbers.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"
#include "actors/market/market.hpp"

namespace usher {

using AuditRow = AggregateRow<AuditEntry>;

// Newest first.
struct OperatorActions {
  static constexpr std::uint16_t id = QueryNumber::audit_entries;
  using Item = AuditRow;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const;
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const;
};
extern template struct CompiledList<OperatorActions>;

// What the organisation's members did, newest first.
struct MemberActions {
  static constexpr std::uint16_t id = QueryNumber::organisation_log;
  using Item = AuditRow;
  OrganisationId seller;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const;
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const;
};
extern template struct CompiledList<MemberActions>;

}  // namespace usher
