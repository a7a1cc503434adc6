// The days that a report covers: ?from=2027-06-01&to=2027-06-30, both inclusive.
#pragma once

#include <string>

#include "http/core/context.hpp"

namespace usher::http {

inline constexpr int period_days_max = 366;

struct ReportPeriod {
  SellerPeriod times;
  std::string from;
  std::string to;
  std::string time_zone;
};

// That of ?timeZone=, or else seller_zone(). Otherwise 400 or 503.
RouteTask<std::string> time_zone_for(Context& context, const Request& request, UserId seller);
// The same for a list that ?from= and ?to= may filter. Without them, no seller's zone is read.
RouteTask<std::string> time_zone_of_filter(Context& context, const Request& request, UserId seller);

// The field `timeZone`, which the form's reader checks, or else the seller's zone. Empty if there
// is neither. Otherwise 503.
RouteTask<std::string> time_zone_of_form(Context& context, const Body& body, UserId seller);

// Days are those of time_zone_for(). Otherwise 400, 401, 403 or 503.
RouteTask<ReportPeriod> period_for(Context& context, const Request& request, Action action);

}  // namespace usher::http
