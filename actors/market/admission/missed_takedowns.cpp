#include "actors/market/admission/missed_takedowns.hpp"

#include "actors/market/core/hosting.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/core/shard_reads.hpp"
#include "actors/market/outbox/mail_outbox.hpp"
#include "actors/runtime/projections/view_page.hpp"

namespace usher {
namespace takedown_history {
namespace {

Answered<std::optional<OrderRow>> untold_hold(const Journal& journal, const TicketId& ticket) {
  std::optional<OrderId> held;
  const auto visit = [&](const Ticket::State& before, const Ticket::Event& event,
                         const Ticket::State&) {
    if (Ticket::change_in<Ticket::TakenDown>(event) && before.hold && !before.hold->sold)
      held = before.hold->order;
  };
  if (!visit_changes<Ticket>(journal, ticket, visit)) return failed_with(Failure::unavailable);
  if (!held) return std::nullopt;
  std::optional<OrderRow> untold;
  Version version = 1;
  const auto find_end = [&](const Order::State&, const Order::Event& event,
                            const Order::State& after) {
    ++version;
    const auto* ended = std::get_if<Order::Cancelled>(&event);
    // A payment in flight outlives a takedown. If it has books, the buyer has really cancelled.
    const auto is_booked = [](const Order::Payment& each) { return each.books.has_value(); };
    if (ended && ended->reason == Order::Reason::by_buyer &&
        std::ranges::none_of(after.payments, is_booked))
      untold = OrderRow{*held, version, after};
  };
  if (!visit_changes<Order>(journal, *held, find_end)) return failed_with(Failure::unavailable);
  return untold;
}

// It follows from the order alone, so a repeat finds the mail that it has queued before.
MailId notice_id(const OrderRow& order) {
  const std::string hash = hmac_of(order.id.hex(), name_of(MailKind::hold_ended));
  return MailId::mint(order.state.ended_at, order.id.slot(), ByteReader{hash}.u64());
}

}  // namespace
}  // namespace takedown_history

Answered<Page<OrderRow>> read_missed_takedowns(const Journal& journal, const PageRequest& page,
                                               const ShardScan& scan) {
  const RowQuery query{static_cast<std::uint8_t>(View::tickets_taken_down), {}, {}};
  const auto tickets = read_view_page<Ticket, TicketRow>(journal, query, page, scan);
  if (!tickets) return std::unexpected{tickets.error()};
  Page<OrderRow> found{{}, tickets->next};
  for (std::size_t i = 0; i < tickets->rows.size(); ++i) {
    const auto order = takedown_history::untold_hold(journal, tickets->rows[i].id);
    if (!order) return std::unexpected{order.error()};
    if (*order) found.rows.push_back(**order);
    scan.set_rows(i, *order ? 1 : 0);
  }
  return found;
}

Task<> tell_of_missed_takedowns(Invocation call) {
  constexpr std::size_t tickets_per_page = 100;
  PageRequest wanted{tickets_per_page, {}, "upgrade"};
  do {
    const auto page = co_await call.market.admission.missed_takedowns(wanted);
    for (const OrderRow& order : page.rows) {
      const MailRequest notice{.kind = MailKind::hold_ended,
                               .to = order.state.buyer,
                               .about = order.id.hex(),
                               .title = order.state.ticket.title,
                               .is_late = true};
      const Mail::Command queue = Mail::Queue{notice, {}, order.id};
      co_await call.market.outbox.ask(takedown_history::notice_id(order), queue,
                                      call.ask_options());
    }
    wanted.after = page.next;
  } while (wanted.after);
  co_return {};
}

}  // namespace usher
