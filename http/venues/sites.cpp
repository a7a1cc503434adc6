#include "http/venues/sites.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <format>

#include "actors/market/domain/venues/venue.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"
#include "http/front/ascii.hpp"
#include "http/front/errors.hpp"
#include "http/front/text.hpp"

namespace usher::http {

std::optional<std::string> origin_of_site(std::string_view address) {
  constexpr std::size_t address_bytes_max = 2'000, host_bytes_max = 253;
  if (address.size() > address_bytes_max || !is_utf8(address)) return std::nullopt;
  address = without_blanks(address);
  const bool is_plain = equal_without_case(address.substr(0, 7), "http://");
  if (is_plain || equal_without_case(address.substr(0, 8), "https://"))
    address.remove_prefix(is_plain ? 7 : 8);
  address = address.substr(0, address.find_first_of("/?#"));

  std::string port;
  if (const auto colon = address.find(':'); colon != std::string_view::npos) {
    std::uint16_t number = 0;
    const char* end = address.data() + address.size();
    const auto read = std::from_chars(address.data() + colon + 1, end, number);
    if (read.ec != std::errc{} || read.ptr != end || number == 0) return std::nullopt;
    if (number != (is_plain ? 80 : 443)) port = ':' + std::to_string(number);
    address = address.substr(0, colon);
  }
  std::string host = ascii_domain(address);
  for (char& c : host) c = lower_ascii(c);
  const auto is_of_a_host = [](char c) {
    return is_alpha(c) || is_digit(c) || c == '-' || c == '.';
  };
  if (host.size() > host_bytes_max || !std::ranges::all_of(host, is_of_a_host) ||
      ('.' + host + '.').contains("..") || (!host.contains('.') && host != "localhost"))
    return std::nullopt;
  return (is_plain ? "http://" : "https://") + host + port;
}

const Form<std::vector<std::string>> sites_form{
    code::invalid_site,
    {{"origins",
      {},
      as::List{0, Venue::sites_max,
               phrase("Origins must be a list of at most {0} sites", Venue::sites_max)},
      [](std::vector<std::string>& sites, const std::vector<FormField>& items) {
        for (const FormField& item : items) {
          const auto origin = item.is_string() ? origin_of_site(item.text()) : std::nullopt;
          if (!origin)
            item.report(phrase("Site {0} must be an address such as https://www.theatre.example",
                               item.index() + 1));
          else if (!std::ranges::contains(sites, *origin))
            sites.push_back(*origin);
        }
      }}}};

}  // namespace usher::http
