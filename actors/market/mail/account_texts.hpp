// The texts of mail about an account, an organisation or the shop itself.
#pragma once

#include "actors/market/mail/mail_texts.hpp"

namespace usher {

// Only for those kinds. mail_text() takes every kind.
[[nodiscard]] MailText account_text(const MailRequest& request, const MailDetails& details);

}  // namespace usher
