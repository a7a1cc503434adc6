#include "actors/market/core/staged_mail.hpp"

#include "actors/market/core/rows.hpp"
#include "actors/market/core/shard_reads.hpp"
#include "actors/market/outbox/mail_hosting.hpp"
#include "actors/runtime/entities/transaction.hpp"

namespace usher {

Answered<std::vector<MailRequest>> read_mail_of(const Journal& journal, const OrderId& order) {
  std::vector<MailRequest> all;
  const auto take = [&](const MailId&, const Mail::State& mail) { all.push_back(mail.request); };
  if (!visit_slot_rows<Mail>(journal, order.slot(), View::mail_by_order, raw_key(order), take))
    return failed_with(Failure::unavailable);
  return all;
}

void include_new_mail(Transaction& transaction, const MailId& id) {
  transaction.include<Mail>(id, /*is_new=*/true);
}

void stage_mail(Transaction& transaction, const MailId& id, const Mail::Queue& mail, TimeMs now) {
  static_cast<void>(transaction.stage<Mail>(id, mail, now));  // Queue is never rejected
}

}  // namespace usher
