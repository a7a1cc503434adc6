// Chooses what happens next to a sale, and waits until the shop has followed.
#include <algorithm>

#include "tests/sim/shop/judge.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

struct Choice {
  Episode episode;
  std::size_t weight;
};

// What a new refund or chargeback means depends on the money that has moved, so none is started
// while an earlier refund is on its way.
std::vector<Choice> choices_for(Shop& shop, Sale& sale) {
  if (sale.is_at_counter) return {{come_to_the_door, 2}, {refund_at_box_office, 3}, {move_seat, 1}};
  const auto& family = sale.first().family;
  const bool is_owed = std::any_of(family.begin(), family.end(), [&](const Sale* each) {
    return shop.books.owed_to_buyer(*each) > 0;
  });
  const Dispute* dispute = latest_dispute(shop, sale);
  const bool is_decided = !dispute || dispute->status > Dispute::Status::open;
  std::vector<Choice> choices{{come_to_the_door, 4}, {transfer_ticket, 2}, {give_by_link, 2}};
  if (sale.show) choices.push_back({give_address, 1});
  if (sale.show && sale.show->is_festival) choices.push_back({come_on_two_days, 3});
  // Few whole orders would otherwise have other holders at the end of a run.
  if (sale.show && shop.awaits_restart) choices.push_back({give_all_away, 6});
  if (order_of_guest(sale.buyer)) choices.push_back({add_to_account, 12});
  if (dispute && dispute->status != Dispute::Status::won) choices.push_back({decide_dispute, 12});
  if (is_owed) choices.push_back({press_for_debt, 6});
  if (sale.is_cancelled() && is_decided) choices.push_back({open_dispute, 1});
  if (is_owed || sale.is_cancelled()) return choices;
  choices.insert(choices.end(), {{resell, 22},
                                 {refund_tickets, 4},
                                 {refund_ticket_in_part, 2},
                                 {return_ticket, 4},
                                 {refund_at_the_door, 3},
                                 {refund_amount, 3},
                                 {void_tickets, 1},
                                 {move_seat, 2},
                                 {release_early, 1}});
  if (std::ranges::any_of(sale.lines, &Line::has_ended)) choices.push_back({relist_ticket, 8});
  const std::size_t risk = family.size() > 1 ? 3 : 1;
  if (is_decided)
    choices.insert(choices.end(), {{open_dispute, 3 * risk}, {refund_in_dashboard, risk}});
  return choices;
}

Episode choose(Dice& dice, const std::vector<Choice>& choices) {
  std::vector<Episode> all;
  for (const Choice& choice : choices) all.insert(all.end(), choice.weight, choice.episode);
  return dice.any_of(all);
}

// A sale that has nothing left is chosen less often.
Sale* any_idle_sale(Shop& shop) {
  for (int tries = 0; tries < 8 && !shop.first_sales.empty(); ++tries) {
    const Sale& first = *shop.dice.any_of(shop.first_sales);
    if (first.is_busy) continue;
    Sale* sale = shop.dice.any_of(first.family);
    const Dispute* dispute = latest_dispute(shop, *sale);
    const bool has_tickets =
        !sale->is_cancelled() && std::any_of(sale->lines.begin(), sale->lines.end(),
                                             [](const Line& line) { return !line.has_ended; });
    if (has_tickets || (dispute && dispute->status != Dispute::Status::won) || shop.dice.one_in(4))
      return sale;
  }
  return nullptr;
}

// The shop hears of a bounce before the next episode starts.
Story await_refunds(Shop& shop, Sale& sale) {
  if (!sale.payment || !shop.bank.has_undecided_refund(*sale.payment)) co_return Done{};
  while (shop.bank.has_undecided_refund(*sale.payment)) co_await shop.client.sleep(100);
  co_return co_await tell_shop(shop, sale, SyncTopic::refunds);
}

}  // namespace

Story play(Shop& shop, Sale& sale, Episode episode) {
  Sale& first = sale.first();
  first.is_busy = true;
  const std::set<UserId> closed_before = shop.closed_accounts;
  co_await episode(shop, sale);
  for (const Line& line : first.lines)
    if (std::exchange(line.seat->has_come_back, false))
      line.seat->is_stranded = closed_before.contains(line.seat->holder);
  const std::vector<Sale*> family = first.family;
  for (Sale* each : family) co_await await_refunds(shop, *each);
  co_await compare_holders(shop, first);
  for (Sale* each : family) {
    const Cents frozen = shop.books.frozen(*each);
    if (std::exchange(each->frozen, frozen) != frozen) each->frozen_at = shop.now();
  }
  first.is_busy = false;
  co_return Done{};
}

void play_with_all(Shop& shop, Episode episode) {
  for (Sale* first : shop.first_sales)
    if (std::ranges::contains(choices_for(shop, *first), &resell, &Choice::episode))
      shop.client.start(play(shop, *first, episode));
}

Story play_episode(Shop& shop) {
  Sale* sale = any_idle_sale(shop);
  if (!sale) co_return Done{};
  const Episode episode = choose(shop.dice, choices_for(shop, *sale));
  co_return co_await play(shop, *sale, episode);
}

}  // namespace usher::sim::shop
