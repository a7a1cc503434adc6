// Commands and reads of productions. Below cluster version 13 there are none.
#pragma once

#include <string>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/shows/production.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class RemoteQueries;

using ProductionRow = AggregateRow<Production>;

class ProductionService {
 public:
  explicit ProductionService(RemoteQueries& queries);

  // Use change_production() of dates.hpp instead, which also updates the dates.
  Task<Seen<Production>> ask(ProductionId id, Production::Command command,
                             AskOptions options) const;
  Task<Seen<Production>> get(ProductionId id, TimeMs deadline) const;
  // Newest first.
  Task<Page<ProductionRow>> productions_of(UserId seller, PageRequest page) const;
  // One row, with the bytes of that event.
  Task<Page<std::string>> plan_piece(ProductionId id, Version version) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher
