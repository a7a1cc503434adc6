// The tasks of routes (actors/runtime/tasks/task.hpp), and their adapters to asio.
#pragma once

#include <asio/awaitable.hpp>
#include <functional>
#include <utility>
#include <variant>

#include "actors/runtime/tasks/task.hpp"
#include "http/front/errors.hpp"
#include "http/front/json_body.hpp"
#include "http/front/message.hpp"
#include "http/front/router.hpp"

namespace usher {

// A route's error is the response that the client gets.
template <>
struct TaskErrors<http::Response> {
  static constexpr bool runs_at_home = true;
  static http::Response from(http::Response&& response) { return std::move(response); }
  static http::Response from(const Refusal& refusal);  // with the translation given to serve()
  static http::Response from(http::Complaints&& complaints);
  static http::Response from(http::Complaint&& complaint);
  static http::Response from(const http::BodyError& error);
  static http::Response from_exception();
};

namespace http {

// It runs only on its connection's thread, and only while its request exists. So it may take the
// request, and the locals of the route that awaits it, by reference.
template <class T = std::monostate>
using RouteTask = Task<T, Response>;

// A route's task whose result is known already, for a function that is no coroutine.
template <class T>
RouteTask<T> known_now(std::type_identity_t<std::expected<T, Response>> result) {
  return answered<T, Response>(std::move(result));
}

using Reply = RouteTask<Response>;
using ReplyHandler = std::function<Reply(const Request&)>;

// Gives the response to a refusal that a route passes up.
using TranslateRefusal = Response (*)(const Refusal&);

// The response of a reply, also if that ended with an error.
Reply response_of(Reply reply);

// Continues after so much real time.
RouteTask<> pause_for(DurationMs delay_ms);

// Runs a reply for the connection's coroutine. The answer is 503 if a callback that the reply waits
// for is dropped, or if the front stops and gives up. After that the route does not continue, but
// the use case that it awaits runs to its end.
[[nodiscard]] asio::awaitable<Response> serve(Reply reply, TranslateRefusal translate);

// Adapts a route to the router. The default translation is refused() of service/refusals.hpp.
[[nodiscard]] Handler handler_of(ReplyHandler route);
[[nodiscard]] Handler handler_of(ReplyHandler route, TranslateRefusal translate);

}  // namespace http
}  // namespace usher
