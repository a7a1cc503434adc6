#include "actors/market/venues/venue_records.hpp"

#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/market/venues/venue_hosting.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

static Venue::Key venue_of(const UserId& seller) {
  return id_from_hash<Venue::Key>(seller.text, "venue");
}

Task<Venue::State> read_venue(Invocation call, UserId seller) {
  const auto venue = co_await attempt(call.market.get<Venue>(venue_of(seller), call.deadline()));
  if (venue) co_return *venue->state;
  if (is(venue.error(), Rejection::not_found)) co_return Venue::State{};
  co_return std::unexpected{venue.error()};
}

Task<Venue::State> change_venue(Invocation call, UserId seller, Venue::Command command) {
  const auto venue = co_await call.market.ask<Venue>(venue_of(seller), command, call.ask_options());
  co_return *venue.state;
}

// A refusal is found first, so that it leaves no file behind.
Task<Venue::State> save_hall(Invocation call, UserId seller, Venue::SaveHall save,
                             std::string bytes) {
  if (bytes.size() > SavedHall::bytes_max)
    co_return rejected_as(Rejection::invalid_show,
                          phrase("This hall is too large to be saved. Copy its show instead"));
  const auto venue = co_await read_venue(call, seller);
  if (const Phrase objection = Venue::objection(&venue, save); !objection.empty())
    co_return rejected_as(Rejection::invalid_show, objection);
  save.hall.file = co_await call.market.identity.store_file(call, ShopPart::hall, std::move(bytes));
  const Venue::Command command = std::move(save);
  co_return co_await change_venue(call, seller, command);
}

template struct Compiled<Venue>;

}  // namespace usher
