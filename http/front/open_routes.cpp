#include "http/front/open_routes.hpp"

#include <array>
#include <exception>
#include <memory>
#include <string>
#include <utility>

#include "base/log/log.hpp"
#include "http/front/errors.hpp"

namespace usher::http {
namespace {

void open_to_all(Response& response) {
  response.header("Access-Control-Allow-Origin", "*");
  response.header("Access-Control-Expose-Headers", "Link, Retry-After");
}

asio::awaitable<Response> answered(std::shared_ptr<const Handler> handler, bool is_data,
                                   const Request& request) {
  Response response;
  try {
    auto answering = (*handler)(request);
    response = co_await std::move(answering);
  } catch (const std::exception& error) {  // caught here, so that the page can read what happened
    log::error("a route failed", {{"why", error.what()}});
    response = internal_error();
  }
  if (is_data) {
    mark_as_data(response);
    response.header("Cache-Control", "no-store");
  }
  open_to_all(response);
  co_return response;
}

Handler opened(Handler handler, bool is_data) {
  return [handler = std::make_shared<const Handler>(std::move(handler)),
          is_data](const Request& request) { return answered(handler, is_data, request); };
}

asio::awaitable<Response> preflight(std::shared_ptr<const std::string> methods) {
  Response response;
  response.status = 204;
  response.header("Allow", *methods);
  response.header("Access-Control-Allow-Methods", *methods);
  response.header("Access-Control-Allow-Headers", "Content-Type, Authorization, Last-Event-ID");
  response.header("Access-Control-Max-Age", "600");
  open_to_all(response);
  co_return response;
}

}  // namespace

void mark_as_data(Response& response) {
  static constexpr std::array marks{no_sniffing, policy_for_data};
  response.headers.defaults = marks;
}

void open_refusal(const Request&, Response& response) {
  mark_as_data(response);
  open_to_all(response);
}

OpenRoutes& OpenRoutes::on(std::string_view method, std::string_view path, Handler handler) {
  if (const auto methods = methods_.add(method, path))
    router_.on("OPTIONS", path, [methods](const Request&) { return preflight(methods); });
  router_.on(method, path, opened(std::move(handler), /*is_data=*/true));
  return *this;
}

OpenRoutes& OpenRoutes::otherwise(Handler handler) {
  router_.otherwise(opened(std::move(handler), /*is_data=*/false));
  return *this;
}

}  // namespace usher::http
