#include "http/routes/downloads.hpp"

#include <utility>

#include "http/requests/error_codes.hpp"
#include "http/views/problem.hpp"

namespace usher::http {

Validated<char> read_separator(const Request& request) {
  const auto separator = request.query_param("separator").value_or("comma");
  if (separator == "comma" || separator == "semicolon") return separator == "comma" ? ',' : ';';
  return tl::unexpected{Complaints{
      complaint_of(code::invalid_parameter, phrase("Separator must be comma or semicolon"))}};
}

Response csv_download(std::string text, const std::string& name) {
  Response response;
  response.body = std::move(text);
  response.header("Content-Type", "text/csv; charset=utf-8").header("Cache-Control", "no-store");
  response.header("Content-Disposition", "attachment; filename=\"" + name + ".csv\"");
  return response;
}

namespace {

UserId downloading_user(const Principal& caller) {
  return caller.user.value_or(caller.membership.value_or(SellerRole{}).seller);
}

}  // namespace

RouteTask<> refuse_download(Context& context, const Principal& caller) {
  const auto wait_s = context.allowances[Allowance::downloads].refuse(downloading_user(caller).text,
                                                                      context.steady_now());
  if (wait_s) co_return tl::unexpected{too_many_requests(*wait_s)};
  co_return {};
}

Reply pdf_download(Context& context, const Principal& caller, Printout content, std::string name) {
  if (!context.services.print) co_return problem(failed_with(Failure::unavailable).value());
  Response response;
  response.body = co_await context.services.print(downloading_user(caller), std::move(content));
  response.header("Content-Type", "application/pdf").header("Cache-Control", "private, no-store");
  response.header("Content-Disposition", "attachment; filename=\"" + name + ".pdf\"");
  co_return response;
}

}  // namespace usher::http
