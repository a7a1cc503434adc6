// Recognises passwords that an attacker tries early, with the lists and patterns of zxcvbn.
#include <zxcvbn.h>

#include <array>

#include "http/core/validation.hpp"

namespace usher::http {

bool is_common_password(const std::string& password, const std::string& email) {
  constexpr double bits_min = 20;               // about a million guesses
  constexpr std::size_t judged_bytes_max = 64;  // the work grows faster than the length
  const std::string name = email.substr(0, email.rfind('@'));
  std::array<const char*, 3> known{email.empty() ? nullptr : email.c_str(), name.c_str(), nullptr};
  return ZxcvbnMatch(password.substr(0, judged_bytes_max).c_str(), known.data(), nullptr) <
         bits_min;
}

}  // namespace usher::http
