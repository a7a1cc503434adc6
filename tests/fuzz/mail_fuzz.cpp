// No input passes as a link or place token, and no text changes the structure of a mail.
// A server's reply is kept as one short line without an address.
#include <algorithm>
#include <cstdlib>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"
#include "actors/market/mail/mime.hpp"
#include "actors/market/mail/smtp_reply.hpp"
#include "tests/fuzz/target.hpp"

namespace mail_fuzz {

namespace {

using namespace usher;

void demand(bool holds) {
  if (!holds) std::abort();
}

std::size_t occurrences(std::string_view text, std::string_view part) {
  std::size_t count = 0;
  for (auto at = text.find(part); at != std::string_view::npos; at = text.find(part, at + 1))
    ++count;
  return count;
}

template <class A>
void check_round_trip(const std::string& input) {
  if (const auto state = decode_state<A>(input)) demand(encode_state(*state) == input);
  if (const auto command = decode_command<A>(input)) demand(encode_command(*command) == input);
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string input{reinterpret_cast<const char*>(data), size};
  demand(!read_link_token("key", MailKind::reset_password, input, 0));
  demand(!read_place_token(place_key("key", 1), input, 0));
  check_round_trip<Mail>(input);
  check_round_trip<AuditEntry>(input);
  check_round_trip<WaitingRoom>(input);

  const std::string mail =
      to_mime({"1", "a@example.com", smtp_address(input).value_or("b@example.com"), 0, input, input,
               "pdf", input});
  const std::string head = mail.substr(0, mail.find("\r\n\r\n") + 2);
  constexpr std::size_t headers = 8, boundaries = 3;
  demand(occurrences(head, "\n") - occurrences(head, "\n ") == headers);
  demand(occurrences(mail, "\n--") == boundaries);
  demand(occurrences(mail, "\r") == occurrences(mail, "\r\n") &&
         occurrences(mail, "\n") == occurrences(mail, "\r\n"));

  const MailError error = read_smtp_refusal("RCPT", input, "ann@example.com");
  const std::size_t prefix = read_smtp_refusal("RCPT", "", "ann@example.com").what.size();
  demand(error.what.size() <= prefix + MailError::reply_bytes_max);
  demand(std::all_of(error.what.begin(), error.what.end(),
                     [](char c) { return c >= ' ' && c <= '~' && c != '@'; }));
  demand(!error.is_permanent || error.what[prefix] == '5');
  demand(!read_smtp_refusal("MAIL", input, input).is_permanent);
  return 0;
}

const usher::fuzz::Target registration{"mail", test_one_input};

}  // namespace mail_fuzz
