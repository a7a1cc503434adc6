#include "actors/market/shows/productions/production_service.hpp"

#include <utility>

#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/shows/productions/production_hosting.hpp"
#include "actors/market/shows/show_hosting.hpp"
#include "actors/runtime/queries/remote_queries.hpp"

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

void ProductionService::ask(ProductionId id, Production::Command command, AskOptions options,
                            Callback<Seen<Production>> done) const {
  if (!all_nodes_read_release_0_4()) return done(awaits_upgrade());
  queries_.door().ask<Production>(id, std::move(command), options, std::move(done));
}

void ProductionService::get(ProductionId id, TimeMs deadline,
                            Callback<Seen<Production>> done) const {
  if (!all_nodes_read_release_0_4()) return done(rejected_as(Rejection::not_found));
  queries_.door().get<Production>(id, deadline, std::move(done));
}

void ProductionService::productions_of(UserId seller, PageRequest page,
                                       Callback<Page<ProductionRow>> done) const {
  if (!all_nodes_read_release_0_4()) return done(Page<ProductionRow>{});
  page.limit = std::min(page.limit, production_query::OfSeller::rows_max);
  run_list(queries_, queries_.runtime(),
           production_query::OfSeller{std::move(seller), std::move(page)}, std::move(done));
}

void ProductionService::plan_piece(ProductionId id, Version version,
                                   Callback<Page<std::string>> done) const {
  run_list(queries_, queries_.runtime(), production_query::PlanPiece{id, version}, std::move(done));
}

}  // namespace usher
