// The operator's work on a restored shop.
#include <atomic>
#include <set>

#include "actors/market/ledger/reconciliation_run.hpp"
#include "tests/sim/shop/people.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop {

Story repeat_cancellations(Shop& shop) {
  for (const ShowFacts& show : shop.books.shows) {
    if (!show.is_cancelled) continue;
    const Show::Command cancel = Show::MoveTo{show.seller, Show::Stage::cancelled};
    co_await attempt(shop.client.call(show.seller, request::change_show, show.id, cancel));
  }
  co_return co_await theatre::cancel_nights_again(shop);
}

Story lift_restored_blocks(Shop& shop) {
  for (const Person& person : shop.people) {
    const Account::Command lift = Account::Update{person.id, Account::Change::unblock};
    co_await attempt(shop.client.call(the_operator, request::change_account, person.id, lift));
  }
  co_return Done{};
}

Story undo_restored_scans(Shop& shop) {
  std::set<TicketId> used;
  for (const Seat& seat : shop.books.seats)
    if (seat.is_used) used.insert(seat.ticket);
  for (const Seat& seat : shop.books.seats)
    for (int day = 0; day < 2 && seat.was_used && !used.contains(seat.ticket); ++day)
      co_await take_scan_back(shop, seat);
  co_return Done{};
}

ReconciliationStatus reconcile_restored_shop(Shop& shop) {
  constexpr DurationMs window_ms = DurationMs{30} * 86'400'000;
  const std::atomic<bool> stopping{false};
  return reconcile({*shop.market(), shop.bank, usd, window_ms, RunStarter::operator_of_only_copy,
                    stopping, [](const ReconciliationStatus&) {}, [&shop] { shop.tick(); }});
}

}  // namespace usher::sim::shop
