#include "http/core/auth.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "actors/market/core/sealing.hpp"
#include "base/byte_order_mark.hpp"
#include "base/json_writer.hpp"
#include "http/core/token_cache.hpp"
#include "http/front/ascii.hpp"
#include "http/front/base64.hpp"
#include "http/front/bearer.hpp"
#include "http/front/json_body.hpp"

namespace usher::http {
namespace {

constexpr std::string_view second_cookie_name = "session";
// A request with more cookies of one name is an attack on our time.
constexpr std::size_t cookies_of_a_name_max = 4;

// Tokens from before there were session versions, and of accounts that never signed out, have none.
constexpr const char* session_version_claim = "sv";
constexpr const char* confirmed_claim = "confirmed";                   // true or absent
constexpr std::uint64_t session_version_max = std::uint64_t{1} << 53;  // exact in every JSON

// A text that is not JSON gives an object without members. The caller limits its size.
JsonDocument json_object(std::string_view text) {
  static const FieldShape shape = shape_of_names({"jwt", "alg", "crit", "id", "email", "exp", "nbf",
                                                  "iat", session_version_claim, confirmed_claim});
  return parse_json(text, shape, {.depth_max = text.size(), .json_only = false})
      .value_or(JsonDocument{});
}

JsonDocument json_part(std::string_view base64_text) {
  return json_object(from_base64(base64_text).value_or(""));
}

std::optional<std::string> text_member(const JsonValue& object, const char* name) {
  const auto found = object[name];
  if (!found.is_string()) return std::nullopt;
  return std::string{found.text()};
}

// NumericDate: seconds, possibly with a fraction, which is dropped.
std::optional<std::int64_t> time_member(const JsonValue& object, const char* name) {
  const auto seconds = object[name].as_double();
  if (!seconds || std::abs(*seconds) >= 1e15) return std::nullopt;
  return static_cast<std::int64_t>(std::floor(*seconds));
}

// A member that is there but is not a time is a reason to refuse, not to ignore it.
bool is_absent_or_time(const JsonValue& object, const char* name) {
  return !object[name].is_given() || time_member(object, name);
}

std::optional<std::uint64_t> session_version(const JsonValue& payload) {
  const auto found = payload[session_version_claim];
  if (!found.is_given()) return 0;
  const auto version = found.as_unsigned();
  return version <= session_version_max ? version : std::nullopt;
}

// Ours, and that of most libraries.
const std::string& usual_header() {
  static const std::string header = base64_url(R"({"alg":"HS256","typ":"JWT"})");
  return header;
}

bool is_known_header(std::string_view text) {
  if (text == usual_header()) return true;
  const auto header = json_part(text);
  return text_member(header.root(), "alg") == "HS256" && !header["crit"].is_given();
}

// nullopt unless a holder of the key has signed it and it is a session.
std::optional<Claims> signed_claims(const AuthOptions& options, std::string_view token) {
  const auto first = token.find('.');
  if (first == std::string_view::npos) return std::nullopt;
  const auto second = token.find('.', first + 1);
  if (second == std::string_view::npos) return std::nullopt;

  // A third dot would be part of the signature, where it is no digit.
  const auto mac = from_base64(token.substr(second + 1));
  const auto expected = hmac_of(without_bom(options.key), token.substr(0, second));
  if (!mac || expected.empty() || !equal_in_constant_time(*mac, expected)) return std::nullopt;

  // From here on the text is one that a holder of the key has signed.
  if (!is_known_header(token.substr(0, first))) return std::nullopt;
  const auto document = json_part(token.substr(first + 1, second - first - 1));
  const JsonValue payload = document.root();
  for (const char* name : {"exp", "nbf", "iat"})
    if (!is_absent_or_time(payload, name)) return std::nullopt;
  const auto id = text_member(payload, "id");
  if (!id || id->empty() || id->size() > options.user_id_bytes_max) return std::nullopt;
  const auto version = session_version(payload);
  if (!version) return std::nullopt;
  Claims claims{{UserId{*id}, text_member(payload, "email"), time_member(payload, "iat")},
                time_member(payload, "exp"),
                time_member(payload, "nbf")};
  claims.session.version = *version;
  claims.session.is_confirmed = payload[confirmed_claim].is_given();
  return claims;
}

bool is_in_force(const AuthOptions& options, const Claims& claims, TimeMs now) {
  if (claims.expires_s && now >= *claims.expires_s * 1000) return false;
  if (claims.starts_s && now < *claims.starts_s * 1000) return false;
  if (options.token_ttl_ms == 0) return true;
  if (!claims.session.issued_s) return false;
  const DurationMs age_ms = now - *claims.session.issued_s * 1000;
  return age_ms < options.token_ttl_ms && age_ms >= -options.clock_skew_ms_max;
}

// When is_in_force() will be over.
std::optional<TimeMs> end_of(const AuthOptions& options, const Claims& claims) {
  std::optional<TimeMs> end;
  if (claims.expires_s) end = *claims.expires_s * 1000;
  if (options.token_ttl_ms == 0 || !claims.session.issued_s) return end;
  const TimeMs too_old = *claims.session.issued_s * 1000 + options.token_ttl_ms;
  return end ? std::min(*end, too_old) : too_old;
}

std::optional<Claims> claims_of_token(const AuthOptions& options, std::string_view token) {
  if (options.key.empty() || token.size() > options.token_bytes_max) return std::nullopt;
  return signed_claims(options, token);
}

// What we have written ourselves, and so does cookie-session, needs no parser: each node of a
// cluster reads each buyer's cookie once.
std::optional<std::string> token_in_cookie(std::string_view holder) {
  constexpr std::string_view before = R"({"jwt":")", behind = R"("})";
  if (holder.starts_with(before)) {
    const auto rest = holder.substr(before.size());
    const auto token = rest.substr(0, rest.find('"'));
    if (rest.substr(token.size()) == behind && token.find('\\') == std::string_view::npos)
      return std::string{token};
  }
  return text_member(json_object(holder).root(), "jwt");
}

std::optional<Claims> claims_of_cookie(const AuthOptions& options, std::string_view value) {
  // The token is encoded twice in it, each time a third longer; blanks and names are few.
  if (value.size() > 4 * options.token_bytes_max) return std::nullopt;
  std::string decoded;
  if (value.find('%') != std::string_view::npos) {  // some clients encode "=" and "+"
    auto plain = percent_decoded(value, false);
    if (!plain) return std::nullopt;
    decoded = std::move(*plain);
    value = decoded;
  }
  const auto holder = from_base64(value);
  const auto token = holder ? token_in_cookie(*holder) : std::nullopt;
  return token ? claims_of_token(options, *token) : std::nullopt;
}

// `text` is a token, or a cookie that holds one, and `read` verifies it: once, as long as it is
// remembered. Whether it is in force is asked each time.
template <class Read>
std::optional<Session> session_from(const AuthOptions& options, std::string_view text, TimeMs now,
                                    TokenCache* cache, Read read) {
  auto claims = cache != nullptr ? cache->find(text) : std::nullopt;
  if (!claims) {
    claims = read(options, text);
    if (claims && cache != nullptr) cache->add(text, *claims);
  }
  if (!claims || !is_in_force(options, *claims, now)) return std::nullopt;
  claims->session.ends_at = end_of(options, *claims);
  return std::move(claims->session);
}

}  // namespace

std::string issue_token(const AuthOptions& options, const Session& session, TimeMs now) {
  const std::int64_t issued_s = now / 1000;
  const auto payload = json_of([&](JsonWriter& json) {
    json.begin_object();
    json.field("id", session.user.text).field("email", session.email.value_or(""));
    json.field("iat", issued_s);
    if (session.version > 0) json.field(session_version_claim, session.version);
    if (session.is_confirmed) json.field(confirmed_claim, true);
    if (options.token_ttl_ms > 0) json.field("exp", issued_s + options.token_ttl_ms / 1000);
    json.end_object();
  });
  std::string token = usual_header() + '.' + base64_url(payload);
  const std::string mac = hmac_of(without_bom(options.key), token);
  return token + '.' + base64_url(mac);
}

std::optional<Session> verify_token(const AuthOptions& options, std::string_view token, TimeMs now,
                                    TokenCache* cache) {
  return session_from(options, token, now, cache, claims_of_token);
}

std::vector<std::string_view> cookies(const Request& request, std::string_view name) {
  std::vector<std::string_view> values;
  for (const auto& [header, text] : request.headers.entries) {
    if (!equal_without_case(header, "Cookie")) continue;
    std::string_view rest = text;
    while (!rest.empty()) {
      const auto end = rest.find(';');
      const auto pair = trimmed(rest.substr(0, end));
      rest = end == std::string_view::npos ? std::string_view{} : rest.substr(end + 1);
      const auto equals = pair.find('=');
      if (equals == std::string_view::npos || trimmed(pair.substr(0, equals)) != name) continue;
      auto value = trimmed(pair.substr(equals + 1));
      if (value.size() >= 2 && value.front() == '"' && value.back() == '"')
        value = value.substr(1, value.size() - 2);
      values.push_back(value);
    }
  }
  return values;
}

std::optional<Session> session_of(const AuthOptions& options, const Request& request, TimeMs now,
                                  TokenCache* cache) {
  if (const auto token = bearer_token(request))
    if (auto session = verify_token(options, *token, now, cache)) return session;
  for (const std::string_view name : {std::string_view{options.cookie_name}, second_cookie_name}) {
    auto values = cookies(request, name);
    if (values.size() > cookies_of_a_name_max) values.resize(cookies_of_a_name_max);
    for (const auto value : values)
      if (auto session = session_from(options, value, now, cache, claims_of_cookie)) return session;
  }
  return std::nullopt;
}

bool has_operator_token(const AuthOptions& options, const Request& request) {
  return has_bearer(request, options.operator_token) && !request.headers.find(remote_header);
}

bool is_operator(const AuthOptions& options, const Request& request) {
  return !request.verified_as.empty() || has_operator_token(options, request);
}

std::string session_cookie(const AuthOptions& options, std::string_view token) {
  const auto holder =
      json_of([&](JsonWriter& json) { json.begin_object().field("jwt", token).end_object(); });
  std::string cookie = options.cookie_name + '=' + base64(holder) + "; path=/; httponly";
  if (options.cookie_secure) cookie += "; secure";
  if (options.cookie_samesite != "off") cookie += "; samesite=" + options.cookie_samesite;
  if (options.token_ttl_ms > 0)
    cookie += "; Max-Age=" + std::to_string(options.token_ttl_ms / 1000);
  return cookie;
}

std::string clearing_cookie(const AuthOptions& options) {
  std::string cookie =
      options.cookie_name + "=; path=/; expires=Thu, 01 Jan 1970 00:00:00 GMT; httponly";
  // Without it a browser keeps the cookie, and whoever has it stays signed in.
  const bool is_prefixed =
      options.cookie_name.starts_with("__Host-") || options.cookie_name.starts_with("__Secure-");
  if (is_prefixed) cookie += "; secure";
  return cookie;
}

void set_cookie(Response& response, const AuthOptions& options, const std::string& cookie) {
  response.header("Set-Cookie", cookie);
  if (options.cookie_alias && options.cookie_name.find(':') != std::string::npos)
    response.header("Set-Cookie",
                    std::string{second_cookie_name} + cookie.substr(options.cookie_name.size()));
}

}  // namespace usher::http
