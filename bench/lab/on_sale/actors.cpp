// One CAF actor for each show, on the server's scheduler.
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <vector>

#include "actors/runtime/scheduling/actor_threads.hpp"
#include "bench/lab/on_sale/caf_client.hpp"
#include "bench/lab/on_sale/strategies.hpp"

namespace usher::lab::on_sale {

History sell_with_actors(const Plan& plan) {
  std::vector<Seats> taken(plan.all_rows());  // each actor touches only the rows of its show
  Sale sale{plan};
  const auto decide = [&](PartyIndex index) {
    const Party& party = plan.parties[index];
    Seats& row = taken[plan.row_of(party)];
    sale.work();
    if ((row & party.seats) != 0) return sale.conclude(index, Verdict::refused);
    row |= party.seats;
    sale.conclude(index, Verdict::held);
  };
  ActorThreads threads{plan.settings.threads};
  std::vector<caf::actor> shows(plan.settings.shows);
  for (caf::actor& show : shows)
    show = threads.system().spawn([&] { return caf::behavior{decide}; });
  run_client(threads.system(), sale,
             [&](PartyIndex index) { caf::anon_send(shows[plan.parties[index].show], index); });
  History history = sale.finish();
  history.taken = taken;
  return history;
}

}  // namespace usher::lab::on_sale
