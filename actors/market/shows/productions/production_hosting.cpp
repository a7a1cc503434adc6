#include "actors/market/shows/productions/production_hosting.hpp"

#include "actors/market/core/answers.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/outbox.hpp"

namespace usher {

std::vector<ViewRow> Hosted<Production>::rows(const ProductionId& id,
                                              const Production::State& state) {
  if (state.show.stage == Show::Stage::cancelled && !state.show.was_published) return {};
  const auto bytes = id.by_time();
  return {{View::productions_by_seller,
           owner_prefix(state.show.seller) + std::string{bytes.begin(), bytes.end()}}};
}

void Hosted<Production>::perform(const Outbox& outbox, const ProductionId& id,
                                 const Production::Effect&) {
  static_cast<const MarketGauges&>(outbox.runtime().gauges).update_dates(id);
}

void Hosted<Production>::explain(Refusal& refusal, const Production::State* state,
                                 const Production::Command& command) {
  if (is(refusal, Rejection::invalid_show))
    set_message(refusal, Production::objection(state, command));
}

template struct Compiled<Production>;

}  // namespace usher
