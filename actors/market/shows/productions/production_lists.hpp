// The lists of productions. change_production() of dates.hpp changes one, and updates its dates.
#pragma once

#include <cstddef>
#include <string>

#include "actors/market/core/numbers.hpp"
#include "actors/market/domain/shows/production.hpp"
#include "actors/market/market.hpp"

namespace usher {

using ProductionRow = AggregateRow<Production>;

// Newest first.
struct ProductionsOf {
  static constexpr std::uint16_t id = QueryNumber::productions_of_seller;
  using Item = ProductionRow;
  UserId seller;
  PageRequest page;

  // The query for `wanted`, with at most 50 rows, because a row can have 100 KB.
  [[nodiscard]] static ProductionsOf bounded(UserId seller, PageRequest wanted);
  [[nodiscard]] ListPlan plan(const Runtime& runtime) const;
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const;
};
extern template struct CompiledList<ProductionsOf>;

// One row, with the bytes of that event.
struct ModelPlanPiece {
  static constexpr std::uint16_t id = QueryNumber::model_plan_piece;
  using Item = std::string;
  ProductionId production;
  Version version = 0;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const;
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const;
};
extern template struct CompiledList<ModelPlanPiece>;

}  // namespace usher
