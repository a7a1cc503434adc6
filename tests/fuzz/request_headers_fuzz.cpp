// Header values after framing. Each reader agrees with a simple reference, or keeps the rule that
// its callers rely on. An input is a value, and after a line feed a second one. Every reader gets
// them under its own header's name.
#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "base/hex.hpp"
#include "base/host_port.hpp"
#include "base/text.hpp"
#include "base/trace.hpp"
#include "http/core/auth.hpp"
#include "http/core/cross_origin.hpp"
#include "http/core/idempotency.hpp"
#include "http/front/accept.hpp"
#include "http/front/client_address.hpp"
#include "http/front/etag.hpp"
#include "http/front/json_body.hpp"
#include "http/front/public_event.hpp"
#include "http/front/stream_answer.hpp"
#include "tests/fuzz/target.hpp"
#include "tests/fuzz/text_reference.hpp"

namespace request_headers_fuzz {

namespace {

using namespace usher;
using namespace usher::http;
using namespace usher::reference;

void demand(bool condition) {
  if (!condition) std::abort();
}

Request post_with(std::vector<std::pair<std::string, std::string>> headers) {
  Request request;
  request.method = "POST";
  request.headers.entries = std::move(headers);
  return request;
}

// ---- Accept and Accept-Encoding

// The last item with this name decides, by its first weight.
std::optional<bool> is_accepted(const std::string& list, std::string_view name) {
  std::optional<bool> accepted;
  for (const std::string& item : split(lower(list), ',')) {
    const auto parts = split(item, ';');
    if (trimmed(parts.front()) != name) continue;
    const auto weight = std::find_if(parts.begin() + 1, parts.end(), [](const std::string& part) {
      return trimmed(part).starts_with("q=") && trimmed(part) != "q=";
    });
    accepted = weight == parts.end() || !consists_of(trimmed(*weight).substr(2), "0.");
  }
  return accepted;
}

void check_accept(const std::string& list) {
  const bool by_wildcard = is_accepted(list, "*").value_or(false);
  for (const std::string_view name : {"text/html", "gzip"}) {
    const auto expected = is_accepted(list, name);
    demand(accept_names(list, name) == expected.value_or(false));
    demand(accept_takes(list, name) == expected.value_or(by_wildcard));
  }
}

// ---- If-Match and If-None-Match

// The quoted tags of a list in the grammar of RFC 9110, section 8.8.3. Empty if it is malformed.
std::vector<std::string_view> entity_tags(std::string_view list) {
  const auto skip = [&](std::string_view characters) {
    list.remove_prefix(std::min(list.find_first_not_of(characters), list.size()));
  };
  const auto is_forbidden = [](unsigned char c) { return c <= ' ' || c == 0x7f; };
  std::vector<std::string_view> tags;
  for (skip(" \t,"); !list.empty(); skip(" \t,")) {
    if (list.starts_with("W/")) list.remove_prefix(2);
    const auto close = list.find('"', 1);
    if (!list.starts_with('"') || close == std::string_view::npos) return {};
    tags.push_back(list.substr(0, close + 1));
    list.remove_prefix(close + 1);
    skip(" \t");
    if (std::ranges::any_of(tags.back(), is_forbidden)) return {};
    if (!list.empty() && !list.starts_with(',')) return {};
  }
  return tags;
}

int status_after(const char* header, const std::string& list, std::string_view etag) {
  Response response;
  response.body = "content";
  response.header("ETag", std::string{etag});
  apply_preconditions(post_with({{header, list}}), response);
  demand((response.status == 200) == (response.body == "content"));
  return response.status;
}

void check_entity_tags(const std::string& list) {
  constexpr std::string_view current = "\"3\"";
  const auto tags = entity_tags(list);
  const bool is_wildcard = trimmed(list) == "*";
  const bool is_valid = is_wildcard || !tags.empty();
  demand(is_etag_list(list) == is_valid);
  if (!is_valid) return demand(status_after("If-Match", list, current) == 400);
  const bool matches = is_wildcard || std::ranges::contains(tags, current);
  demand(status_after("If-Match", list, current) == (matches ? 200 : 412));
  demand(status_after("If-None-Match", list, current) == (matches ? 304 : 200));
  if (!tags.empty()) demand(names_etag(list, tags.back()));
}

// ---- X-Forwarded-For and X-Forwarded-Proto

void check_forwarding(const std::string& first, const std::string& second) {
  static const Networks trusted = Networks::parse({"10.0.0.0/8", "fd00::/8"}).value();
  static const auto proxy = asio::ip::make_address("10.0.0.1");
  const auto client_of = [](const std::vector<std::string>& values) {
    Headers headers;
    for (const std::string& value : values) headers.add("X-Forwarded-For", value);
    return forwarded_client(headers, proxy, false, trusted).address;
  };
  const auto client = client_of({first});
  demand(unmapped(client) == client);
  demand(client_of({client.to_string()}) == client);
  // Nothing that stands before an untrusted hop counts, and a trusted hop changes nothing.
  demand(client_of({first + ", 203.0.113.7"}) == asio::ip::make_address("203.0.113.7"));
  demand(client_of({first + ", 10.0.0.1"}) == client);
  demand(client_of({first, second}) == client_of({first + ',' + second}));

  const auto headers = post_with({{"X-Forwarded-Proto", first}}).headers;
  const bool is_https = trimmed(split(lower(first), ',').back()) == "https";
  demand(forwarded_client(headers, proxy, !is_https, trusted).secure == is_https);

  if (const auto network = Networks::parse({first}))
    demand(network->contain(asio::ip::make_address(split(first, '/').front())));
}

// ---- Host, Origin and Sec-Fetch-Site

constexpr const char* partner = "https://partner.example";

bool is_allowed_origin(std::string_view text, bool is_secure) {
  const std::string origin = lower(text);
  if (origin == "http://shop.example" || origin == "http://shop.example:80") return !is_secure;
  return origin == "https://shop.example" || origin == "https://shop.example:443" ||
         origin == partner;
}

void check_origin(const std::string& value) {
  static const OriginRules rules{true, {partner}};
  const auto scheme_end = std::min(value.find("://"), value.size());
  const auto url_origin = value.substr(0, value.find_first_of("/?#", scheme_end + 3));
  for (const bool is_secure : {false, true}) {
    Request request = post_with({{"Host", "shop.example"}});
    request.secure = is_secure;
    demand(is_own_url(rules, request, value) == is_allowed_origin(url_origin, is_secure));
    request.headers.add("Origin", value);
    demand(is_foreign(rules, request) != is_allowed_origin(value, is_secure));
  }
  const std::string text = lower(value);
  demand(is_foreign(rules, post_with({{"Host", value}, {"Origin", "https://shop.example"}})) !=
         (text == "shop.example" || text == "shop.example:443"));
  demand(is_foreign(rules, post_with({{"Sec-Fetch-Site", value}})) !=
         (text == "same-origin" || text == "none"));

  Response response;
  name_origin(rules, post_with({{"Origin", value}}), response);
  demand(response.headers.find("Access-Control-Allow-Origin").has_value() == (text == partner));
}

void check_address(const std::string& value) {
  if (const auto at = host_port(value)) demand(!at->host.empty() && host_port(at->text()) == at);
  if (const auto url = base_url(value))
    demand(base_url((url->is_secure ? "https://" : "http://") + url->at.text()) == url);
}

// ---- single values

void check_last_event_id(const std::string& value) {
  const auto stream = stream_answer(post_with({{"Last-Event-ID", value}}), {}).stream.value();
  demand(stream.is_lost == (!value.empty() && !stream.after));
  // A cursor differs from its canonical text only in case and leading zeros.
  if (!stream.after) return;
  const std::string canonical = text_of(*stream.after);
  demand(lower(value).ends_with(canonical));
  demand(consists_of(value.substr(0, value.size() - canonical.size()), "0"));
}

void check_idempotency_key(const std::string& first, const std::string& second) {
  constexpr std::size_t length_max = 40;
  constexpr const char* header = "Idempotency-Key";
  const bool is_valid = !first.empty() && first.size() <= length_max &&
                        std::ranges::all_of(first, [](char c) { return c >= '!' && c <= '~'; });
  const auto key = http::key_of(post_with({{header, first}}), length_max);
  demand(is_valid ? key && *key == first : !key);
  demand(!http::key_of(post_with({{header, first}, {header, second}}), length_max));
  // Moving the border between a user and a key gives another ID.
  demand(second.empty() ||
         request_key_id(first, "", second).bytes != request_key_id(first + second, "", "").bytes);
}

// W3C Trace Context, section 3.2.
bool is_valid_traceparent(const std::vector<std::string>& parts) {
  const auto is_hex = [&](std::size_t part, std::size_t size) {
    return parts[part].size() == size && consists_of(parts[part], hex_digits);
  };
  if (parts.size() < 4 || !is_hex(0, 2) || !is_hex(1, 32) || !is_hex(2, 16) || !is_hex(3, 2))
    return false;
  return parts[0] != "ff" && (parts[0] != "00" || parts.size() == 4) &&
         !consists_of(parts[1], "0") && !consists_of(parts[2], "0");
}

void check_tracing(const std::string& value) {
  if (is_request_id(value))
    demand(RequestId{value}.view() == value && percent_encoded(value) == value);
  const std::string span = "00000000000000a1";
  const auto parts = split(value, '-');
  const Traceparent next = continued(value, span);
  demand(next.empty() != is_valid_traceparent(parts));
  if (!next.empty())
    demand(is_traceparent(next.view()) && next.view().starts_with("00-" + parts[1] + '-' + span));
}

void check_content_headers(const std::string& value) {
  const auto status_of = [](const std::string& type, const std::string& encoding) {
    Request request = post_with({{"Content-Type", type}, {"Content-Encoding", encoding}});
    request.body = "{}";
    const auto body = parse_body(request, {});
    return body ? 200 : body.error().status;
  };
  const std::string text = lower(value);
  const bool is_json = trimmed(split(text, ';').front()) == "application/json";
  demand(is_json || status_of(value, "") == 415);
  // The last charset counts.
  demand(status_of(value + "; charset=utf-8", "") == (is_json ? 200 : 415));
  demand(status_of(value + "; charset=latin1", "") == 415);
  const bool is_identity = trimmed(text).empty() || trimmed(text) == "identity";
  demand(status_of("application/json", value) == (is_identity ? 200 : 415));
}

// No cookie hides or changes another one.
void check_cookies(const std::string& value) {
  const Request alone = post_with({{"Cookie", value}});
  const Request among = post_with({{"Cookie", "session=a; " + value + "; session=b"}});
  auto expected = cookies(alone, "session");
  for (const auto each : expected) demand(!each.contains(';'));
  expected.insert(expected.begin(), "a");
  expected.emplace_back("b");
  demand(cookies(among, "session") == expected);
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const auto lines = split({reinterpret_cast<const char*>(data), size}, '\n');
  const std::string& first = lines.front();
  const std::string second = lines.size() > 1 ? lines[1] : "";
  check_accept(first);
  check_entity_tags(first);
  check_forwarding(first, second);
  check_origin(first);
  check_address(first);
  check_last_event_id(first);
  check_idempotency_key(first, second);
  check_tracing(first);
  check_content_headers(first);
  check_cookies(first);
  return 0;
}

const usher::fuzz::Target registration{"request_headers", test_one_input};

}  // namespace request_headers_fuzz
