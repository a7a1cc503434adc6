// Recognises passwords that an attacker tries early, with the lists and patterns of zxcvbn.
#pragma once

#include <string>

namespace usher::http {

// It also counts the account's own address as known. It can take a few milliseconds.
[[nodiscard]] bool is_common_password(const std::string& password, const std::string& email);

}  // namespace usher::http
