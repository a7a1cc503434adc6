// A request's target after framing. The decoded path, the query and the selected route agree with
// simple reference implementations. An input is the target.
#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>

#include "base/hex.hpp"
#include "base/text.hpp"
#include "http/front/protocol/parser.hpp"
#include "http/front/router.hpp"
#include "http/front/text.hpp"
#include "tests/fuzz/target.hpp"
#include "tests/fuzz/text_reference.hpp"

namespace request_target_fuzz {

namespace {

using namespace usher;
using namespace usher::http;
using namespace usher::reference;

using Pairs = std::vector<std::pair<std::string, std::string>>;

constexpr std::size_t parameters_max = 100;

void demand(bool condition) {
  if (!condition) std::abort();
}

enum class Part { path, query };

std::optional<std::string> decoded(std::string_view text, Part part) {
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '%') {
      out += part == Part::query && text[at] == '+' ? ' ' : text[at];
      continue;
    }
    const auto byte = from_hex(text.substr(at + 1, 2));
    if (!byte || byte->size() != 1) return std::nullopt;
    out += part == Part::path && *byte == "/" ? "%2F" : *byte;
    at += 2;
  }
  return out;
}

// The text before the first separator, and the text after it.
std::pair<std::string, std::string> cut(const std::string& text, char separator) {
  const auto at = text.find(separator);
  return {text.substr(0, at), at == std::string::npos ? "" : text.substr(at + 1)};
}

std::optional<Request> expected_request(const std::string& target) {
  const auto [raw_path, raw_query] = cut(target, '?');
  const auto path = decoded(raw_path, Part::path);
  if (!is_utf8(target) || !path || path->find('\0') != std::string::npos) return std::nullopt;
  Request request;
  request.path = *path;
  for (const std::string& parameter : split(raw_query, '&')) {
    if (parameter.empty()) continue;
    const auto [raw_name, raw_value] = cut(parameter, '=');
    const auto name = decoded(raw_name, Part::query), value = decoded(raw_value, Part::query);
    if (!name || !value) return std::nullopt;
    request.query.emplace_back(*name, *value);
  }
  if (request.query.size() > parameters_max) return std::nullopt;
  return request;
}

std::optional<Request> parsed(const std::string& target) {
  FramedRequest framed;
  framed.method = "PUT";
  framed.target = target;
  auto request = parse_request(framed);
  if (request) return *std::move(request);
  demand(!request.error().empty() && framed.method == "PUT" && framed.target == target);
  return std::nullopt;
}

// In order of precedence: a literal segment wins over a parameter.
constexpr std::string_view seats_route = "/api/shows/:id/seats";
constexpr std::string_view model_route = "/api/productions/:id/seats";
constexpr std::array<std::string_view, 7> routes = {
    "/",         "/api/tickets", "/api/tickets/mine",   "/api/tickets/:id",
    seats_route, model_route,    "/api/:kind/:id/:part"};

Router make_router() {
  Router router;
  for (const auto route : routes) router.on("PUT", route, {});
  return router;
}

std::vector<std::string> segments(std::string_view path) {
  if (path.starts_with('/')) path.remove_prefix(1);
  if (path.ends_with('/')) path.remove_suffix(1);
  return path.empty() ? std::vector<std::string>{} : split(path, '/');
}

// The route's parameters, if the path matches it.
std::optional<Pairs> matched(std::string_view route, const std::vector<std::string>& given) {
  const auto wanted = segments(route);
  if (wanted.size() != given.size()) return std::nullopt;
  Pairs parameters;
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    if (wanted[i].starts_with(':') && !given[i].empty())
      parameters.emplace_back(wanted[i].substr(1), given[i]);
    else if (wanted[i] != lower(given[i]))
      return std::nullopt;
  }
  return parameters;
}

void check_route(Request request) {
  static const Router router = make_router();
  const auto match = router.match(request);
  const auto given = segments(request.path);
  for (const auto route : routes)
    if (const auto parameters = matched(route, given))
      return demand(match.handler && match.pattern == route && request.path_params == *parameters);
  demand(!match.handler && match.allow.empty());
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string target{reinterpret_cast<const char*>(data), size};
  const auto request = parsed(target);
  const auto expected = expected_request(target);
  demand(request.has_value() == expected.has_value());
  if (!request) return 0;
  demand(request->path == expected->path && request->query == expected->query);

  // No escape adds a segment to the path.
  demand(std::ranges::count(request->path, '/') == std::ranges::count(cut(target, '?').first, '/'));

  // The target that is logged is ASCII and means the same.
  demand(is_ascii(request->target));
  const auto again = parsed(request->target);
  demand(again && again->target == request->target);
  demand(again->path == request->path && again->query == request->query);

  check_route(*request);
  return 0;
}

const usher::fuzz::Target registration{"request_target", test_one_input};

}  // namespace request_target_fuzz
