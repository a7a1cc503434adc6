#include "actors/market/outbox/mail_hosting.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

std::vector<ViewRow> Hosted<Mail>::rows(const MailId& id, const Mail::State& mail) {
  std::vector<ViewRow> rows;
  if (mail.order) rows.push_back({View::mail_by_order, raw_key(*mail.order) + raw_key(id)});
  ByteWriter key;
  if (mail.failed_at) {
    put(key.sorted_i64(*mail.failed_at), id);
    rows.push_back({View::failed_mail, key.take()});
  } else if (!mail.outcome) {
    put(key.raw(outbox_lane(lane_of(mail.request))).sorted_i64(mail.due), id);
    rows.push_back({View::outbox, key.take()});
  }
  return rows;
}

template struct Compiled<Mail>;

}  // namespace usher
