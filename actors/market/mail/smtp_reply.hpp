// What a mail server's refusal means for a mail. Pure.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace usher {

struct MailError {
  static constexpr std::size_t reply_bytes_max = 300;

  std::string what;                 // never contains an address
  bool is_permanent = false;        // the recipient does not exist, so no retry can succeed
  bool is_about_recipient = false;  // so the server itself works
};

// `reply` has the lines of a 4xx or 5xx reply to `command`, which is "DATA" for the message too.
// A reply that does not clearly blame the recipient is never permanent: servers also use 5xx for
// the sender's quota, a missing login and a refusal to relay.
[[nodiscard]] MailError read_smtp_refusal(std::string_view command, std::string_view reply,
                                          std::string_view recipient);

}  // namespace usher
