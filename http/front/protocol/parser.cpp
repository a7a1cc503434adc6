#include "http/front/protocol/parser.hpp"

#include <algorithm>
#include <utility>

#include "base/hex.hpp"
#include "base/text.hpp"
#include "http/front/ascii.hpp"
#include "http/front/text.hpp"

namespace usher::http {

namespace {

// Each takes 64 bytes, however short it is written, until its request is answered.
constexpr std::size_t query_parameters_max = 100;

std::expected<void, std::string> read_query(std::string_view text, Request& request) {
  while (!text.empty()) {
    const auto end = std::min(text.find('&'), text.size());
    const auto pair = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    if (pair.empty()) continue;
    const auto equals = std::min(pair.find('='), pair.size());
    auto name = percent_decoded(pair.substr(0, equals), true);
    auto value = percent_decoded(pair.substr(std::min(equals + 1, pair.size())), true);
    if (!name || !value) return std::unexpected(std::string("Malformed escape in the query"));
    if (request.query.size() == query_parameters_max)
      return std::unexpected("The query has more than " + std::to_string(query_parameters_max) +
                             " parameters");
    request.query.emplace_back(std::move(*name), std::move(*value));
  }
  return {};
}

// An escaped slash is a character within a segment, not the end of one (RFC 3986, section 2.2), and
// stays escaped: nothing of ours is called so. Decoded, "/api%2Fadmin" would be a way past a
// proxy that guards "/api/admin".
std::optional<std::string> path_from(std::string_view text) {
  constexpr std::string_view slash = "%2F";
  std::string path;
  while (true) {
    std::size_t end = text.find('%');
    while (end != std::string_view::npos && !equal_without_case(text.substr(end, 3), slash))
      end = text.find('%', end + 1);
    const auto part = percent_decoded(text.substr(0, end), false);
    if (!part) return std::nullopt;
    path += *part;
    if (end == std::string_view::npos) return path;
    path += slash;
    text.remove_prefix(end + slash.size());
  }
}

}  // namespace

std::string escaped_target(std::string_view target) {
  std::string out;
  out.reserve(target.size());
  for (const char c : target) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x80) {
      out += c;
    } else {
      out += '%';
      append_hex(out, byte, hex_digits_upper);
    }
  }
  return out;
}

std::expected<Request, std::string> parse_request(FramedRequest& framed) {
  Request request;
  const bool is_plain = is_ascii(framed.target);
  if (!is_plain && !is_utf8(framed.target))
    return std::unexpected(std::string("The request target is not UTF-8: percent-encode it"));
  if (!is_plain) request.target = escaped_target(framed.target);

  const std::string_view target = is_plain ? framed.target : request.target;
  const auto question = std::min(target.find('?'), target.size());
  auto path = path_from(target.substr(0, question));
  if (!path) return std::unexpected(std::string("Malformed escape in the path"));
  if (path->find('\0') != std::string::npos) return std::unexpected(std::string("NUL in the path"));
  request.path = std::move(*path);
  if (auto read = read_query(target.substr(std::min(question + 1, target.size())), request); !read)
    return std::unexpected(std::move(read.error()));

  if (is_plain) request.target = std::move(framed.target);
  request.method = std::move(framed.method);
  request.headers = std::move(framed.headers);
  request.body = std::move(framed.body);
  return request;
}

}  // namespace usher::http
