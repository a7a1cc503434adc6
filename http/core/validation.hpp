// The shop's limits on request bodies, and the rules of e-mail addresses and passwords.
#pragma once

#include <cstddef>
#include <expected>
#include <string>
#include <string_view>

#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/money.hpp"
#include "http/front/errors.hpp"

namespace usher::http {

struct ValidationLimits {
  std::size_t password_length_min = 4;   // characters
  std::size_t password_length_max = 20;  // characters
  std::size_t title_length_max = 200;    // characters
  bool any_title = false;                // also blanks, and what has no place in a line
  // In the smallest unit of `currency`. What the gateway could not charge is refused here.
  Currency currency = usd;
  std::int64_t price_minor_min = 1;
  std::int64_t price_minor_max = 100'000'000;
  std::int64_t price_minor_step = 1;  // a price is a multiple of it
  std::size_t card_token_bytes_max = 512;
  bool explains_price_notation = false;  // false: "19,99" gets the course's message
  bool refuses_common_passwords = false;
  bool makes_payouts = false;  // then nothing is paid later online, and a resale has no fee
};

template <class T>
using Validated = std::expected<T, Complaints>;

// Neither trimmed nor changed before: blanks around it are wrong. International addresses are
// right, a domain without a dot is not.
[[nodiscard]] bool is_email(std::string_view text);
// The stream and the slot of an account follow from its name, so a name once given stays.
// account_name: as base/text says, in the local part as well, as no provider tells its cases apart.
[[nodiscard]] Email account_name(std::string_view email);
// Until 26 November 2026: only ASCII letters were put in lower case. Accounts that were made then
// are found by it.
[[nodiscard]] Email former_account_name(std::string_view email);

// Recognises passwords that an attacker tries early, with the lists and patterns of zxcvbn.
// It also counts the account's own address as known. It can take a few milliseconds.
[[nodiscard]] bool is_common_password(const std::string& password, const std::string& email);

// A constant-time check that runs before normalization. One normalized character comes from at most
// four code points of at most four bytes each.
[[nodiscard]] inline bool cannot_fit(std::string_view text, std::size_t characters_max) {
  constexpr std::size_t bytes_per_character_max = 16;
  return text.size() > bytes_per_character_max * characters_max;
}

}  // namespace usher::http
