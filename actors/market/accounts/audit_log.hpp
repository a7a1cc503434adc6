// The permanent record of what the operator and the members of organisations do.
#pragma once

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class RemoteQueries;

using AuditRow = AggregateRow<AuditEntry>;

class AuditLog {
 public:
  explicit AuditLog(RemoteQueries& queries);

  Task<Seen<AuditEntry>> ask(AuditId id, AuditEntry::Command command, AskOptions options) const;
  // Newest first.
  Task<Page<AuditRow>> list(PageRequest page) const;
  // What the organisation's members did, newest first.
  Task<Page<AuditRow>> list(OrganisationId seller, PageRequest page) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher
