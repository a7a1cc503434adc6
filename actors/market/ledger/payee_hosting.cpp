// The rows and mail that follow from a payee's events, and the treasury's actor.
#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/outbox/mail_batch.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

std::vector<ViewRow> Hosted<Seller>::rows(const SellerId& id, const Seller::State& seller) {
  if (!seller.payouts || !seller.payouts->step) return {};
  return {{View::open_steps, owner_prefix({id.text})}};
}

void Hosted<Seller>::attach(const AttachContext& context, const SellerId& id,
                            const Seller::State* before, const std::vector<Seller::Event>& events,
                            const Seller::State&, Derived& out) {
  if (!before || !before->payouts) return;
  MailBatch mail{context, out};
  for (const Seller::Event& event : events) {
    const auto* changed = std::get_if<Seller::TransferChanged>(&event);
    if (!changed) continue;
    for (const Transfer& known : before->payouts->transfers)
      if (known.reference == changed->transfer.reference)
        mail.add({.kind = MailKind::payout_reversed,
                  .to = {id.text},
                  .title = known.reference,
                  .amount = {changed->transfer.reversed.minor - known.reversed.minor}});
  }
}

template struct Compiled<Seller>;
template struct Compiled<Treasury>;

}  // namespace usher
