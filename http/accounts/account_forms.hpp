// The addresses, passwords and codes with which somebody signs up or proves who they are.
#pragma once

#include <string>

#include "http/core/form.hpp"

namespace usher::http {

struct Credentials {
  std::string email;  // as typed, in normal form
  Email account;      // its name
  // The name that was given to it before names followed Unicode; mostly the same.
  Email former_account;
  std::string password;  // in normal form
  // As typed: what was hashed before passwords were put in normal form. Mostly the same.
  std::string former_password;
};

// {email, password}
extern const Form<Credentials> sign_up_form;
extern const Form<Credentials> sign_in_form;

// These set only the password.
extern const Form<Credentials> new_password_form;      // {password}, with the rules of signing up
extern const Form<Credentials> password_form;          // {password}
extern const Form<Credentials> current_password_form;  // {currentPassword}

extern const Form<std::string> second_factor_form;  // {secondFactor?}. It never fails

// Whether a new account may have this address, which is_email() has accepted.
[[nodiscard]] bool can_name_account(const std::string& email);

}  // namespace usher::http
