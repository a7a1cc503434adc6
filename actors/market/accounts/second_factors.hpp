// Setting up a second factor, and checking its codes. The first of `keys` seals a secret, and any
// of them opens one.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/market.hpp"

namespace usher {

[[nodiscard]] std::string new_totp_secret();
// In Base32, as authenticator apps take it.
[[nodiscard]] std::string totp_secret_text(const std::string& secret);

struct NewSecondFactor {
  SecondFactor factor;
  std::vector<std::string> recovery_codes;  // shown once, and stored only as digests
};
// nullopt unless `code` shows that the user's app has the secret. That code is then used up.
[[nodiscard]] std::optional<NewSecondFactor> enrol(const std::vector<std::string>& keys,
                                                   const std::string& secret, std::string_view code,
                                                   TimeMs now);

// Uses up a code from the app or a recovery code. Rejections: wrong_second_factor and
// second_factor_paused.
Task<> use_second_factor(Invocation call, std::vector<std::string> keys, AccountKey account,
                         std::string code);

}  // namespace usher
