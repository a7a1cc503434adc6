#include "tests/support/api_client.hpp"

#include <asio/co_spawn.hpp>
#include <asio/io_context.hpp>
#include <exception>

#include "http/front/ascii.hpp"

namespace usher::test {
namespace {

http::Reply keep_text(http::RouteTask<std::string> task, std::optional<std::string>& text) {
  text = co_await std::move(task);
  co_return http::Response{};
}

void read_query(http::Request& request, std::string_view query) {
  while (!query.empty()) {
    const auto end = query.find('&');
    const auto pair = query.substr(0, end);
    const auto equals = pair.find('=');
    const auto value = equals == std::string_view::npos ? "" : pair.substr(equals + 1);
    request.query.emplace_back(*http::percent_decoded(pair.substr(0, equals), true),
                               *http::percent_decoded(value, true));
    query = end == std::string_view::npos ? std::string_view{} : query.substr(end + 1);
  }
}

}  // namespace

http::RouteOptions course_options() {
  http::RouteOptions options;
  options.auth.key = "a key for tests only";
  options.auth.token_ttl_ms = 0;
  options.auth.cookie_samesite = "off";
  options.auth.operator_token = "the operator's token";
  options.error_codes = false;
  options.body.json_only = false;
  options.pages.any_parameters = true;
  options.events_have_course_shape = true;
  options.metrics_are_public = true;
  return options;
}

http::RouteOptions strict_options() {
  auto options = course_options();
  options.error_codes = true;
  options.body.json_only = true;
  options.pages.any_parameters = false;
  options.events_have_course_shape = false;
  options.metrics_are_public = false;
  return options;
}

http::Response run(asio::awaitable<http::Response> coroutine) {
  asio::io_context io;
  std::optional<http::Response> result;
  asio::co_spawn(io, std::move(coroutine),
                 [&](const std::exception_ptr& error, http::Response value) {
                   if (error) std::rethrow_exception(error);
                   result = std::move(value);
                 });
  io.run();
  REQUIRE(result.has_value());
  return std::move(*result);
}
std::string run(http::RouteTask<std::string> task) {
  std::optional<std::string> text;
  run(http::serve(keep_text(std::move(task), text)));
  REQUIRE(text.has_value());
  return std::move(*text);
}

Json Answer::json() const { return Json::parse(text); }

std::vector<std::string> Answer::errors() const {
  std::vector<std::string> out;
  const auto body = json();
  for (const auto& error : body.at("errors")) {
    std::string line = error.at("message");
    if (error.contains("field")) line += " (" + error.at("field").get<std::string>() + ")";
    out.push_back(std::move(line));
  }
  return out;
}

std::vector<std::string> Answer::codes() const {
  std::vector<std::string> out;
  const auto body = json();
  for (const auto& error : body.at("errors")) out.push_back(error.at("code"));
  return out;
}

ApiClient::ApiClient(http::RouteOptions options, http::RouteServices services,
                     const DeclineLimits& declines)
    : market(declines) {
  context = http::add_routes(router, market, std::move(options), std::move(services));
  router.otherwise(http::api_or(context, nullptr));
}

ApiClient::~ApiClient() = default;

Answer ApiClient::call(std::string method, std::string_view target, HeaderList headers,
                       std::string body) {
  http::Request request;
  request.method = std::move(method);
  request.target = target;
  request.client = client_address;
  request.id = "test";
  const auto question = target.find('?');
  request.path = *http::percent_decoded(target.substr(0, question), false);
  if (question != std::string_view::npos) read_query(request, target.substr(question + 1));
  for (auto& [name, value] : headers) request.headers.add(name, value);
  request.body = std::move(body);
  const auto match = router.match(request);
  REQUIRE(match.handler != nullptr);
  auto response = run((*match.handler)(request));
  return {response.status, response.headers, response.body, response.stream};
}

Answer ApiClient::get(std::string_view target, HeaderList headers) {
  return call("GET", target, std::move(headers));
}
Answer ApiClient::post(std::string_view target, const Json& body, HeaderList headers) {
  return send("POST", target, body.dump(), std::move(headers));
}
Answer ApiClient::put(std::string_view target, const Json& body, HeaderList headers) {
  return send("PUT", target, body.dump(), std::move(headers));
}
Answer ApiClient::send(std::string method, std::string_view target, std::string body,
                       HeaderList headers) {
  headers.emplace_back("Content-Type", "application/json");
  return call(std::move(method), target, std::move(headers), std::move(body));
}

std::pair<std::string, std::string> ApiClient::as(const std::string& user) const {
  const auto& auth = context->options.auth;
  const http::Session session{UserId{user}, user + "@example.com", std::nullopt};
  const auto cookie = http::session_cookie(auth, http::issue_token(auth, session, market.clock));
  return {"Cookie", cookie.substr(0, cookie.find(';'))};
}
std::pair<std::string, std::string> ApiClient::as_operator() const {
  return {"Authorization", "Bearer " + context->options.auth.operator_token};
}

std::pair<std::string, std::string> signed_up(ApiClient& api) {
  const Json body{{"email", "new@example.com"}, {"password", "a long new password"}};
  const auto cookie = api.post("/api/users/signup", body).header("Set-Cookie");
  return {"Cookie", cookie.substr(0, cookie.find(';'))};
}

std::string ApiClient::offer(const std::string& seller, const std::string& title,
                             const Json& price) {
  const auto answer = post("/api/tickets", {{"title", title}, {"price", price}}, {as(seller)});
  REQUIRE(answer.status == 201);
  return answer.json().at("id");
}
std::string ApiClient::reserve(const std::string& buyer, const std::string& ticket) {
  const auto answer = post("/api/orders", {{"ticketId", ticket}}, {as(buyer)});
  REQUIRE(answer.status == 201);
  return answer.json().at("id");
}
Answer ApiClient::pay(const std::string& buyer, const std::string& order,
                      const std::string& token) {
  return post("/api/payments", {{"orderId", order}, {"token", token}}, {as(buyer)});
}

}  // namespace usher::test
