// Commands and reads of productions. Below cluster version 13 there are none.
#pragma once

#include <string>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/shows/production.hpp"

namespace usher {

class RemoteQueries;

using ProductionRow = AggregateRow<Production>;

class ProductionService {
 public:
  explicit ProductionService(RemoteQueries& queries);

  // Use change_production() of dates.hpp instead, which also updates the dates.
  void ask(ProductionId id, Production::Command command, AskOptions options,
           Callback<Seen<Production>> done) const;
  void get(ProductionId id, TimeMs deadline, Callback<Seen<Production>> done) const;
  // Newest first.
  void productions_of(UserId seller, PageRequest page, Callback<Page<ProductionRow>> done) const;
  // One row, with the bytes of that event.
  void plan_piece(ProductionId id, Version version, Callback<Page<std::string>> done) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher
