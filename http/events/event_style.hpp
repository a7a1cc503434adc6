// What the text of the public events depends on besides their records.
#pragma once

#include "base/currency.hpp"

namespace usher::http {

struct EventStyle {
  EventStyle(const Currency& of_prices, bool as_in_course = false)
      : currency(of_prices), has_course_shape(as_in_course) {}

  Currency currency;
  // An order of one standalone ticket has only the fields that the course's services send.
  bool has_course_shape;
};

}  // namespace usher::http
