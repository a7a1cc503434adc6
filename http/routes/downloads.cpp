#include "http/routes/downloads.hpp"

#include <utility>

#include "http/requests/error_codes.hpp"
#include "http/views/problem.hpp"

namespace usher::http {

Validated<char> read_separator(const Request& request) {
  const auto separator = request.query_param("separator").value_or("comma");
  if (separator == "comma" || separator == "semicolon") return separator == "comma" ? ',' : ';';
  return tl::unexpected{
      Complaints{{code::invalid_parameter, "Separator must be comma or semicolon"}}};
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

std::optional<Response> refuse_download(Context& context, const Principal& caller) {
  const auto wait_s = context.downloads.refuse(downloading_user(caller).text, context.steady_now());
  return wait_s ? std::optional{too_many_requests(*wait_s)} : std::nullopt;
}

asio::awaitable<Response> pdf_download(Context& context, const Principal& caller, Printout content,
                                       std::string name) {
  if (!context.services.print) co_return problem(failed_with(Failure::unavailable).value());
  std::function<void(Callback<std::string>)> start =
      std::bind_front(context.services.print, downloading_user(caller), std::move(content));
  auto printing = answer_of<std::string>(std::move(start));
  auto pdf = co_await std::move(printing);
  if (!pdf) co_return problem(pdf.error());
  Response response;
  response.body = *std::move(pdf);
  response.header("Content-Type", "application/pdf").header("Cache-Control", "private, no-store");
  response.header("Content-Disposition", "attachment; filename=\"" + name + ".pdf\"");
  co_return response;
}

}  // namespace usher::http
