#include "http/outbox/mail_view.hpp"

#include "http/front/json.hpp"

namespace usher::http {

void write_mails(JsonWriter& json, const std::vector<MailRow>& rows, TimeMs now) {
  json.array(rows, [now](JsonWriter& out, const MailRow& row) {
    const Mail::State& mail = row.state;
    out.begin_object().field("id", row.id.hex()).field("kind", usher::name_of(mail.request.kind));
    out.field("userId", mail.request.to.text).field("queuedAt", iso_time(mail.queued_at));
    if (!mail.request.about.empty())
      out.field("about", mail.request.about).field("title", mail.request.title);
    out.field("attempts", mail.attempts);
    if (!mail.error.empty()) out.field("error", mail.error);
    if (mail.outcome) out.field("outcome", usher::name_of(*mail.outcome));
    if (mail.failed_at) {
      out.field("failedAt", iso_time(*mail.failed_at));
      out.field("canResend", mail.can_be_resent(now));
    }
    out.end_object();
  });
}

}  // namespace usher::http
