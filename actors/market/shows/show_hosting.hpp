// How the runtime hosts a show, and how its plan is read back.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<Show> : HostedPlainly<Show> {
  static std::vector<ViewRow> rows(const ShowId& id, const Show::State& show);
  // Defined beside the allocator.
  static void perform(const Outbox& outbox, const ShowId& id, const Show::Effect& effect);
  static void explain(Refusal& refusal, const Show::State* show, const Show::Command& command);
};

// Both block on the disk, need the show's shard, and return nullopt if it cannot be read.
[[nodiscard]] std::optional<Show::Event> read_show_event(const Journal& journal, const ShowId& id,
                                                         Version version);
[[nodiscard]] std::optional<Show::Event> read_show_event(const Journal& journal,
                                                         const ProductionId& id, Version version);
[[nodiscard]] std::optional<std::string> read_plan_piece(const Journal& journal, const ShowId& id,
                                                         Version version);
// The plan's category numbers are the show's. A show without seats has an empty plan.
[[nodiscard]] std::optional<SeatPlan> read_plan(const Journal& journal, const ShowId& id,
                                                const Show::State& show);

}  // namespace usher
