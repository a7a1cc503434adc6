#include "http/core/partial_lists.hpp"

#include <algorithm>
#include <utility>

#include "base/text.hpp"
#include "http/front/ascii.hpp"

namespace usher::http {

// Another request's partial read may mark this answer too, but then shards were down meanwhile.
Reply marked_if_partial(Context& context, const Request& request, Reply list) {
  const std::uint64_t before = context.services.partial_reads();
  Response response = co_await response_of(std::move(list));
  if (response.status != 200) co_return response;
  response.header("Vary", "Prefer");
  if (context.services.partial_reads() == before || !prefers_partial(request)) co_return response;
  std::erase_if(response.headers.entries, [](const auto& header) {
    return header.first == "ETag" || header.first == "Cache-Control";
  });
  response.header("Preference-Applied", "partial").header("Cache-Control", "no-store");
  co_return response;
}

bool prefers_partial(const Request& request) {
  const auto header = request.headers.joined("Prefer");
  if (!header) return false;
  for (std::string_view rest = *header; !rest.empty();) {
    const std::size_t end = std::min(rest.find(','), rest.size());
    if (equal_without_case(trimmed(rest.substr(0, end), " \t"), "partial")) return true;
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return false;
}

bool is_partial(const Response& response) {
  return response.headers.find("Preference-Applied").has_value();
}

}  // namespace usher::http
