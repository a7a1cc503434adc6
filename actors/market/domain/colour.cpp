#include "actors/market/domain/colour.hpp"

#include <algorithm>
#include <cmath>

#include "base/hex.hpp"
#include "base/text.hpp"

namespace usher {
namespace shades {
namespace {

constexpr double step = 0.02;

// As WCAG 2 defines it.
double luminance(const Colour& colour) {
  const auto linear = [](double c) {
    return c <= 0.04045 ? c / 12.92 : std::pow((c + 0.055) / 1.055, 2.4);
  };
  return 0.2126 * linear(colour.rgb[0]) + 0.7152 * linear(colour.rgb[1]) +
         0.0722 * linear(colour.rgb[2]);
}

}  // namespace
}  // namespace shades

std::optional<Colour> Colour::parse(std::string_view text) {
  if (text.size() != 7 || text.front() != '#') return std::nullopt;
  std::string digits{text.substr(1)};
  std::ranges::transform(digits, digits.begin(), lower_ascii);
  const auto bytes = from_hex(digits);
  if (!bytes) return std::nullopt;
  Colour colour;
  std::ranges::transform(*bytes, colour.rgb.begin(),
                         [](char byte) { return static_cast<unsigned char>(byte) / 255.0; });
  return colour;
}

std::string Colour::text() const {
  std::string bytes;
  for (const double channel : rgb) bytes += static_cast<char>(std::lround(channel * 255));
  return '#' + to_hex(bytes);
}

Colour Colour::on_light() const {
  Colour shade = *this;
  while (shades::luminance(shade) > 0.1)
    for (double& channel : shade.rgb) channel -= channel * shades::step;
  return shade;
}

Colour Colour::on_dark() const {
  Colour shade = *this;
  while (shades::luminance(shade) < 0.4)
    for (double& channel : shade.rgb) channel += (1 - channel) * shades::step;
  return shade;
}

}  // namespace usher
