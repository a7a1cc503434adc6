#include "actors/market/venues/venue_service.hpp"

#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/market/venues/venue_hosting.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

namespace usher {

static Venue::Key venue_of(const UserId& seller) {
  return id_from_hash<Venue::Key>(seller.text, "venue");
}

Task<Venue::State> VenueService::get(UserId seller, TimeMs deadline) const {
  if (!all_nodes_read_release_0_5()) co_return Venue::State{};
  const auto venue = co_await attempt(read_aggregate<Venue>(door_, venue_of(seller), deadline));
  if (venue) co_return *venue->state;
  if (is(venue.error(), Rejection::not_found)) co_return Venue::State{};
  co_return std::unexpected{venue.error()};
}

Task<Venue::State> VenueService::change(UserId seller, Venue::Command command,
                                        AskOptions options) const {
  if (!all_nodes_read(command)) co_return awaits_upgrade();
  const auto venue = co_await ask_aggregate<Venue>(door_, venue_of(seller), command, options);
  co_return *venue.state;
}

// A refusal is found first, so that it leaves no file behind.
Task<Venue::State> VenueService::save_hall(Invocation call, UserId seller, Venue::SaveHall save,
                                           std::string bytes) const {
  if (!all_nodes_read_release_0_5()) co_return awaits_upgrade();
  if (bytes.size() > SavedHall::bytes_max)
    co_return rejected_as(Rejection::invalid_show,
                          phrase("This hall is too large to be saved. Copy its show instead"));
  const auto venue = co_await get(seller, call.deadline());
  if (const Phrase objection = Venue::objection(&venue, save); !objection.empty())
    co_return rejected_as(Rejection::invalid_show, objection);
  save.hall.file = co_await call.market.identity.store_file(call, ShopPart::hall, std::move(bytes));
  const Venue::Command command = std::move(save);
  co_return co_await change(seller, command, call.ask_options());
}

template struct Compiled<Venue>;

}  // namespace usher
