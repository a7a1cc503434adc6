#include "http/accounts/account_forms.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"
#include "http/front/text.hpp"

namespace usher::http {
namespace account_forms {
namespace {

constexpr std::size_t account_name_bytes_max = 399;  // what the name of a stream has room for

// The largest value of accounts.password_length_max. Sign-in cannot use the configured value, which
// may have been higher when the account was created.
constexpr std::size_t any_password_length_max = 1'024;

std::string_view domain_of(std::string_view email) {
  return email.substr(std::min(email.rfind('@'), email.size() - 1) + 1);
}

void read_email(bool is_new, const FormField& field, Credentials& credentials) {
  const std::string email = field.text_or_number();
  if (!is_email(email) || (is_new && !can_name_account(email)))
    return field.report(code::invalid_email, phrase("Email must be valid"));
  credentials.email = normal_form(email);
  credentials.account = account_name(email);
  credentials.former_account = former_account_name(email);
}

void read_new_password(const FormField& field, Credentials& credentials) {
  const ValidationLimits& limits = field.limits();
  const std::string& typed = credentials.former_password = without_blanks(field.text_or_number());
  credentials.password = cannot_fit(typed, limits.password_length_max) ? typed : normal_form(typed);
  const std::size_t length = count_code_points(credentials.password);
  if (length < limits.password_length_min || length > limits.password_length_max)
    field.report(code::invalid_password,
                 phrase("Password must be between {0} and {1} characters",
                        limits.password_length_min, limits.password_length_max));
  else if (limits.refuses_common_passwords && is_common_password(typed, credentials.email))
    field.report(
        code::common_password,
        phrase("This password is too common or too easy to guess. Try a few unrelated words"));
}

// At sign-in, the error of a wrong password names no field.
void read_password(bool is_sign_in, const FormField& field, Credentials& credentials) {
  const std::string& typed = credentials.former_password = without_blanks(field.text_or_number());
  if (typed.empty())
    field.report(code::password_required, phrase("You must supply a password"));
  else if (!cannot_fit(typed, any_password_length_max))
    credentials.password = normal_form(typed);
  else if (!field.has_form_failed())
    (is_sign_in ? field.as_root() : field)
        .report(code::invalid_credentials, phrase("Invalid credentials"));
}

Form<Credentials> password_in(std::string_view field) {
  return {std::nullopt, {{field, std::bind_front(read_password, /*is_sign_in=*/false)}}};
}

}  // namespace
}  // namespace account_forms

// An address with invisible characters would look like another, one with a broken label reaches
// nobody, and Punycode can make a name too long to store.
bool can_name_account(const std::string& email) {
  return !has_invisible(email) && !has_broken_label(account_forms::domain_of(email)) &&
         account_name(email).text.size() <= account_forms::account_name_bytes_max;
}

const Form<Credentials> new_password_form{std::nullopt,
                                          {{"password", account_forms::read_new_password}}};

const Form<Credentials> sign_up_form{
    std::nullopt,
    {{"email", std::bind_front(account_forms::read_email, /*is_new=*/true)}, new_password_form}};

const Form<Credentials> sign_in_form{
    std::nullopt,
    {{"email", std::bind_front(account_forms::read_email, /*is_new=*/false)},
     {"password", std::bind_front(account_forms::read_password, /*is_sign_in=*/true)}}};

const Form<Credentials> password_form = account_forms::password_in("password");
const Form<Credentials> current_password_form = account_forms::password_in("currentPassword");

const Form<std::string> second_factor_form{std::nullopt,
                                           {{"secondFactor", {}, as::Text{}, itself}}};

}  // namespace usher::http
