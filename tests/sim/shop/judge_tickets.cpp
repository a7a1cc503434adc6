// Tickets, orders, places and mail.
#include <algorithm>
#include <limits>
#include <set>

#include "actors/market/domain/sales/handbacks.hpp"
#include "tests/sim/shop/judge.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop {
namespace {

constexpr int polls_max = 60;
constexpr DurationMs poll_ms = 250;

// Empty if they agree. A code that the books leave blank is taken from the shop, if it is new.
std::string difference_of(Seat& seat, const Ticket::State& ticket) {
  const Sale& last = *seat.chain.back();
  const auto code = ticket.valid_code();
  const Ticket::Hold* sale = code ? ticket.sale() : nullptr;
  if (!JudgesBooks::admits(seat)) {
    const auto& family = seat.chain.front()->family;
    const bool is_ours = sale && std::any_of(family.begin(), family.end(), [&](const Sale* each) {
                           return each->id == sale->order;
                         });
    return is_ours ? "is still valid" : "";
  }
  if (!sale) return "is void";
  if (sale->order != last.id) return "belongs to order " + sale->order.hex();
  if (sale->holder.value_or(last.buyer) != seat.holder) return "has another holder";
  if (ticket.admission.has_value() != seat.is_used) return "differs in its admission";
  if (seat.codes.back() == CodeId{} && !std::ranges::contains(seat.codes, code))
    seat.codes.back() = *code;
  return code == seat.codes.back() ? "" : "has another code";
}

bool has_followed(const Sale& sale, const Order::State& order) {
  return !order.awaits_clearing() &&
         std::all_of(sale.lines.begin(), sale.lines.end(), [&](const Line& line) {
           return (line.resale != nullptr) == (order.find_resale(line.ticket) != nullptr);
         });
}

Story find_difference(Shop& shop, Sale& first, std::string& difference) {
  for (const Sale* sale : first.family) {
    const auto order =
        co_await attempt(shop.client.call(the_operator, request::read_order, sale->id));
    if (has_followed(*sale, *order.value().state)) continue;
    difference = "order " + sale->id.hex() + " has not followed its tickets";
    co_return Done{};
  }
  for (const Line& line : first.lines) {
    const auto ticket =
        co_await attempt(shop.client.call(the_operator, request::read_ticket, line.ticket));
    const std::string wrong = difference_of(*line.seat, *ticket.value().state);
    if (!wrong.empty()) difference = "ticket " + line.ticket.hex() + " " + wrong;
  }
  co_return Done{};
}

Story try_codes(Shop& shop, TicketId ticket, std::vector<const Seat*> seats) {
  int sold = 0;
  int valid = 0;
  for (const Seat* seat : seats) {
    sold += JudgesBooks::admits(*seat) ? 1 : 0;
    const UserId seller = seat->chain.front()->payee;
    for (const CodeId& code : seat->codes) {
      const Ticket::Command check_in = Ticket::CheckIn{{seller}, code, {shop.new_id<ScanId>()}};
      const auto scanned =
          co_await attempt(shop.client.call(seller, request::change_ticket, ticket, check_in));
      valid += scanned ? 1 : 0;
    }
  }
  shop.expect(sold <= 1, "holders", "ticket " + ticket.hex() + " is sold twice");
  shop.expect(valid == sold, "door",
              "ticket " + ticket.hex() + " has " + std::to_string(valid) + " valid codes" +
                  shop.notes[seats.back()->chain.front()->id]);
  co_return Done{};
}

bool has_lines_of(const Sale& sale, const Order::State& order) {
  const auto items = order.items();
  return std::equal(
      items.begin(), items.end(), sale.lines.begin(), sale.lines.end(),
      [](const LineItem& item, const Line& line) { return item.ticket == line.ticket; });
}

bool is_about_theatre(const Shop& shop, const MailRequest& mail) {
  return shop.theatre.has_person(mail.to) ||
         shop.theatre.purchases.contains(OrderId::parse(mail.about).value());
}

bool is_about_cancelled_show(const Shop& shop, const std::string& about) {
  const Slot slot = OrderId::parse(about).value().slot();
  return std::any_of(shop.books.shows.begin(), shop.books.shows.end(), [&](const ShowFacts& show) {
    return show.is_cancelled && show.id.slot() == slot;
  });
}

}  // namespace

// A cancellation reaches the tickets in its own time, so try_every_code checks those.
Story compare_holders(Shop& shop, Sale& first) {
  std::string difference;
  for (int polls = 0; polls < polls_max; ++polls) {
    difference.clear();
    if (!first.is_cancelled()) co_await find_difference(shop, first, difference);
    if (difference.empty()) break;
    co_await shop.client.sleep(poll_ms);
  }
  shop.expect(difference.empty(), "holders", difference + shop.notes[first.id]);
  co_return Done{};
}

Story try_every_code(Shop& shop) {
  std::map<TicketId, std::vector<const Seat*>> by_ticket;
  for (const Seat& seat : shop.books.seats) by_ticket[seat.ticket].push_back(&seat);
  for (const auto& [ticket, seats] : by_ticket) shop.client.start(try_codes(shop, ticket, seats));
  co_return Done{};
}

Story compare_orders(Shop& shop) {
  const auto page = co_await attempt(shop.client.call(the_operator, request::all_orders));
  std::size_t found = 0;
  for (const OrderRow& row : page.value().rows) {
    if (theatre::is_of_theatre(shop, row)) continue;
    ++found;
    const std::string name = "order " + row.id.hex();
    const auto known = shop.books.sales.find(row.id);
    shop.expect(known != shop.books.sales.end(), "orders", name + " exists, but was refused");
    if (known == shop.books.sales.end()) continue;
    const Sale& sale = known->second;
    const auto status = sale.is_paid ? Order::Status::complete : Order::Status::cancelled;
    shop.expect(row.state.status == status, "orders",
                name + " has not ended as its buyer was told");
    shop.expect(has_lines_of(sale, row.state), "orders", name + " has other tickets");
    if (row.state.is_called_off) shop.count("called off");
  }
  shop.expect(found == shop.books.sales.size(), "orders", "an acknowledged order is lost");
  for (const auto& [payment, charge] : shop.bank.ledger) {
    shop.expect(charge.is_final(), "orders", "intent " + charge.intent.id + " is still payable");
    shop.expect(
        shop.books.sales.contains(charge.order) || shop.theatre.purchases.contains(charge.order),
        "orders", "an intent has no order");
  }
  co_return Done{};
}

Story compare_availability(Shop& shop) {
  const Allocator::Command read = Allocator::ReadAvailability{};
  for (const ShowFacts& show : shop.books.shows) {
    const auto answer =
        co_await attempt(shop.client.call(the_operator, request::allocate, show.id, read));
    const QuotaCounts& counts = answer.value().state->availability.total;
    std::uint64_t sold = 0;
    for (const Seat& seat : shop.books.seats)
      if (seat.chain.front()->show == &show && JudgesBooks::admits(seat)) ++sold;
    shop.expect(counts.held == 0, "places", "a seat is stranded");
    shop.expect(show.is_cancelled || counts.sold == sold, "places",
                "the allocator counts " + std::to_string(counts.sold) + " sold instead of " +
                    std::to_string(sold));
  }
  co_return Done{};
}

Story compare_stranded_tickets(Shop& shop) {
  const auto page =
      co_await attempt(shop.client.call(the_operator, request::money_list, MoneyList::stranded));
  std::set<TicketId> listed;
  for (const OrderRow& row : page.value().rows)
    for (const Handback& each : stranded_tickets(row.state)) {
      listed.insert(each.ticket);
      shop.expect(shop.closed_accounts.contains(each.holder), "lists",
                  "ticket " + each.ticket.hex() + " is listed although its holder has an account");
    }
  for (const Seat& seat : shop.books.seats) {
    if (!seat.is_stranded || seat.was_used || !JudgesBooks::admits(seat)) continue;
    shop.count("stranded");
    shop.expect(listed.contains(seat.ticket), "lists",
                "the operator is not shown the stranded ticket " + seat.ticket.hex() +
                    shop.notes[seat.chain.front()->id]);
  }
  co_return Done{};
}

// What people hear about a cancelled show depends on how far the cancellation had come.
void compare_mail(Shop& shop) {
  const std::set kinds{MailKind::confirmation, MailKind::transfer_received,
                       MailKind::voided,       MailKind::resale_undone,
                       MailKind::dispute_lost, MailKind::ticket_reinstated,
                       MailKind::seats_moved,  MailKind::charged_back,
                       MailKind::dispute_won,  MailKind::chargeback_reversed};
  auto missing = shop.books.mails;
  for (const auto& [id, mail] : shop.sent_mails)
    if ((kinds.contains(mail.kind) || mail.is_appeal) && !is_about_theatre(shop, mail))
      --missing[{mail.kind, mail.to, mail.about}];
  for (const auto& [key, count] : missing) {
    const auto& [kind, to, about] = key;
    shop.expect(count == 0 || is_about_cancelled_show(shop, about), "mail",
                "the mail " + std::string{name_of(kind)} + " about " + about +
                    (count > 0 ? " is missing" : " was sent once too often"));
  }
  for (const auto& [id, sale] : shop.books.sales)
    for (const Line& line : sale.lines) {
      const Cents cover = shop.books.cover(sale, line);
      const auto names_cover = [&](const auto& sent) {
        const auto& mail = sent.second;
        return mail.kind == MailKind::proceeds_withheld && mail.to == line.resale->payee &&
               mail.about == line.resale->id.hex() && mail.amount.minor == cover;
      };
      shop.expect(
          cover <= 0 || std::ranges::any_of(shop.sent_mails, names_cover), "mail",
          "no reseller was told of the " + std::to_string(cover) + " that cover order " + id.hex());
    }
}

void expect_no_reminders(Shop& shop) {
  for (ShardNumber shard = 0; shard < MovingCluster::shard_count; ++shard) {
    const NodeNumber leader = shop.cluster.leader_of(shard);  // a replica may still be copying
    if (!shop.restored && leader == 0) continue;
    const Journal& journal =
        shop.restored ? shop.restored->journal() : *shop.cluster.at(leader).journal;
    const auto left = journal.read_reminders(shard, {}, std::numeric_limits<TimeMs>::max(), 1);
    for (const ReminderKey& key : left.value())
      shop.expect(
          false, "reminders",
          "reminder " + std::to_string(key.name) + " of " + to_hex(key.stream) + " is left");
  }
}

}  // namespace usher::sim::shop
