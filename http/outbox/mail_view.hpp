// Mail as the operator and the box office see it: without its address and its text.
#pragma once

#include <vector>

#include "actors/market/outbox/mail_outbox.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

void write_mails(JsonWriter& json, const std::vector<MailRow>& rows, TimeMs now);

}  // namespace usher::http
