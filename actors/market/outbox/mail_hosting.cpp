#include "actors/market/outbox/mail_hosting.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

std::vector<ViewRow> Hosted<Mail>::rows(const MailId& id, const Mail::State& mail) {
  ByteWriter key;
  if (mail.failed_at) {
    put(key.sorted_i64(*mail.failed_at), id);
    return {{View::failed_mail, key.take()}};
  }
  if (mail.outcome) return {};
  key.raw(outbox_lane(is_urgent(mail.request.kind))).sorted_i64(mail.due);
  put(key, id);
  return {{View::outbox, key.take()}};
}

template struct Compiled<Mail>;

}  // namespace usher
