#include "http/shows/imports/cells.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "actors/market/domain/price_text.hpp"
#include "base/text.hpp"
#include "http/front/ascii.hpp"
#include "http/front/text.hpp"

namespace usher::http {
namespace {

using CellError = std::unexpected<Phrase>;

// In folded form.
std::string_view sign_of_currency(std::string_view code) {
  static constexpr std::pair<std::string_view, std::string_view> signs[] = {
      {"usd cad aud nzd sgd hkd twd mxn ars clp cop", "$"},
      {"eur", "€"},
      {"gbp", "£"},
      {"jpy cny", "¥"},
      {"inr", "₹"},
      {"krw", "₩"},
      {"brl", "r$"},
      {"sek nok dkk isk", "kr"}};
  for (const auto& [codes, sign] : signs)
    if (codes.contains(code)) return sign;
  return code;
}

// "1.234.567" without its separators. nullopt unless they are alike and three digits apart.
std::optional<std::string> without_grouping(std::string_view text) {
  const auto first = text.find_first_of(".,' ");
  if (first == std::string_view::npos) return std::string{text};
  if (first == 0 || first > 3 || (text.size() - first) % 4 != 0) return std::nullopt;
  std::string joined{text.substr(0, first)};
  for (std::size_t at = first; at < text.size(); at += 4) {
    if (text[at] != text[first]) return std::nullopt;
    joined += text.substr(at + 1, 3);
  }
  return joined;
}

}  // namespace

std::string quoted_cell(std::string_view text) {
  constexpr int characters_max = 40;
  std::string_view rest = text;
  for (int i = 0; i < characters_max && !rest.empty(); ++i)
    static_cast<void>(take_code_point(rest));
  return '"' + normal_form(text.substr(0, text.size() - rest.size())) +
         (rest.empty() ? "\"" : "…\"");
}

std::expected<std::string, Phrase> read_label(std::string_view text) {
  const auto too_long = [] {
    return CellError{phrase("is longer than {0} bytes", label_bytes_max)};
  };
  if (text.size() > 4 * label_bytes_max) return too_long();
  text = without_blanks(text);
  std::string label;
  while (!text.empty()) {
    const std::string_view before = text;
    if (take_code_point(text) == 0xFFFD)
      return CellError{phrase("has a character in a wrong encoding")};
    const std::string_view character = before.substr(0, before.size() - text.size());
    if (!without_blanks(character).empty())
      label += character;
    else if (!label.ends_with(' '))
      label += ' ';
  }
  if (label.empty()) return label;
  label = normal_form(label);
  if (label.size() > label_bytes_max) return too_long();
  const auto found = fault_of_line(label);
  if (!found) return label;
  if (found->fault == TextFault::nothing_visible) return std::string{};
  return CellError{phrase("contains the control character {0}", code_point_name(found->character))};
}

std::expected<Money, Phrase> read_show_price(std::string_view text,
                                             const ValidationLimits& limits) {
  const auto amount = [&](std::int64_t minor) { return price_phrase({minor}, limits.currency); };
  const auto price = parse_money(text, limits.currency);
  if (!price && price.error() == MoneyError::not_a_number)
    return CellError{
        phrase("must be an amount in {0}, such as {1}", limits.currency.code, amount(1250))};
  if (!price && price.error() == MoneyError::too_many_decimals)
    return CellError{phrase("must have at most {0} decimals", limits.currency.decimals)};
  if (price && price->minor == 0) return *price;
  if (!price || price->minor < limits.price_minor_min || price->minor > limits.price_minor_max)
    return CellError{phrase("must be 0, or between {0} and {1}", amount(limits.price_minor_min),
                            amount(limits.price_minor_max))};
  if (price->minor % limits.price_minor_step != 0)
    return CellError{phrase("must be a multiple of {0}", amount(limits.price_minor_step))};
  return *price;
}

std::expected<Money, Phrase> read_price_cell(std::string_view text,
                                             const ValidationLimits& limits) {
  constexpr auto none = std::string_view::npos;
  const std::string plain = text.size() <= label_bytes_max ? folded(text) : std::string{};
  std::string_view number = trimmed(plain);
  for (const auto unit : {limits.currency.code, sign_of_currency(limits.currency.code)}) {
    if (number.starts_with(unit)) number = trimmed(number.substr(unit.size()));
    if (number.ends_with(unit)) number = trimmed(number.substr(0, number.size() - unit.size()));
  }
  auto point = number.find_last_of(".,");
  if (point != none && number.find(number[point]) != point) point = none;
  const bool may_group = point >= 1 && point <= 3 && number.size() == point + 4 &&
                         number[0] != '0' && number.find_first_not_of("0123456789.,") == none;
  if (may_group && limits.currency.decimals == 0)
    point = none;
  else if (may_group && (limits.currency.decimals != 3 || number[point] == ','))
    return CellError{
        phrase("is ambiguous: write it with a decimal point, at most {0} decimals and no thousands "
               "separator",
               limits.currency.decimals)};
  auto decimal = without_grouping(number.substr(0, point));
  if (decimal && point != none) decimal->append(".").append(number.substr(point + 1));
  return read_show_price(decimal.value_or(""), limits);
}

std::optional<SeatKind> read_seat_kind(std::string_view text) {
  using enum SeatKind;
  if (text.empty()) return ordinary;
  for (const SeatKind kind : {ordinary, wheelchair, companion, unsold})
    if (equal_without_case(text, name_of(kind))) return kind;
  return std::nullopt;
}

std::optional<double> read_coordinate(std::string_view text) {
  std::string number{without_blanks(text)};
  std::replace(number.begin(), number.end(), ',', '.');
  double value = 0;
  const char* end = number.data() + number.size();
  const auto read = std::from_chars(number.data(), end, value);
  if (read.ec != std::errc{} || read.ptr != end || !(std::abs(value) <= coordinate_max))
    return std::nullopt;
  return value;
}

}  // namespace usher::http
