// The errors of the query parameters `from` and `to`, which name the days of a period.
#pragma once

#include <string>
#include <string_view>

#include "actors/market/shows/missing_day.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"

namespace usher::http {

// `name` is "from" or "to".
[[nodiscard]] inline Complaint not_a_day(const Request& request, const std::string& name) {
  const std::string_view text = request.query_param(name).value_or("");
  const Phrase wrong_form = name == "from" ? phrase("From must be a date such as 2027-06-01")
                                           : phrase("To must be a date such as 2027-06-30");
  const Phrase missing = phrase("The day {0} does not exist", text.substr(0, 10));
  return complaint_of(code::invalid_parameter, begins_with_missing_day(text) ? missing : wrong_form,
                      name);
}

[[nodiscard]] inline Complaint days_in_wrong_order() {
  return complaint_of(code::invalid_parameter, phrase("The last day must not be before the first"),
                      "to");
}

}  // namespace usher::http
