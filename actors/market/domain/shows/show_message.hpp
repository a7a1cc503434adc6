// A message from a show's seller to the holders of its tickets.
#pragma once

#include <cstddef>
#include <string>

#include "base/ids.hpp"

namespace usher {

using MessageId = Id<struct MessageTag>;

struct ShowMessage {
  static constexpr std::size_t per_show_max = 10;
  static constexpr std::size_t per_day_max = 3;
  static constexpr std::size_t subject_length_max = 150;  // characters
  static constexpr std::size_t text_length_max = 2'000;

  MessageId id;
  std::string subject;
  std::string text;
  TimeMs at = 0;  // of its follow-up
  bool operator==(const ShowMessage&) const = default;
};

}  // namespace usher
