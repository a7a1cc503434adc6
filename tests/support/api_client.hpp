// Calls the routes as a client would, without sockets: a router over a FakeMarket, one request at
// a time, and a few users with sessions.
#pragma once

#include <doctest/doctest.h>

#include <asio/awaitable.hpp>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "http/core/context.hpp"
#include "tests/support/fake_market.hpp"

namespace usher::test {

using Json = nlohmann::json;
using HeaderList = std::vector<std::pair<std::string, std::string>>;

// As config/course.toml has it: tokens without an end, cookies without samesite, errors without a
// code, and a body that is not JSON counts as {}.
http::RouteOptions course_options();
// As every other profile has it.
http::RouteOptions strict_options();

// Runs a coroutine to its end; the market answers at once, so nothing is left waiting.
http::Response run(asio::awaitable<http::Response> coroutine);
std::string run(http::RouteTask<std::string> task);  // requires that it ends with a value

struct Answer {
  int status = 0;
  http::Headers headers;
  std::string text;
  std::optional<http::OpenStream> stream;

  [[nodiscard]] Json json() const;
  [[nodiscard]] std::string header(std::string_view name) const {
    return std::string{headers.find(name).value_or("")};
  }
  // "message" or "message (field)", one for each entry.
  [[nodiscard]] std::vector<std::string> errors() const;
  [[nodiscard]] std::vector<std::string> codes() const;
};
using Errors = std::vector<std::string>;

class ApiClient {
 public:
  explicit ApiClient(http::RouteOptions options = course_options(),
                     http::RouteServices services = {}, const DeclineLimits& declines = {});
  ~ApiClient();

  FakeMarket market;
  http::Router router;
  std::shared_ptr<http::Context> context;
  std::string client_address = "203.0.113.7";

  Answer call(std::string method, std::string_view target, HeaderList headers = {},
              std::string body = {});

  Answer get(std::string_view target, HeaderList headers = {});
  Answer post(std::string_view target, const Json& body, HeaderList headers = {});
  Answer put(std::string_view target, const Json& body, HeaderList headers = {});
  Answer send(std::string method, std::string_view target, std::string body,
              HeaderList headers = {});

  // A session for any user, forged as existing suites do: nobody has signed up.
  [[nodiscard]] std::pair<std::string, std::string> as(const std::string& user) const;
  [[nodiscard]] std::pair<std::string, std::string> as_operator() const;

  // Shorthands for what most tests need first.
  std::string offer(const std::string& seller, const std::string& title = "Concert",
                    const Json& price = 20);
  std::string reserve(const std::string& buyer, const std::string& ticket);
  Answer pay(const std::string& buyer, const std::string& order,
             const std::string& token = "tok_visa");
};

// The cookie of a new account, for the routes that check the session against its account.
std::pair<std::string, std::string> signed_up(ApiClient& api);

inline const std::string unknown_id = "65a1f0c2b3d4e5f60718293a";

}  // namespace usher::test
