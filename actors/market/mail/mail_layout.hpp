// A mail's text in the shop's frame, as plain text and as HTML. Pure.
#pragma once

#include <string>

#include "actors/market/domain/identity/identity.hpp"
#include "actors/market/mail/mail_texts.hpp"

namespace usher {

[[nodiscard]] std::string plain_mail(const MailText& text, const MailDetails& details,
                                     const Brand& brand);
// Only a line that is an address of the shop becomes a link.
[[nodiscard]] std::string html_mail(const MailText& text, const MailDetails& details,
                                    const Brand& brand);

}  // namespace usher
