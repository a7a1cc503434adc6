#include "http/core/validation.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/price_text.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/front/ascii.hpp"
#include "http/front/text.hpp"

namespace usher::http {
namespace {

constexpr std::size_t account_name_bytes_max = 399;  // what the name of a stream has room for

// The largest value of accounts.password_length_max. Sign-in cannot use the configured value, which
// may have been higher when the account was created.
constexpr std::size_t any_password_length_max = 1'024;

// A constant-time check that runs before normalization. One normalized character comes from at most
// four code points of at most four bytes each.
bool cannot_fit(std::string_view text, std::size_t characters_max) {
  constexpr std::size_t bytes_per_character_max = 16;
  return text.size() > bytes_per_character_max * characters_max;
}

// Text of a field for which numbers are taken as text and everything else is wrong.
std::string text_or_number(const JsonValue& body, std::string_view name) {
  return body.text_of(name).empty() ? "" : body.as_text(name).value_or("");
}

Complaint bad_email() {
  return complaint_of(code::invalid_email, phrase("Email must be valid"), "email");
}

std::string checked_email(const JsonValue& body, Complaints& complaints) {
  auto email = text_or_number(body, "email");
  if (!is_email(email)) complaints.push_back(bad_email());
  return email;
}

std::string_view domain_of(std::string_view email) {
  return email.substr(std::min(email.rfind('@'), email.size() - 1) + 1);
}

std::string trimmed_password(const JsonValue& body) {
  return std::string{without_blanks(text_or_number(body, "password"))};
}

// As people write it, with a last digit that follows from the others (Luhn).
bool is_card_number(std::string_view text) {
  constexpr int digits_min = 12, digits_max = 19;
  int digits = 0, sum = 0;
  for (auto c = text.rbegin(); c != text.rend(); ++c) {
    if (*c == ' ' || *c == '-') continue;
    if (!is_digit(*c)) return false;
    const int value = (*c - '0') * (digits++ % 2 == 0 ? 1 : 2);
    sum += value / 10 + value % 10;
  }
  return digits >= digits_min && digits <= digits_max && sum % 10 == 0;
}

Validated<Credentials> credentials(std::string email, std::string password, Complaints complaints) {
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  return Credentials{normal_form(email), account_name(email), former_account_name(email),
                     normal_form(password), std::move(password)};
}

Phrase what_is_wrong(const FoundFault& found) {
  switch (found.fault) {
    case TextFault::control:
      return phrase("Title must not contain control characters ({0})",
                    code_point_name(found.character));
    case TextFault::direction_change:
      return phrase("Title must not contain characters that reorder text ({0})",
                    code_point_name(found.character));
    default:
      return phrase("Title must have something visible");
  }
}

std::string checked_title(const JsonValue& body, const ValidationLimits& limits,
                          Complaints& complaints) {
  auto title = body.as_text("title").value_or("");
  if (title.empty()) {
    complaints.push_back(complaint_of(code::title_required, phrase("Title is required"), "title"));
    return title;
  }
  if (limits.any_title || cannot_fit(title, limits.title_length_max)) return title;
  title = normal_form(title);
  if (const auto found = fault_of_line(title))
    complaints.push_back(complaint_of(code::invalid_title, what_is_wrong(*found), "title"));
  return title;
}

// Explains an amount in a local notation, such as "19,99", "1 000" or "$5". Returns nullopt for
// the inputs whose message the contract fixes: words, hexadecimal and surrounding blanks.
std::optional<Phrase> price_notation_error(std::string_view text, const Currency& currency) {
  const auto price = parse_money(trimmed(text), currency);
  if (price || price.error() != MoneyError::not_a_number || text.starts_with("0x") ||
      (is_ascii(text) && std::none_of(text.begin(), text.end(), is_digit)))
    return std::nullopt;
  const std::string example = currency.decimals == 0 ? "1234" : "1234.50";
  if (text.find(',') == std::string_view::npos)
    return phrase(
        "Price must be a plain number such as {0}: digits 0-9 without a currency sign, spaces or "
        "thousands separators",
        example);
  if (currency.decimals == 0)
    return phrase("Price must not contain a comma: use no thousands separators, as in {0}",
                  example);
  return phrase(
      "Price must not contain a comma: use a decimal point and no thousands separators, as in {0}",
      example);
}

// nullopt and a complaint when it is no price. Numbers are read from the text they were sent as.
std::optional<Money> checked_price(const JsonValue& body, const ValidationLimits& limits,
                                   OfferRule rule, Complaints& complaints) {
  const auto complain = [&](ErrorCode code, Phrase message) {
    complaints.push_back(complaint_of(code, std::move(message), "price"));
    return std::nullopt;
  };
  const auto field = body.find("price");
  const bool fits = field && (field->is_string() || field->is_number());
  const auto price = parse_money(fits ? field->text : "", limits.currency);
  const auto in_words = [&](std::int64_t minor) {
    return price_phrase(Money{minor}, limits.currency);
  };
  const bool too_large =
      price ? price->minor > limits.price_minor_max
            : price.error() == MoneyError::out_of_range && field->text.front() != '-';
  if (too_large)
    return complain(code::price_too_high,
                    phrase("Price must be at most {0}", in_words(limits.price_minor_max)));
  if (!price && price.error() == MoneyError::too_many_decimals && field->text.front() != '-')
    return complain(code::invalid_price, limits.currency.decimals == 0
                                             ? phrase("Price must be a whole number")
                                         : limits.currency.decimals == 2
                                             ? phrase("Price must have at most two decimals")
                                             : phrase("Price must have at most three decimals"));
  if (!price && fits && limits.explains_price_notation)
    if (auto error = price_notation_error(field->text, limits.currency))
      return complain(code::invalid_price, *std::move(error));
  if (!price || price->minor <= 0)
    return complain(code::invalid_price,
                    rule == OfferRule::create
                        ? phrase("Price must be greater than 0")
                        : phrase("Price must be provided and must be greater than 0"));
  if (price->minor < limits.price_minor_min)
    return complain(code::price_too_low,
                    phrase("Price must be at least {0}", in_words(limits.price_minor_min)));
  if (price->minor % limits.price_minor_step != 0)
    return complain(code::invalid_price,
                    phrase("Price must be a multiple of {0}", in_words(limits.price_minor_step)));
  return *price;
}

}  // namespace

// An address with invisible characters would look like another, one with a broken label reaches
// nobody, and Punycode can make a name too long to store.
bool can_name_account(const std::string& email) {
  return !has_invisible(email) && !has_broken_label(domain_of(email)) &&
         account_name(email).text.size() <= account_name_bytes_max;
}

Validated<Credentials> validate_sign_up(const JsonValue& body, const ValidationLimits& limits) {
  Complaints complaints;
  auto email = checked_email(body, complaints);
  if (complaints.empty() && !can_name_account(email)) complaints.push_back(bad_email());
  auto password = trimmed_password(body);
  const auto length = cannot_fit(password, limits.password_length_max)
                          ? password.size()
                          : count_code_points(normal_form(password));
  if (length < limits.password_length_min || length > limits.password_length_max)
    complaints.push_back(
        complaint_of(code::invalid_password,
                     phrase("Password must be between {0} and {1} characters",
                            limits.password_length_min, limits.password_length_max),
                     "password"));
  else if (limits.refuses_common_passwords && is_common_password(password, email))
    complaints.push_back(complaint_of(
        code::common_password,
        phrase("This password is too common or too easy to guess. Try a few unrelated words"),
        "password"));
  return credentials(std::move(email), std::move(password), std::move(complaints));
}

Validated<Credentials> validate_sign_in(const JsonValue& body) {
  Complaints complaints;
  auto email = checked_email(body, complaints);
  auto password = trimmed_password(body);
  if (password.empty())
    complaints.push_back(
        complaint_of(code::password_required, phrase("You must supply a password"), "password"));
  if (complaints.empty() && cannot_fit(password, any_password_length_max))
    complaints.push_back(complaint_of(code::invalid_credentials, phrase("Invalid credentials")));
  return credentials(std::move(email), std::move(password), std::move(complaints));
}

Validated<Offer> validate_offer(const JsonValue& body, const ValidationLimits& limits,
                                OfferRule rule) {
  Complaints complaints;
  auto title = checked_title(body, limits, complaints);
  if (count_code_points(title) > limits.title_length_max)
    complaints.push_back(complaint_of(
        code::title_too_long,
        phrase("Title must be at most {0} characters", limits.title_length_max), "title"));
  const auto price = checked_price(body, limits, rule, complaints);
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  return Offer{std::move(title), *price};
}

Validated<Money> validate_price(const JsonValue& body, const ValidationLimits& limits) {
  Complaints complaints;
  const auto price = checked_price(body, limits, OfferRule::create, complaints);
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  return *price;
}

Validated<TicketId> validate_order(const JsonValue& body) {
  const auto id = TicketId::parse(text_or_number(body, "ticketId"));
  if (!id)
    return std::unexpected{Complaints{
        complaint_of(code::ticket_id_required, phrase("TicketId must be provided"), "ticketId")}};
  return *id;
}

Validated<PaymentRequest> validate_payment(const JsonValue& body, const ValidationLimits& limits) {
  Complaints complaints;
  auto token = text_or_number(body, "token");
  // Clients that send a token may send other fields, which have always been ignored.
  if (token.empty() && body.find("paymentMethod")) {
    token = text_or_number(body, "paymentMethod");
    if (!token.starts_with("pm_"))
      complaints.push_back(complaint_of(code::token_required,
                                        phrase("PaymentMethod must be an id that starts with pm_"),
                                        "paymentMethod"));
  } else if (token.empty()) {
    complaints.push_back(
        complaint_of(code::token_required, phrase("Token must be provided"), "token"));
  }
  // What an order is told of its payment is kept for ever.
  if (is_card_number(token))
    complaints.push_back(
        complaint_of(code::token_required,
                     phrase("Token must be the payment service's, not a card number"), "token"));
  if (token.size() > limits.card_token_bytes_max)
    complaints.push_back(complaint_of(code::token_too_long, phrase("Token is too long"), "token"));
  const auto order = OrderId::parse(text_or_number(body, "orderId"));
  if (!order)
    complaints.push_back(
        complaint_of(code::order_id_required, phrase("OrderId must be provided"), "orderId"));
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  return PaymentRequest{std::move(token), *order};
}

}  // namespace usher::http
