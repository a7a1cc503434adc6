// The steps that create an aggregate at most once. once.hpp states the rules.
#pragma once

#include <optional>
#include <utility>

#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/core/once.hpp"

namespace usher {

// A Maker describes what is created. It has these members:
//   Made                     the type of the answer
//   user()                   who asks
//   draw()                   a new id
//   ask(id, options)         the task that creates it under this id
//   made(id, seen)           what that task has created, or nullopt if something else has the id
//   history(id, piece)       the task that reads the aggregate's history
//   recognised(id, first)    what its first state shows, or nullopt if this request did not make it
template <class Maker>
Task<typename Maker::Made> make_once(Market& market, MadeOnce once, Maker maker) {
  constexpr int draws_max = 3;  // of an id that is taken
  const KeptDeadline deadline{once.deadline, market.now()};
  auto id = maker.draw();
  const Claim claimed = co_await claim(market, std::move(once), id.bytes());
  id = decltype(id){claimed.id};
  for (int draws = 1; draws <= draws_max; ++draws) {
    // Before asking: an order's ticket may be free again, and the order that was born under this id
    // can't be born twice.
    if (claimed.is_repeat || (claimed.has_key && draws > 1)) {
      // In his name: after a failure thousands repeat, and in one line they would share one turn.
      Piece first{.after = 0, .limit = 1, .client = "repeat of " + maker.user().text};
      const auto entries = co_await attempt(maker.history(id, std::move(first)));
      if (!entries && !is(entries.error(), Rejection::not_found))
        co_return std::unexpected{entries.error()};
      if (entries && !entries->empty())
        if (auto made = maker.recognised(id, entries->front().state)) co_return *std::move(made);
    }
    const AskOptions options{deadline.seen_at(market.now()), std::nullopt};
    auto seen = co_await attempt(maker.ask(id, options));
    if (!seen && !is(seen.error(), Rejection::already_exists))
      co_return std::unexpected{std::move(seen.error())};
    if (seen)
      if (auto made = maker.made(id, *seen)) co_return *std::move(made);
    // The id is taken: by a stranger, then another is drawn; or, under a key, by the request that
    // this one repeats, and then what that made is looked at.
    if (!claimed.has_key) id = maker.draw();
  }
  co_return rejected_as(Rejection::already_exists);
}

}  // namespace usher
