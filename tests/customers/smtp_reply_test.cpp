#include "actors/market/mail/smtp_reply.hpp"

#include <doctest/doctest.h>

namespace smtp_reply_test {

using namespace usher;

MailError refusal(std::string_view command, std::string_view reply) {
  return read_smtp_refusal(command, reply, "Ann.Lee@example.com");
}

TEST_CASE("a refusal is final if it says that the recipient does not exist") {
  for (const std::string reply :
       {"550 5.1.1 <Ann.Lee@example.com>: Recipient address rejected", "550 No such user here",
        "550-5.2.1 This account is inactive\r\n550 5.2.1 Sorry\r\n", "556 5.1.10 Null MX",
        "550 5.5.0 Requested action not taken: mailbox unavailable", "501 Invalid address"})
    CHECK_MESSAGE(refusal("RCPT", reply).is_permanent, reply);
  CHECK(refusal("DATA", "550 5.1.1 User unknown").is_permanent);
}

TEST_CASE("a refusal of the shop, its quota or its message is never final") {
  for (const std::string command : {"AUTH", "MAIL", "RCPT", "DATA"})
    for (const std::string reply : {"554 Message rejected: daily sending quota exceeded",
                                    "550 5.4.5 Daily limit reached",
                                    "550 Domain has exceeded the max emails per hour",
                                    "552 5.3.4 Message too big",
                                    "550 5.1.1 Sender address rejected: User unknown",
                                    "554 5.7.1 Invalid signature",
                                    "550 relay not permitted",
                                    "530 Authentication required",
                                    "550 Invalid HELO name",
                                    "550 Client host not found",
                                    "450 4.1.1 User unknown",
                                    "554",
                                    "",
                                    "550 Invalid SPF record",
                                    "550 <Ann.Lee@example.com>: DKIM key not found",
                                    "550 Invalid From address",
                                    "550 No such PTR record",
                                    "550 Unknown error",
                                    "550 Recipient address rejected: invalid DMARC policy",
                                    "501 Invalid command"})
      CHECK_MESSAGE(!refusal(command, reply).is_permanent, command, " ", reply);
  CHECK_FALSE(refusal("DATA", "554 Invalid header").is_permanent);
}

TEST_CASE("a full mailbox is retried, and is no outage of the server") {
  const MailError full = refusal("RCPT", "552 5.2.2 Over quota");
  CHECK_FALSE(full.is_permanent);
  CHECK(full.is_about_recipient);
  CHECK_FALSE(refusal("RCPT", "550 Sending quota exceeded").is_about_recipient);
}

TEST_CASE("the reply is kept as one short line without addresses") {
  CHECK(refusal("RCPT", "550-No <x@y>:\r\n550 user 'ann.lee'. \x1b\xc3").what ==
        "The mail server answered 550-No [address] 550 user [address] ??");
  CHECK(refusal("DATA", std::string(5'000, '5')).what ==
        "The mail server answered " + std::string(MailError::reply_bytes_max, '5'));
}

}  // namespace smtp_reply_test
