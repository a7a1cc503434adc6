#include "config/formats.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <charconv>
#include <optional>
#include <set>
#include <string>

#include "base/currency.hpp"
#include "base/host_port.hpp"

namespace usher {
namespace {

constexpr std::size_t cookie_name_length_max = 64;
constexpr std::size_t cluster_name_length_max = 64;

std::optional<int> parse_number(std::string_view digits, int max) {
  if (digits.empty() || digits.front() == '-') return std::nullopt;
  int number = 0;
  const char* end = digits.data() + digits.size();
  const auto [rest, error] = std::from_chars(digits.data(), end, number);
  if (error != std::errc{} || rest != end || number > max) return std::nullopt;
  return number;
}

bool is_address(int family, std::string_view text) {
  unsigned char bytes[sizeof(in6_addr)];
  return inet_pton(family, std::string{text}.c_str(), bytes) == 1;
}

}  // namespace

bool is_host_port(std::string_view text) { return host_port(text).has_value(); }

bool is_address_or_network(std::string_view text) {
  const auto slash = text.find('/');
  const std::string_view address = text.substr(0, slash);
  const bool is_v4 = is_address(AF_INET, address);
  if (!is_v4 && !is_address(AF_INET6, address)) return false;
  return slash == std::string_view::npos ||
         parse_number(text.substr(slash + 1), is_v4 ? 32 : 128).has_value();
}

bool is_one_line(std::string_view text) {
  return std::none_of(text.begin(), text.end(),
                      [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7F; });
}

bool is_cookie_name(std::string_view text) {
  constexpr std::string_view separators = "=;,\"\\";
  return !text.empty() && text.size() <= cookie_name_length_max &&
         std::all_of(text.begin(), text.end(), [&](char c) {
           return c > ' ' && c < 0x7F && separators.find(c) == std::string_view::npos;
         });
}

bool is_currency(std::string_view text) { return find_currency(text) != nullptr; }

bool is_country(std::string_view text) {
  const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
  return text.size() == 2 && is_letter(text[0]) && is_letter(text[1]);
}

bool is_base_url(std::string_view text) { return base_url(text).has_value(); }

bool is_public_url(std::string_view text) {
  return text.empty() || is_base_url(text.substr(0, text.size() - (text.ends_with('/') ? 1 : 0)));
}

bool is_smtp_url(std::string_view text) {
  return text.empty() ||
         (text.starts_with("smtp") && is_base_url("http" + std::string{text.substr(4)}));
}

bool is_mail_sender(std::string_view text) {
  const auto at = text.find('@');
  return at != std::string_view::npos && at > 0 && at + 1 < text.size() && at == text.rfind('@') &&
         text.find_first_of("<>(),;:\"\\") == std::string_view::npos &&
         std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c < 0x7f; });
}

bool is_reply_address(std::string_view text) { return text.empty() || is_mail_sender(text); }

bool is_origin(std::string_view text) {
  return is_base_url(text) && !text.ends_with(text.starts_with("http:") ? ":80" : ":443");
}

bool is_peer_address(std::string_view text) {
  const auto place = host_port(text);
  return place && place->port != 0;
}

bool is_peer_address_or_empty(std::string_view text) {
  return text.empty() || is_peer_address(text);
}

bool is_cluster_name(std::string_view text) {
  return !text.empty() && text.size() <= cluster_name_length_max &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
         });
}

std::vector<std::string> payment_methods(std::string_view text) {
  std::vector<std::string> methods(1);
  for (const char c : text) {
    if (c == ',') methods.emplace_back();
    if (c != ',' && c != ' ') methods.back() += c;
  }
  return methods;
}

// Only those that settle within a hold. A direct debit takes days.
bool is_payment_methods(std::string_view text) {
  std::set<std::string> unused{"card",   "bancontact",  "blik",      "eps",
                               "ideal",  "klarna",      "mobilepay", "p24",
                               "paypal", "revolut_pay", "twint"};
  return std::ranges::all_of(payment_methods(text),
                             [&](const std::string& each) { return unused.erase(each) == 1; });
}

bool is_publishable_key(std::string_view text) {
  if (text.empty()) return true;
  return text.size() > 3 && text.size() <= 255 && text.starts_with("pk_") &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                  c == '_';
         });
}

bool is_archive_url(std::string_view text) {
  // Credentials belong in the environment, because settings are logged.
  const bool is_bucket =
      text.starts_with("s3://") || text.starts_with("https://") || text.starts_with("http://");
  return text.empty() || (is_bucket && text.find('@') == std::string_view::npos) ||
         (text.starts_with("file:///") && is_one_line(text));
}

}  // namespace usher
