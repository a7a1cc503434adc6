#include "actors/market/ledger/treasury_hosting.hpp"

#include "actors/market/outbox/mail_batch.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

void Hosted<Treasury>::attach(const AttachContext& context, const TreasuryId&,
                              const Treasury::State*, const std::vector<Treasury::Event>& events,
                              const Treasury::State&, Derived& out) {
  MailBatch mail{context, out};
  for (const Treasury::Event& event : events) {
    const auto* lost = std::get_if<Treasury::PaymentLost>(&event);
    if (!lost || (lost->payment.buyer.text.empty() && !lost->payment.address)) continue;
    const Treasury::LostPayment& payment = lost->payment;
    mail.add({.kind = MailKind::payment_returned,
              .to = payment.buyer,
              .title = payment.title,
              .amount = payment.amount,
              .address = payment.address});
  }
}

template struct Compiled<Treasury>;

}  // namespace usher
