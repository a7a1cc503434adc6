#include "http/invoices/period.hpp"

#include <utility>

#include "actors/market/invoices/seller_zone.hpp"
#include "actors/market/shows/local_time.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/listing.hpp"
#include "http/core/period_errors.hpp"
#include "http/core/problem.hpp"

namespace usher::http {
namespace report_period {
namespace {

Validated<ReportPeriod> read_days(const Request& request, UserId seller, std::string zone) {
  Complaints complaints;
  ReportPeriod period{{std::move(seller)},
                      std::string{request.query_param("from").value_or("")},
                      std::string{request.query_param("to").value_or("")},
                      std::move(zone)};
  const auto from = start_of_day(period.from, period.time_zone);
  const auto until = start_of_day(period.to, period.time_zone, 1);
  if (!from) complaints.push_back(not_a_day(request, "from"));
  if (!until) complaints.push_back(not_a_day(request, "to"));
  if (from && until && *until <= *from) complaints.push_back(days_in_wrong_order());
  if (from && until > start_of_day(period.from, period.time_zone, period_days_max))
    complaints.push_back(complaint_of(
        code::invalid_parameter, phrase("A report covers 1 to {0} days", period_days_max), "to"));
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  period.times.from = from.value();
  period.times.until = until.value();
  return period;
}

}  // namespace
}  // namespace report_period

RouteTask<std::string> time_zone_for(Context& context, const Request& request, UserId seller) {
  const std::string zone{request.query_param("timeZone").value_or("")};
  if (zone.empty()) co_return co_await seller_zone(context.call_by({}), std::move(seller));
  if (is_time_zone(zone)) co_return zone;
  co_return std::unexpected{
      field_error(code::invalid_parameter,
                  phrase("Time zone must be an IANA name such as Europe/Berlin"), "timeZone")};
}

RouteTask<std::string> time_zone_of_filter(Context& context, const Request& request,
                                           UserId seller) {
  for (const std::string_view name : {"from", "to", "timeZone"})
    if (!request.query_param(name).value_or("").empty())
      co_return co_await time_zone_for(context, request, std::move(seller));
  co_return std::string{"UTC"};
}

RouteTask<std::string> time_zone_of_form(Context& context, const Body& body, UserId seller) {
  std::string zone{body["timeZone"].plain_text()};
  if (!zone.empty()) co_return zone;
  const auto found = co_await find_seller_zone(context.call_by({}), std::move(seller));
  co_return found.value_or("");
}

RouteTask<ReportPeriod> period_for(Context& context, const Request& request, Action action) {
  const auto seller = co_await seller_for(context, request, action);
  auto zone = co_await time_zone_for(context, request, seller);
  co_return co_await report_period::read_days(request, seller, std::move(zone));
}

}  // namespace usher::http
