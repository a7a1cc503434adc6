// The permanent record of the operator's actions.
#pragma once

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"

namespace usher {

class RemoteQueries;

using AuditRow = AggregateRow<AuditEntry>;

class AuditLog {
 public:
  explicit AuditLog(RemoteQueries& queries);

  void ask(AuditId id, AuditEntry::Command command, AskOptions options,
           Callback<Seen<AuditEntry>> done) const;
  // Newest first.
  void list(PageRequest page, Callback<Page<AuditRow>> done) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher
