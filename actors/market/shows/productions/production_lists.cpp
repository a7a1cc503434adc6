#include "actors/market/shows/productions/production_lists.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/shows/productions/production_hosting.hpp"
#include "actors/market/shows/show_hosting.hpp"

namespace usher {

ProductionsOf ProductionsOf::bounded(UserId seller, PageRequest wanted) {
  constexpr std::size_t rows_max = 50;
  wanted.limit = std::min(wanted.limit, rows_max);
  return {std::move(seller), std::move(wanted)};
}
ListPlan ProductionsOf::plan(const Runtime& runtime) const {
  return paged(runtime.lists, page, keys_descending);
}
Answered<Page<ProductionRow>> ProductionsOf::read(const Runtime& runtime,
                                                  const ShardScan& scan) const {
  const RowQuery rows{static_cast<std::uint8_t>(View::productions_by_seller),
                      owner_prefix(seller),
                      {},
                      Direction::descending};
  return read_view_page<Production, Item>(runtime.journal, rows, page, scan);
}
template struct CompiledList<ProductionsOf>;

ListPlan ModelPlanPiece::plan(const Runtime& runtime) const {
  return {runtime.lists, "seating plans", 1, keys_ascending,
          runtime.shards.shard_of(production.slot())};
}
Answered<Page<std::string>> ModelPlanPiece::read(const Runtime& runtime,
                                                 const ShardScan& scan) const {
  auto event = read_show_event(runtime.journal, production, version);
  auto* piece = event ? std::get_if<Show::PlanPieceStored>(&*event) : nullptr;
  if (!piece) return failed_with(Failure::unavailable);
  scan.add_entry({});
  return Page<Item>{{std::move(piece->bytes)}, {}};
}
template struct CompiledList<ModelPlanPiece>;

}  // namespace usher
