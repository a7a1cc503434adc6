// Commands and reads of organisations. Below cluster version 13 there are none.
#pragma once

#include <optional>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/organisations/organisation.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class RemoteQueries;

using OrganisationRow = AggregateRow<Organisation>;

class OrganisationService {
 public:
  explicit OrganisationService(RemoteQueries& queries);

  // A seller without a record is rejected as not_found.
  Task<Seen<Organisation>> ask(UserId seller, Organisation::Command command,
                               AskOptions options) const;
  Task<Seen<Organisation>> get(UserId seller, TimeMs deadline) const;
  // Those of one member, or else all that are not dissolved. Newest first.
  Task<Page<OrganisationRow>> list(std::optional<UserId> member, PageRequest page) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher
