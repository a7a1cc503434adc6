#include "actors/market/mail/smtp_reply.hpp"

#include <algorithm>
#include <initializer_list>
#include <sstream>

#include "base/text.hpp"

namespace usher {
namespace smtp_reply {
namespace {

using Words = std::initializer_list<std::string_view>;

std::string lower_case(std::string_view text) {
  std::string lower{text};
  for (char& c : lower) c = lower_ascii(c);
  return lower;
}

bool mentions(std::string_view text, Words words) {
  return std::any_of(words.begin(), words.end(), [text](auto word) { return text.contains(word); });
}

// One line of ASCII. A server may quote the recipient with or without the domain.
std::string masked(std::string_view reply, std::string_view recipient) {
  const std::string local_part = lower_case(recipient.substr(0, recipient.rfind('@')));
  const auto bare = [](std::string_view word) { return trimmed(word, "<>()[]\"'.,:;"); };
  const auto is_of_recipient = [&](const std::string& word) {
    std::istringstream pieces{local_part};  // a quoted local part may contain spaces
    for (std::string piece; pieces >> piece;)
      if (bare(piece) == bare(word)) return true;
    return false;
  };
  std::string text;
  std::istringstream words{std::string{reply}};
  for (std::string word; text.size() < MailError::reply_bytes_max && words >> word;) {
    if (word.contains('@') || is_of_recipient(lower_case(word))) word = "[address]";
    text += text.empty() ? word : ' ' + word;
  }
  text.resize(std::min(text.size(), MailError::reply_bytes_max));
  for (char& c : text)
    if (c < ' ' || c > '~') c = '?';
  return text;
}

}  // namespace
}  // namespace smtp_reply

MailError read_smtp_refusal(std::string_view command, std::string_view reply,
                            std::string_view recipient) {
  using smtp_reply::mentions;
  const std::string shown = smtp_reply::masked(reply, recipient);
  const std::string text = smtp_reply::lower_case(shown) + ' ';
  // The enhanced status code of RFC 3463, if the server sends one.
  const std::string status =
      text.size() > 4 ? text.substr(4, text.find(' ', 4) - 4) : std::string{};
  const auto has_status = [&status](smtp_reply::Words codes) {
    return std::ranges::contains(codes, status);
  };

  const bool is_rcpt = command == "RCPT";
  const bool may_blame_us =
      status.starts_with("5.7.") ||
      mentions(text, {"sender",      "sending", "relay",  "quota",      "limit",     "exceeded",
                      " rate ",      "helo",    "host",   "auth",       "your ",     "spf",
                      "dkim",        "dmarc",   "dns",    "ptr",        "reverse",   " from ",
                      "return-path", "spam",    "policy", "reputation", "blacklist", "blocklist"});
  const bool has_no_mailbox =
      has_status({"5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"}) ||
      (is_rcpt && mentions(text, {"user", "recipient", "mailbox", "address", "account"}) &&
       mentions(text, {"unknown", "no such", "not exist", "not found", "invalid",
                       "mailbox unavailable"}));
  const bool is_permanent =
      text.starts_with('5') && (is_rcpt || command == "DATA") && has_no_mailbox && !may_blame_us;
  const bool is_mailbox_full = has_status({"4.2.2", "5.2.2"});
  return {"The mail server answered " + shown, is_permanent,
          is_permanent || is_mailbox_full || (is_rcpt && !may_blame_us)};
}

}  // namespace usher
