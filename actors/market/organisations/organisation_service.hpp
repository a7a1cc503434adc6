// Commands and reads of organisations. Below cluster version 13 there are none.
#pragma once

#include <optional>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/accounts/organisation.hpp"

namespace usher {

class RemoteQueries;

using OrganisationRow = AggregateRow<Organisation>;

class OrganisationService {
 public:
  explicit OrganisationService(RemoteQueries& queries);

  // A seller without a record is rejected as not_found.
  void ask(UserId seller, Organisation::Command command, AskOptions options,
           Callback<Seen<Organisation>> done) const;
  void get(UserId seller, TimeMs deadline, Callback<Seen<Organisation>> done) const;
  // Those of one member, or else all that are not dissolved. Newest first.
  void list(std::optional<UserId> member, PageRequest page,
            Callback<Page<OrganisationRow>> done) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher
