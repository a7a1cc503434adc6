// An edit of a production conflicts with other edits, but not with dates that are catching up.
#include <doctest/doctest.h>

#include <numeric>

#include "actors/market/shows/productions/dates.hpp"
#include "tests/sim/calls/show_cluster.hpp"

namespace production_edits_test {

using namespace usher;
using namespace usher::sim;

// A production whose dates are all still pending.
struct Pending : ShowCluster {
  static constexpr std::size_t date_count = 3;

  Pending() {
    open();
    const Show::State show = *await(market().shows.get(shows[0], deadline())).value().state;
    std::vector<TimeMs> starts(date_count);
    std::iota(starts.begin(), starts.end(), show.details.starts_at);
    id = ProductionId{aligned_show_id(market().ids.new_ticket_id().bytes()).bytes()};
    const Production::Create create{
        {the_seller, show.details.moved_to(Production::model_start), show.categories},
        dates_at(starts, id.bytes())};
    created = await(market().ask<Production>(id, create, {deadline(), {}})).value();
  }

  Invocation by_seller() { return {market(), the_seller, step_ms}; }
  Task<Seen<Production>> retitle(const std::string& title) {
    Show::Edit edit{the_seller, created.state->show.details, created.state->show.categories};
    edit.details.title = title;
    return edit_production(by_seller(), id, created, edit);
  }
  std::string title() {
    return await(market().get<Production>(id, deadline())).value().state->show.details.title;
  }

  ProductionId id;
  Seen<Production> created;
};

TEST_CASE_FIXTURE(Pending, "an edit of a production is stored although dates have caught up") {
  REQUIRE(await(update_dates(by_seller(), id)).value().version > created.version);
  REQUIRE(await(retitle("Hamlet")));
  CHECK(title() == "Hamlet");
}

TEST_CASE_FIXTURE(Pending, "an edit of a production does not overwrite one that it has not seen") {
  REQUIRE(await(retitle("Hamlet")));
  const auto second = await(retitle("Macbeth"));
  REQUIRE_FALSE(second);
  CHECK(is(second.error(), Rejection::stale_version));
  CHECK(title() == "Hamlet");
}

}  // namespace production_edits_test
