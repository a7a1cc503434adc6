// A brand colour, and shades of it that stay readable.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace usher {

struct Colour {
  std::array<double, 3> rgb{};  // each from 0 to 1

  [[nodiscard]] static std::optional<Colour> parse(std::string_view text);  // "#rrggbb"
  [[nodiscard]] std::string text() const;
  // The nearest shade with a contrast of at least 7 to white, and of 9 to black. That leaves more
  // than WCAG's 4.5 on the page's tinted backgrounds.
  [[nodiscard]] Colour on_light() const;
  [[nodiscard]] Colour on_dark() const;
};

}  // namespace usher
