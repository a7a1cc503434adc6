#include "http/core/cross_origin.hpp"

#include <algorithm>

#include "http/front/ascii.hpp"

namespace usher::http {

bool is_further(const OriginRules& rules, std::string_view origin) {
  return std::any_of(rules.further.begin(), rules.further.end(),
                     [&](const std::string& each) { return equal_without_case(each, origin); });
}

void name_origin(const OriginRules& rules, const Request& request, Response& response) {
  if (rules.further.empty()) return;
  response.header("Vary", "Origin");
  const auto origin = request.headers.find("Origin");
  if (!origin || !is_further(rules, *origin)) return;
  response.header("Access-Control-Allow-Origin", std::string{*origin});
  response.header("Access-Control-Allow-Credentials", "true");
  response.header("Access-Control-Expose-Headers",
                  "ETag, Link, Location, Preference-Applied, Retry-After, Usher-Truncated, "
                  "X-Request-Id");
}

Response preflight_answer(const OriginRules& rules, const Request& request,
                          const std::string& methods) {
  Response response;
  response.status = 204;
  response.header("Allow", methods);
  // All that there are anywhere: a page may read that its method is none of this path's.
  response.header("Access-Control-Allow-Methods", "DELETE, GET, HEAD, OPTIONS, POST, PUT");
  if (const auto wanted = request.headers.find("Access-Control-Request-Headers"))
    response.header("Access-Control-Allow-Headers", std::string{*wanted});
  response.header("Access-Control-Max-Age", "600");
  name_origin(rules, request, response);
  return response;
}

}  // namespace usher::http
