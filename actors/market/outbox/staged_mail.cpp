#include "actors/market/core/staged_mail.hpp"

#include "actors/market/core/rows.hpp"
#include "actors/market/outbox/mail_hosting.hpp"
#include "actors/runtime/entities/transaction.hpp"
#include "actors/runtime/projections/page_of_rows.hpp"
#include "actors/runtime/shard_map.hpp"

namespace usher {

Answered<std::vector<MailRequest>> read_mail_of(const Journal& journal, const OrderId& order) {
  const ShardSet shards{ShardMap{journal.shard_count()}.shard_of(order.slot())};
  RowQuery query{static_cast<std::uint8_t>(View::mail_by_order), raw_key(order), {}};
  query.shards = &shards;
  std::vector<MailRequest> all;
  const auto is_full = [] { return false; };
  const auto take = [&](const Row&, const RowState<Mail>& mail) {
    all.push_back(mail.state.request);
  };
  if (!read_page_of<Mail>(journal, query, is_full, take)) return failed_with(Failure::unavailable);
  return all;
}

void include_new_mail(Transaction& transaction, const MailId& id) {
  transaction.include<Mail>(id, /*is_new=*/true);
}

void stage_mail(Transaction& transaction, const MailId& id, const Mail::Queue& mail, TimeMs now) {
  static_cast<void>(transaction.stage<Mail>(id, mail, now));  // Queue is never rejected
}

}  // namespace usher
