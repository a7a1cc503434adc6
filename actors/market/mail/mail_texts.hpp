// The subject and text of each kind of mail. Pure.
#pragma once

#include <string>

#include "actors/market/domain/accounts/mail.hpp"

namespace usher {

struct MailText {
  std::string subject;
  std::string body;
};

struct MailDetails {
  std::string public_url;
  std::string amount;  // with its currency
  std::string token;   // for the kinds that carry a link token
  bool has_pdf = false;
};

[[nodiscard]] MailText mail_text(const MailRequest& request, const MailDetails& details);

}  // namespace usher
