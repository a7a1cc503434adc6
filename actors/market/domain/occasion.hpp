// The facts of a show that a ticket's holder relies on: what, when and where.
#pragma once

#include <optional>
#include <string>

#include "base/ids.hpp"

namespace usher {

struct Occasion {
  static constexpr DurationMs default_length_ms = 3 * 3'600'000;

  std::string title;
  std::string venue;
  std::string address;    // may be empty
  std::string time_zone;  // IANA name
  TimeMs starts_at = 0;
  std::optional<TimeMs> doors_at;
  std::optional<TimeMs> ends_at;  // nullopt: after the default length
  bool operator==(const Occasion&) const = default;

  [[nodiscard]] TimeMs end() const { return ends_at.value_or(starts_at + default_length_ms); }
  [[nodiscard]] std::string place() const {
    return address.empty() ? venue : venue + ", " + address;
  }
};

}  // namespace usher
