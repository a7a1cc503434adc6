#include "actors/market/shows/show_hosting.hpp"

#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/domain/shows/production.hpp"
#include "actors/market/search/show_entry.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/shard_map.hpp"

namespace usher {

std::vector<ViewRow> Hosted<Show>::rows(const ShowId& id, const Show::State& show) {
  const auto bytes = id.by_time();
  const std::string suffix{bytes.begin(), bytes.end()};
  const bool is_cancelled = show.stage == Show::Stage::cancelled;
  std::vector<ViewRow> rows;
  if (show.was_published || !is_cancelled)
    rows.push_back({View::shows_by_seller, owner_prefix(show.seller) + suffix});
  if (show.is_listed())
    rows.push_back({View::shows_by_start, search::show_row_key(id, show.details.starts_at)});
  if (show.is_taken_down) rows.push_back({View::shows_taken_down, raw_key(id)});
  return rows;
}

void Hosted<Show>::explain(Refusal& refusal, const Show::State* show,
                           const Show::Command& command) {
  if (refusal.why == decltype(refusal.why){Rejection::invalid_show})
    set_message(refusal, Show::objection(show, command));
}

template <class A>
static std::optional<typename A::Event> stored_event(const Journal& journal,
                                                     const typename A::Key& id, Version version) {
  const ShardNumber shard = ShardMap{journal.shard_count()}.shard_of(id.slot());
  const auto records = journal.read_stream(shard, stream_of(id), version - 1, 1);
  if (!records || records->empty()) return std::nullopt;
  const Record& record = records->front();
  auto event = decode_event<A>(record.type, record.schema, record.payload);
  if (!event) return std::nullopt;
  return *std::move(event);
}

std::optional<Show::Event> read_show_event(const Journal& journal, const ShowId& id,
                                           Version version) {
  return stored_event<Show>(journal, id, version);
}

std::optional<Show::Event> read_show_event(const Journal& journal, const ProductionId& id,
                                           Version version) {
  auto event = stored_event<Production>(journal, id, version);
  auto* changed = event ? std::get_if<Production::Changed>(&*event) : nullptr;
  if (!changed) return std::nullopt;
  return std::move(changed->change);
}

std::optional<std::string> read_plan_piece(const Journal& journal, const ShowId& id,
                                           Version version) {
  auto event = read_show_event(journal, id, version);
  auto* piece = event ? std::get_if<Show::PlanPieceStored>(&*event) : nullptr;
  if (!piece) return std::nullopt;
  return std::move(piece->bytes);
}

std::optional<SeatPlan> read_plan(const Journal& journal, const ShowId& id,
                                  const Show::State& show) {
  std::string bytes;
  for (const Version version : show.plan.pieces) {
    const auto piece = read_plan_piece(journal, id, version);
    if (!piece) return std::nullopt;
    bytes += *piece;
  }
  auto plan = bytes.empty() ? std::optional{SeatPlan{}} : decode_plan(bytes);
  if (!plan) return std::nullopt;

  const Show::CategoryIndex index{show.categories};
  std::vector<std::uint32_t> numbers;
  for (const std::string& name : plan->categories) {
    const auto found = index.find(show.plan.category_for(name));
    if (!found) return std::nullopt;
    numbers.push_back(static_cast<std::uint32_t>(*found));
  }
  for (SeatPlan::Seat& seat : plan->seats) seat.category = numbers[seat.category];
  plan->categories.clear();
  for (const Show::Category& category : show.categories) plan->categories.push_back(category.name);
  for (auto last = show.categories.rbegin(); last != show.categories.rend() && last->extra; ++last)
    plan->categories.pop_back();
  return plan;
}

template struct Compiled<Show>;

}  // namespace usher
