#include "http/core/downloads.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/shows/local_time.hpp"
#include "base/hex.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/problem.hpp"
#include "http/front/ascii.hpp"

namespace usher::http {

Validated<char> read_separator(const Request& request) {
  const auto separator = request.query_param("separator").value_or("comma");
  if (separator == "comma" || separator == "semicolon") return separator == "comma" ? ',' : ';';
  return std::unexpected{Complaints{
      complaint_of(code::invalid_parameter, phrase("Separator must be comma or semicolon"))}};
}

std::string file_title_of(std::string_view title) {
  constexpr std::size_t bytes_max = 60;
  std::string name;
  for (const char c : title) {
    const auto byte = static_cast<unsigned char>(c);
    if (name.size() >= bytes_max && (byte & 0xC0U) != 0x80U) break;
    if (byte >= 0x80U || is_alpha(c) || is_digit(c))
      name += c;
    else if (!name.empty() && name.back() != '-')
      name += '-';
  }
  if (name.ends_with('-')) name.pop_back();
  return name.empty() ? "show" : name;
}

std::string file_title_of(const Occasion& show) {
  constexpr std::size_t up_to_minutes = 16;
  std::string start = offset_time_text(show.starts_at, show.time_zone).substr(0, up_to_minutes);
  std::ranges::replace(start, 'T', '-');
  std::erase(start, ':');
  return file_title_of(show.title) + '-' + start;
}

std::string attachment(const std::string& name, const std::string& title,
                       const std::string& extension) {
  const std::string preferred =
      title.empty() ? "" : "filename*=UTF-8''" + percent_encoded(title + extension) + "; ";
  return "attachment; " + preferred + "filename=\"" + name + extension + '"';
}

Response csv_download(std::string text, const std::string& name, const std::string& title) {
  Response response;
  response.body = std::move(text);
  response.header("Content-Type", "text/csv; charset=utf-8").header("Cache-Control", "no-store");
  response.header("Content-Disposition", attachment(name, title, ".csv"));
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
  if (wait_s) co_return std::unexpected{too_many_requests(*wait_s)};
  co_return {};
}

Reply pdf_download(Context& context, const Principal& caller, Printout content, std::string name,
                   std::string title) {
  if (!context.services.print) co_return problem(failed_with(Failure::unavailable).error());
  Response response;
  response.body = co_await context.services.print(downloading_user(caller), std::move(content));
  response.header("Content-Type", "application/pdf").header("Cache-Control", "private, no-store");
  response.header("Content-Disposition", attachment(name, title, ".pdf"));
  co_return response;
}

}  // namespace usher::http
