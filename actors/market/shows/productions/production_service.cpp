#include "actors/market/shows/productions/production_service.hpp"

#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/shows/productions/production_hosting.hpp"
#include "actors/market/shows/show_hosting.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

namespace usher {
namespace production_query {
namespace {

struct OfSeller {
  static constexpr QueryId id = QueryNumber::productions_of_seller;
  static constexpr std::size_t rows_max = 50;  // a row can have 100 KB
  using Item = ProductionRow;
  UserId seller;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const {
    return paged(runtime.lists, page, keys_descending);
  }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery rows{static_cast<std::uint8_t>(View::productions_by_seller),
                        owner_prefix(seller),
                        {},
                        Direction::descending};
    return read_view_page<Production, Item>(runtime.journal, rows, page, scan);
  }
};

struct PlanPiece {
  static constexpr QueryId id = QueryNumber::model_plan_piece;
  using Item = std::string;
  ProductionId production;
  Version version = 0;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const {
    return {runtime.lists, "seating plans", 1, keys_ascending,
            runtime.shards.shard_of(production.slot())};
  }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    auto event = read_show_event(runtime.journal, production, version);
    auto* piece = event ? std::get_if<Show::PlanPieceStored>(&*event) : nullptr;
    if (!piece) return failed_with(Failure::unavailable);
    scan.add_entry({});
    return Page<Item>{{std::move(piece->bytes)}, {}};
  }
};

}  // namespace
}  // namespace production_query

ProductionService::ProductionService(RemoteQueries& queries) : queries_(queries) {
  define_lists<production_query::OfSeller, production_query::PlanPiece>(queries, queries.runtime());
}

Task<Seen<Production>> ProductionService::ask(ProductionId id, Production::Command command,
                                              AskOptions options) const {
  if (!all_nodes_read_release_0_4() || !all_nodes_read(command))
    return answered<Seen<Production>>(awaits_upgrade());
  return ask_aggregate<Production>(queries_.door(), id, std::move(command), options);
}

Task<Seen<Production>> ProductionService::get(ProductionId id, TimeMs deadline) const {
  if (!all_nodes_read_release_0_4())
    return answered<Seen<Production>>(rejected_as(Rejection::not_found));
  return read_aggregate<Production>(queries_.door(), id, deadline);
}

Task<Page<ProductionRow>> ProductionService::productions_of(UserId seller, PageRequest page) const {
  if (!all_nodes_read_release_0_4()) return answered<Page<ProductionRow>>(Page<ProductionRow>{});
  page.limit = std::min(page.limit, production_query::OfSeller::rows_max);
  return read_list(queries_, queries_.runtime(),
                   production_query::OfSeller{std::move(seller), std::move(page)});
}

Task<Page<std::string>> ProductionService::plan_piece(ProductionId id, Version version) const {
  return read_list(queries_, queries_.runtime(), production_query::PlanPiece{id, version});
}

}  // namespace usher
