#include "actors/market/migration/migration.hpp"

#include "actors/market/migration/missed_edits.hpp"
#include "actors/market/migration/old_books.hpp"
#include "base/log/log.hpp"

namespace usher {

Task<Migrations> migrate(Invocation call, Migrations wanted, std::stop_token stop) {
  Migrations done;
  if (wanted.search && !stop.stop_requested()) {
    const auto shows = co_await attempt(catch_up_shows(call));
    const auto resales = co_await attempt(review_unpaid_resales(call));
    done.search = shows.has_value() && resales.has_value();
  }
  if (wanted.opening_balances && !stop.stop_requested()) {
    const auto opened = co_await attempt(open_old_books(call));
    if (opened) log::info("opened the books of earlier orders", {{"orders", *opened}});
    done.opening_balances = opened.has_value();
  }
  co_return done;
}

}  // namespace usher
