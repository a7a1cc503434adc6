// Below cluster version 13, release 0.3.0 must be able to read the journal, so it cannot store the
// newer kinds of mail. The clearing that opens an order's books finds in its tickets' histories
// what their holders were not told, and commits it in the same append.
#include <caf/event_based_actor.hpp>
#include <functional>
#include <memory>
#include <utility>

#include "actors/market/core/hosting.hpp"
#include "actors/market/core/shard_reads.hpp"
#include "actors/market/core/staged_mail.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/shows/allocation/clearing_batch.hpp"

namespace usher {
namespace {

// A withdrawn offer is no news once its holder has used, passed on or offered the ticket again.
Answered<std::optional<MailRequest>> last_notice_of_sale(const Journal& journal,
                                                         const OrderId& order, const TicketId& id) {
  std::optional<MailRequest> voided;
  std::optional<MailRequest> withdrawn;
  const auto visit = [&](const Ticket::State& before, const Ticket::Event& event,
                         const Ticket::State& after) {
    const Ticket::Hold* sale = before.sale();
    if (!sale || sale->order != order || !sale->holder) return;
    const auto notice = [&](MailKind kind) {
      return MailRequest{.kind = kind,
                         .to = *sale->holder,
                         .about = id.hex(),
                         .title = after.listing.title,
                         .is_late = true};
    };
    if (Ticket::voids_transfer(before, after)) voided = notice(MailKind::ticket_voided);
    if (Ticket::caps_offer(before, event)) withdrawn = notice(MailKind::resale_ended);
    if (!after.valid_code() || after.sale()->holder != sale->holder ||
        Ticket::change_in<Ticket::ResaleOffered>(event) || after.admission)
      withdrawn.reset();
  };
  if (!visit_changes<Ticket>(journal, id, visit)) return failed_with(Failure::unavailable);
  return voided ? voided : withdrawn;
}

Answered<std::vector<MailRequest>> read_missed_mail(const Journal& journal, const OrderId& id,
                                                    const Order::State& order) {
  std::vector<MailRequest> missed;
  for (const LineItem& line : order.items()) {
    const auto notice = last_notice_of_sale(journal, id, line.ticket);
    if (!notice) return std::unexpected{notice.error()};
    if (*notice) missed.push_back(**notice);
  }
  if (missed.empty()) return missed;

  // A ticket that changed between the upgrade and the opening has queued its own mail.
  const auto queued = read_mail_of(journal, id);
  if (!queued) return std::unexpected{queued.error()};
  for (const MailRequest& known : *queued)
    std::erase_if(missed, [&](const MailRequest& each) {
      return each.kind == known.kind && each.about == known.about;
    });
  return missed;
}

}  // namespace

void ClearingBatch::include_missed_notices() {
  const TimeMs now = runtime_.clock.now_ms();
  std::map<OrderId, OrderState> unopened;
  for (const OrderId& id : orders_)
    if (const OrderState found = order(id); found && !has_books(*found)) unopened[id] = found;
  const bool sends_mail = runtime_.options.attaches;
  if (unopened.empty() || !sends_mail ||
      (stock_ && now >= stock_->inventory.show().details.occasion().end()))
    return clear_and_commit();

  const auto missed = std::make_shared<MissedMail>();
  Job job{[missed, unopened, now, &journal = runtime_.journal] {
    for (const auto& [id, state] : unopened) {
      const auto requests = read_missed_mail(journal, id, *state);
      if (!requests) return caf::make_message(false);
      for (const MailRequest& request : *requests) {
        const auto origin = std::hash<std::string>{}(id.hex() + request.about);
        (*missed)[MailId::mint(now, id.slot(), origin)] = {request, {}, id};
      }
    }
    return caf::make_message(true);
  }};
  const auto include_all = [this, missed](bool is_read) {
    if (!is_read) return fail(Failure::unavailable);
    missed_ = std::move(*missed);
    for (const auto& [id, queue] : missed_) include_new_mail(transaction_, id);
    acquire_then(&ClearingBatch::clear_and_commit);
  };
  coordinator_->request(runtime_.duty, caf::infinite, std::move(job))
      .then(include_all, [this](const caf::error&) { fail(Failure::overloaded); });
}

void ClearingBatch::stage_missed_notices() {
  for (const auto& [id, queue] : missed_) {
    // This clearing may have made the ticket valid again, after a win on appeal.
    const TicketId about = TicketId::parse(queue.request.about).value();
    const bool is_valid = tickets_.contains(about) && ticket(about)->valid_code() &&
                          ticket(about)->sale()->order == queue.order;
    if (queue.request.kind != MailKind::ticket_voided || !is_valid)
      stage_mail(transaction_, id, queue, now_);
  }
}

}  // namespace usher
