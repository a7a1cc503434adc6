#include "service/reply.hpp"

#include <asio/any_io_executor.hpp>
#include <asio/async_result.hpp>
#include <asio/execution/outstanding_work.hpp>
#include <asio/post.hpp>
#include <asio/prefer.hpp>
#include <asio/steady_timer.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>

#include "http/front/waits.hpp"
#include "service/refusals.hpp"

namespace usher {
namespace {

// That of the route which this thread is running. RouteChain::resume() sets it.
thread_local http::TranslateRefusal current_translation = refused;

}  // namespace

http::Response TaskErrors<http::Response>::from(const Refusal& refusal) {
  return current_translation(refusal);
}
http::Response TaskErrors<http::Response>::from(http::Complaints&& complaints) {
  return http::problem(std::move(complaints));
}
http::Response TaskErrors<http::Response>::from(http::Complaint&& complaint) {
  return http::problem(http::Complaints{std::move(complaint)});
}
http::Response TaskErrors<http::Response>::from(const http::BodyError& error) {
  return http::problem(error);
}

// An exception of a library or a bug is one failed request, not a failed node.
http::Response TaskErrors<http::Response>::from_exception() {
  log_exception("a route failed");
  return http::internal_error();
}

namespace http {
namespace serving {
namespace {

using task_detail::Chain;
using task_detail::OwnedStep;
using task_detail::Step;
using task_detail::StepWithResult;

Response either_of(std::expected<Response, Response>&& result) {
  return std::move(result ? *result : result.error());
}

// The connection's coroutine, while it waits for the response. Only its thread touches this.
class Connection final : public Wait {
 public:
  void answer(Response response) {
    if (std::exchange(is_answered, true)) return;
    leave();
    if (wake)
      std::exchange(wake, nullptr)(std::move(response));
    else
      early_response = std::move(response);
  }

  bool is_answered = false;
  std::optional<Response> early_response;  // if the route has not had to wait
  std::function<void(Response)> wake;      // owns the suspended coroutine

 private:
  void give_up() override { answer(given_up()); }
};

class RouteChain final : public Chain {
 public:
  RouteChain(OwnedStep route, TranslateRefusal translate, asio::any_io_executor home,
             std::shared_ptr<Connection> connection)
      : Chain(/*at_home=*/true),
        route_(std::move(route)),
        translate_(translate),
        home_(std::move(home)),
        connection_(std::move(connection)) {
    route_->parent = this;
  }

  // If the route has not ended, it never will. Its frames are destroyed on their own thread.
  ~RouteChain() {
    if (!route_) return;
    asio::post(home_, [route = std::move(route_), translate = translate_,
                       connection = std::move(connection_)]() mutable {
      route.reset();
      connection->answer(translate(failed_with(Failure::unknown).error()));
    });
  }

  Step* run(const std::shared_ptr<Chain>&) override {
    Response response =
        either_of(std::move(StepWithResult<Response, Response>::result_of(*route_)));
    route_.reset();
    connection_->answer(std::move(response));
    return nullptr;
  }

  void continue_at_home(const std::shared_ptr<Chain>& self, Step* step) override {
    asio::post(home_, [this, self, step] { resume(self, step); });
  }

  // Once the front has given up, the request is gone.
  void resume(const std::shared_ptr<Chain>& self, Step* step) const {
    if (connection_->is_answered) return;
    current_translation = translate_;
    task_detail::drive(self, step, /*is_home=*/true);
  }

  [[nodiscard]] const asio::any_io_executor& home() const { return home_; }

  // The event loop must go on while the only thing under way is this chain's answer.
  void keep_home_running() {
    work_ = asio::prefer(home_, asio::execution::outstanding_work.tracked);
  }

 private:
  OwnedStep route_;
  const TranslateRefusal translate_;
  const asio::any_io_executor home_;
  std::shared_ptr<Connection> connection_;
  asio::any_io_executor work_;
};

class Pause final : public StepWithResult<std::monostate, Response> {
 public:
  explicit Pause(DurationMs delay_ms) : delay_(delay_ms) { result.emplace(); }
  void destroy() override { delete this; }

  // Only serve() starts a route's task, so the chain is a RouteChain.
  Step* run(const std::shared_ptr<Chain>& chain) override {
    auto& route = static_cast<RouteChain&>(*chain);
    const auto timer = std::make_shared<asio::steady_timer>(route.home(), delay_);
    timer->async_wait([timer, chain, &route, next = parent](const asio::error_code&) {
      route.resume(chain, next);
    });
    return nullptr;
  }

 private:
  const std::chrono::milliseconds delay_;
};

void start(Reply reply, TranslateRefusal translate, asio::any_io_executor home,
           const std::shared_ptr<Connection>& connection) {
  OwnedStep route = std::move(reply).release();
  Step* const first = route.get();
  const auto chain =
      std::make_shared<RouteChain>(std::move(route), translate, std::move(home), connection);
  chain->resume(chain, first);
  if (!connection->is_answered) chain->keep_home_running();
}

}  // namespace
}  // namespace serving

Reply response_of(Reply reply) { co_return serving::either_of(co_await attempt(std::move(reply))); }

RouteTask<> pause_for(DurationMs delay_ms) {
  return RouteTask<>{task_detail::OwnedStep{new serving::Pause{delay_ms}}};
}

asio::awaitable<Response> serve(Reply reply, TranslateRefusal translate) {
  const Trace& trace = current_trace();
  auto connection = std::make_shared<serving::Connection>();
  auto home = co_await asio::this_coro::executor;
  serving::start(std::move(reply), translate, std::move(home), connection);
  if (connection->early_response) co_return *std::move(connection->early_response);
  const auto suspend = [&connection](auto handler) {
    // From here only the chain owns the connection, or this frame would own itself.
    const auto waiting = std::move(connection);
    // std::function must be copyable, and the handler can only be moved.
    const auto resume = std::make_shared<decltype(handler)>(std::move(handler));
    waiting->wake = [resume](Response response) { (*resume)(std::move(response)); };
    waiting->join(Wait::ring_of_thread());
    set_current_trace(no_trace);
  };
  Response response = co_await asio::async_initiate<const asio::use_awaitable_t<>, void(Response)>(
      suspend, asio::use_awaitable);
  set_current_trace(trace);
  co_return response;
}

Handler handler_of(ReplyHandler route) { return handler_of(std::move(route), refused); }

Handler handler_of(ReplyHandler route, TranslateRefusal translate) {
  return [route = std::move(route), translate](const Request& request) {
    return serve(route(request), translate);
  };
}

}  // namespace http
}  // namespace usher
