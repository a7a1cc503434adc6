#include "actors/market/accounts/second_factors.hpp"

#include <liboath/oath.h>

#include <cstdlib>
#include <memory>

#include "actors/market/accounts/password.hpp"
#include "actors/market/core/sealing.hpp"
#include "base/byte_order_mark.hpp"
#include "base/hex.hpp"
#include "base/invariant.hpp"
#include "base/text.hpp"

namespace usher {
namespace second_factors {
namespace {

constexpr std::size_t secret_bytes = 20, code_digits = 6;
constexpr std::size_t recovery_bytes = 10;  // too many to guess, so they need no pause
constexpr unsigned step_s = 30;
constexpr std::size_t steps_off_max = 1;  // for a phone's clock

std::string sealing_key(std::string_view key) {
  return to_hex(hmac_of(without_bom(key), "usher second factor"));
}

std::optional<std::string> opened(const std::vector<std::string>& keys,
                                  const SecondFactor& factor) {
  for (const std::string& key : keys)
    if (auto secret = unseal(sealing_key(key), factor.sealed_secret)) return secret;
  return std::nullopt;
}

// People copy codes with the blanks and dashes that they are shown with.
std::string bare(std::string_view typed) {
  std::string code;
  for (const char c : typed)
    if (c != ' ' && c != '-') code += lower_ascii(c);
  return code;
}

std::string recovery_digest(std::string_view code) { return hmac_of("recovery code", bare(code)); }

// liboath takes the number of digits from its input, so that is checked here.
std::optional<std::uint64_t> step_of(const std::string& secret, const std::string& code,
                                     TimeMs now) {
  static const bool is_ready = oath_init() == OATH_OK;
  INVARIANT(is_ready);
  if (code.size() != code_digits || code.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  std::uint64_t step = 0;
  const int found = oath_totp_validate4(secret.data(), secret.size(), now / 1'000, step_s, 0,
                                        steps_off_max, nullptr, &step, 0, code.c_str());
  return found >= 0 ? std::optional{step} : std::nullopt;
}

}  // namespace
}  // namespace second_factors

std::string new_totp_secret() {
  return (random_salt() + random_salt()).substr(0, second_factors::secret_bytes);
}

std::string totp_secret_text(const std::string& secret) {
  char* text = nullptr;
  const int result = oath_base32_encode(secret.data(), secret.size(), &text, nullptr);
  const std::unique_ptr<char, decltype(&std::free)> owner{text, &std::free};
  INVARIANT(result == OATH_OK);
  return text;
}

std::optional<NewSecondFactor> enrol(const std::vector<std::string>& keys,
                                     const std::string& secret, std::string_view code, TimeMs now) {
  using namespace second_factors;
  const auto step = step_of(secret, bare(code), now);
  if (!step) return std::nullopt;
  NewSecondFactor made{{seal(sealing_key(keys.front()), secret), {}, *step}, {}};
  for (std::size_t i = 0; i < SecondFactor::recovery_codes; ++i) {
    constexpr std::size_t group = 5;
    std::string text = to_hex(random_salt().substr(0, recovery_bytes));
    for (std::size_t at = text.size() - group; at > 0; at -= group) text.insert(at, 1, '-');
    made.factor.recovery_digests.push_back(recovery_digest(text));
    made.recovery_codes.push_back(std::move(text));
  }
  return made;
}

Task<> use_second_factor(Invocation call, std::vector<std::string> keys, AccountKey account,
                         std::string code) {
  using namespace second_factors;
  AccountService& accounts = call.market.accounts;
  Account::UseCode use;
  if (bare(code).size() == 2 * recovery_bytes) {
    use.recovery_digest = recovery_digest(code);
  } else {
    const Account::Command count = Account::CountAttempt{};
    const auto counted = co_await accounts.ask(account, count, call.ask_options());
    const auto secret = opened(keys, counted.state->second_factor.value_or(SecondFactor{}));
    if (!secret)
      co_return rejected_as(
          Rejection::wrong_second_factor,
          phrase("The shop can no longer check your app's codes. Enter a recovery code"));
    use.step = step_of(*secret, bare(code), call.market.now()).value_or(0);
  }
  const Account::Command command = std::move(use);
  co_await accounts.ask(account, command, call.ask_options());
  co_return {};
}

}  // namespace usher
