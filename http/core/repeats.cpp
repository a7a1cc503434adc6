#include "http/core/repeats.hpp"

#include <openssl/rand.h>

#include <array>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "actors/market/core/sealing.hpp"
#include "actors/market/organisations/membership.hpp"
#include "base/byte_order_mark.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/front/bearer.hpp"
#include "http/front/json.hpp"

namespace usher::http {
namespace repeats {
namespace {

constexpr std::size_t secret_bytes = 32;

struct KeyedRequest {
  std::string caller;
  std::string route;
  std::string key;
  RequestKey::Fingerprint fingerprint{};

  [[nodiscard]] RequestKeyId id_for(std::string_view purpose) const {
    return request_key_id(caller, route + ' ' + std::string{purpose}, key);
  }
};

std::string keyed_hash(const Context& context, std::string_view text) {
  return hmac_of(without_bom(context.options.auth.key), text);
}

// A session that has ended still names its user, because the first request may have ended it.
std::string caller_name(const Context& context, const Request& request) {
  if (is_operator(context.options.auth, request)) return "operator" + request.verified_as;
  const std::string token{bearer_token(request).value_or("")};
  if (const auto& session = context.claimed_session(request); session && !is_api_key(token))
    return "user " + session->user.text;
  return "token " + token;
}

std::string route_name(const Request& request) {
  std::string path{trimmed(request.path, "/")};
  for (const auto& parameter : request.path_params)
    if (const auto at = path.find('/' + parameter.second); at != std::string::npos)
      path.replace(at + 1, parameter.second.size(), ":");
  for (char& c : path) c = lower_ascii(c);
  return request.method + ' ' + path;
}

// Passwords are left out, because this hash is fast. A replay that starts a session checks them.
// These hashes are stored, so the JSON must stay as it is: with sorted keys, and with numbers as
// this library prints them.
std::string body_hash(const Context& context, const Request& request) {
  constexpr std::size_t parsed_bytes_max = 256 * 1024;
  if (request.body.size() <= parsed_bytes_max && object_body(context, request)) {
    auto json = nlohmann::json::parse(request.body.empty() ? "{}" : request.body, nullptr,
                                      /*allow_exceptions=*/false);
    if (json.is_object()) {
      for (const char* secret : {"password", "currentPassword", "secondFactor"}) json.erase(secret);
      return keyed_hash(context, json.dump());
    }
  }
  const bool is_about_account = route_name(request).contains(" api/users/");
  return is_about_account ? std::string{} : keyed_hash(context, request.body);
}

// nullopt without a key.
std::expected<std::optional<KeyedRequest>, Response> keyed_request(const Context& context,
                                                                   const Request& request) {
  auto key = key_where(context.options.keys_on_every_write, request,
                       context.options.idempotency_key_length_max);
  if (!key) return std::unexpected{problem(Complaints{key.error()})};
  if (!*key) return std::nullopt;
  Parts parts{body_hash(context, request)};
  for (const auto* pairs : {&request.path_params, &request.query})
    for (const auto& [name, value] : *pairs)
      parts.push_back(keyed_hash(context, name + '=' + value));
  if (const auto organisation = request.headers.joined(organisation_header))
    parts.push_back(keyed_hash(context, *organisation));
  return KeyedRequest{caller_name(context, request), route_name(request), **std::move(key),
                      fingerprint_of(parts)};
}

RequestKey::AnyId record_of(int status) {
  return {static_cast<std::uint8_t>(status / 100), static_cast<std::uint8_t>(status % 100)};
}
int status_in(const RequestKey::AnyId& record) { return record[0] * 100 + record[1]; }
bool is_success(const Response& response) { return response.status / 100 == 2; }

Reply replay(Context& context, const RouteEntry& entry, const Request& request, int status) {
  if (status == 204) co_return no_content();
  if (!entry.repeats.replay) co_return json_response(status, "{}");
  Response response = co_await response_of(entry.repeats.replay(context, request));
  if (is_success(response)) response.status = status;
  co_return response;
}

// The comparison is not atomic with the write. A resource without a GET has no ETag to match.
RouteTask<> refuse_conditions(Context& context, const RouteEntry& entry, const Request& request) {
  const bool names_resource = request.method == "PUT" || request.method == "DELETE";
  static constexpr std::array<std::string_view, 3> names{"If-Match", "If-None-Match",
                                                         "If-Unmodified-Since"};
  for (const std::string_view name : names)
    if (request.headers.find(name) && !(names_resource && name == "If-Match"))
      co_return std::unexpected{error_response(
          400, code::invalid_precondition, phrase("{0} is not supported for this request", name))};
  const auto tags = request.headers.joined("If-Match");
  if (!tags || trimmed(*tags) == "*") co_return {};
  if (!is_etag_list(*tags))
    co_return std::unexpected{error_response(400, code::invalid_precondition,
                                             phrase("If-Match must be * or a list of ETags"))};
  if (entry.read && *entry.read) {
    Request get = request;
    get.method = "GET";
    Response current = co_await response_of((*entry.read)(context, get));
    if (current.status != 200 && current.status != 404)
      co_return std::unexpected{std::move(current)};
    const std::string tag{current.headers.find("ETag").value_or(content_etag(current.body))};
    if (current.status == 200 && names_etag(*tags, etag_in(context.history(), tag))) co_return {};
  }
  co_return std::unexpected{
      error_response(412, code::stale_version, phrase("If-Match does not name the current ETag"))};
}

Reply serve_conditional(Context& context, const RouteEntry& entry, const Request& request) {
  co_await refuse_conditions(context, entry, request);
  co_return co_await entry.route(context, request);
}

Reply serve_new(Context& context, const RouteEntry& entry, const Request& request) {
  const Headers& headers = request.headers;
  const bool is_conditional = headers.find("If-Match") || headers.find("If-None-Match") ||
                              headers.find("If-Unmodified-Since");
  if (is_conditional && entry.conditions == Conditions::refused)
    return serve_conditional(context, entry, request);
  return entry.route(context, request);
}

Reply serve_keyed(Context& context, const RouteEntry& entry, const Request& request) {
  const auto keyed = co_await keyed_request(context, request);
  const RequestKeyId id = keyed->id_for("done");
  const auto done = co_await attempt(context.market.request_keys.get(id, context.deadline()));
  if (!done && !is(done.error(), Rejection::not_found)) co_return problem(done.error());
  if (done && done->state->fingerprint != keyed->fingerprint)
    co_return problem(rejected_as(Rejection::key_reused).error());
  auto answering = done ? replay(context, entry, request, status_in(done->state->id))
                        : serve_new(context, entry, request);
  Response response = co_await response_of(std::move(answering));
  if (done || !is_success(response)) co_return response;
  const RequestKey::Command record =
      RequestKey::Claim{keyed->fingerprint, record_of(response.status)};
  // The write has succeeded even if this fails.
  co_await attempt(context.market.request_keys.ask(id, record, context.ask_options()));
  co_return response;
}

}  // namespace
}  // namespace repeats

Reply serve_write(Context& context, const RouteEntry& entry, const Request& request) {
  const bool is_keyed = entry.repeats.kind == Repeats::Kind::recorded &&
                        context.options.keys_on_every_write &&
                        request.headers.find("Idempotency-Key");
  return is_keyed ? repeats::serve_keyed(context, entry, request)
                  : repeats::serve_new(context, entry, request);
}

RouteTask<WriteAttempt> attempt_of(Context& context, const Request& request) {
  const auto keyed = co_await repeats::keyed_request(context, request);
  WriteAttempt drawn{context.market.ids.new_ticket_id().bytes(),
                     std::string(repeats::secret_bytes, '\0')};
  if (!keyed) {
    if (RAND_priv_bytes(reinterpret_cast<unsigned char*>(drawn.secret.data()),
                        repeats::secret_bytes) != 1)
      co_return std::unexpected{internal_error()};
    co_return drawn;
  }
  // With the fingerprint in the id, a key that was only tried can be used for another request.
  const repeats::KeyedRequest& wanted = *keyed;
  const std::string asked(wanted.fingerprint.begin(), wanted.fingerprint.end());
  const MadeOnce once{OnceKey{wanted.id_for("attempt " + asked), wanted.fingerprint},
                      context.deadline()};
  const auto claimed = co_await usher::claim(context.market, once, drawn.id);
  drawn.id = claimed.id;
  drawn.is_repeat = claimed.is_repeat;
  drawn.secret =
      repeats::keyed_hash(context, "secret " + TicketId{drawn.id}.hex() + ' ' + wanted.key);
  co_return drawn;
}

}  // namespace usher::http
