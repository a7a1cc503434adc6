// A mail with an optional HTML version and PDF, in RFC 5322 and MIME form. Pure.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/ids.hpp"

namespace usher {

struct MailMessage {
  std::string id;    // letters and digits; the same for every attempt
  std::string from;  // both as smtp_address() returns them
  std::string to;
  TimeMs date = 0;
  std::string subject;  // any UTF-8
  std::string text;     // any UTF-8; lines end with \n
  std::string pdf = {};
  std::string from_name = {};  // any UTF-8; may be empty
  std::string reply_to = {};   // like `from`; may be empty
  std::string html = {};
  std::string calendar = {};             // an iCalendar file, which needs `pdf`
  std::string pdf_name = "tickets.pdf";  // letters, dashes and dots
};

[[nodiscard]] std::string to_mime(const MailMessage& message);

// With its domain in ASCII. nullopt if it cannot safely be used in a header or an SMTP command.
[[nodiscard]] std::optional<std::string> smtp_address(std::string_view address);

// Replaces control characters with spaces, and cuts the text after `characters_max`.
[[nodiscard]] std::string single_line(std::string_view text, std::size_t characters_max);

}  // namespace usher
