// How a route's task runs beside its connection.
#include "http/core/reply.hpp"

#include <doctest/doctest.h>

#include <asio/co_spawn.hpp>
#include <asio/io_context.hpp>
#include <chrono>
#include <exception>
#include <memory>
#include <optional>
#include <stdexcept>
#include <thread>
#include <vector>

#include "http/front/waits.hpp"

namespace reply_test {

using namespace usher;
using namespace usher::http;

namespace {

struct OneRoute {
  asio::io_context loop;
  Callback<int> pending;
  std::optional<Response> response;
  std::vector<std::thread::id> threads;  // of the use case and then of the route, after the answer
  std::weak_ptr<int> local;              // of the route

  Task<int> service() {
    return from_callback<int>([this](Callback<int> done) { pending = std::move(done); });
  }
  Task<int> use_case() {
    const int status = co_await service();
    threads.push_back(std::this_thread::get_id());
    co_return status;
  }
  Reply route() {
    const auto status = std::make_shared<int>();
    local = status;
    const int answer = co_await use_case();
    threads.push_back(std::this_thread::get_id());
    if (answer < 0) throw std::runtime_error("negative");
    co_return error_response(answer, "The route has answered");
  }

  void begin(Reply reply) { spawn(serve(std::move(reply))); }
  void spawn(asio::awaitable<Response> serving) {
    asio::co_spawn(loop, std::move(serving),
                   [this](const std::exception_ptr&, Response given) { response = given; });
    loop.poll();
  }
  void answer_from_another_thread(const Answered<int>& answer) {
    std::thread{std::exchange(pending, nullptr), answer}.join();
  }
  int final_status() {
    loop.run();
    REQUIRE(response);
    CHECK(local.expired());
    return response->status;
  }
};

Reply with_header(Reply reply) {
  Response response = co_await response_of(std::move(reply));
  response.header("Seen", "yes");
  co_return response;
}

Reply after_pause(DurationMs delay_ms) {
  co_await pause_for(delay_ms);
  co_return not_found();
}

Response always_gone(const Refusal&) { return error_response(410, "Gone"); }

}  // namespace

TEST_CASE_FIXTURE(OneRoute, "a use case continues on the answer's thread, and a route on its own") {
  begin(route());
  answer_from_another_thread(404);
  CHECK(final_status() == 404);
  REQUIRE(threads.size() == 2);
  CHECK(threads[0] != std::this_thread::get_id());
  CHECK(threads[1] == std::this_thread::get_id());
}

TEST_CASE_FIXTURE(OneRoute, "a refusal becomes the response, which an outer route can still see") {
  begin(with_header(route()));
  answer_from_another_thread(failed_with(Failure::overloaded));
  CHECK(final_status() == 503);
  CHECK(threads.empty());
  CHECK(response->headers.find("Seen").has_value());
}

TEST_CASE("routes that share a thread each use their own translation of refusals") {
  const Request request;
  OneRoute custom, standard;
  const auto custom_handler =
      handler_of([&](const Request&) { return custom.route(); }, always_gone);
  const auto standard_handler = handler_of([&](const Request&) { return standard.route(); });
  custom.spawn(custom_handler(request));
  standard.spawn(standard_handler(request));
  custom.answer_from_another_thread(failed_with(Failure::overloaded));
  standard.answer_from_another_thread(failed_with(Failure::overloaded));
  CHECK(custom.final_status() == 410);
  CHECK(standard.final_status() == 503);
}

TEST_CASE_FIXTURE(OneRoute, "a route that throws is answered with 500") {
  begin(route());
  answer_from_another_thread(-1);
  CHECK(final_status() == 500);
}

TEST_CASE_FIXTURE(OneRoute, "a route whose callback is dropped is answered with 503") {
  begin(route());
  std::thread{[dropped = std::exchange(pending, nullptr)] {}}.join();
  CHECK(final_status() == 503);
}

TEST_CASE_FIXTURE(OneRoute, "when the front gives up, the use case ends but the route does not") {
  begin(route());
  Wait::ring_of_thread().give_up_all();
  loop.poll();
  REQUIRE(response);
  answer_from_another_thread(404);
  CHECK(final_status() == 503);
  REQUIRE(threads.size() == 1);
  CHECK(threads[0] != std::this_thread::get_id());
}

TEST_CASE_FIXTURE(OneRoute, "a route can pause") {
  const auto began = std::chrono::steady_clock::now();
  begin(after_pause(20));
  CHECK(final_status() == 404);
  CHECK(std::chrono::steady_clock::now() - began >= std::chrono::milliseconds{20});
}

}  // namespace reply_test
