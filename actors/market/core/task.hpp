// A use case of several steps, written as a coroutine over the services' callbacks:
//
//   Task<Seen<Order>> read_own_order(Invocation call, OrderId id) {
//     auto order = co_await task_of(call.market.orders, &OrderService::get, id, call.deadline());
//     ...
//     co_return order;
//   }
//
// A task needs no executor. It continues on the thread that delivers each answer, so it must not
// block. It may outlive its request, so it takes its arguments by value. Do not write a lambda or a
// braced temporary inside a co_await expression, because GCC 12 may destroy it twice.
#pragma once

#include <atomic>
#include <coroutine>
#include <functional>
#include <memory>
#include <optional>
#include <tuple>
#include <utility>

#include "actors/market/core/answers.hpp"
#include "base/trace.hpp"

namespace usher {

namespace detail {

// The pending callback owns the coroutine, so a coroutine whose callback is dropped is destroyed.
struct TaskPromise {
  [[nodiscard]] std::shared_ptr<void> own(std::coroutine_handle<> coroutine);
  void resume() const;
  static void log_exception();
  std::suspend_always initial_suspend() noexcept { return {}; }
  std::suspend_always final_suspend() noexcept { return {}; }

  std::weak_ptr<void> frame;
  const Trace trace = current_trace();
};

}  // namespace detail

// Does nothing until it is called with a callback or awaited, which may happen once.
template <class T>
class [[nodiscard]] Task {
 public:
  explicit Task(std::function<void(Callback<T>)> start) : start_(std::move(start)) {}

  void operator()(Callback<T> done) { std::exchange(start_, nullptr)(std::move(done)); }

  class Promise : public detail::TaskPromise {
   public:
    Task get_return_object() {
      const auto owner = own(std::coroutine_handle<Promise>::from_promise(*this));
      return Task{[this, owner](Callback<T> done) {
        done_ = std::move(done);
        resume();
      }};
    }
    void return_value(Answered<T> answer) { std::exchange(done_, nullptr)(std::move(answer)); }
    void unhandled_exception() {
      log_exception();
      if (done_) return_value(failed_with(Failure::unknown));
    }

   private:
    Callback<T> done_;
  };
  using promise_type = Promise;

  class Awaiter {
   public:
    explicit Awaiter(Task& task) : task_(task) {}
    [[nodiscard]] bool await_ready() const { return false; }
    template <class P>
    bool await_suspend(std::coroutine_handle<P> waiting) {
      return start(waiting.promise());
    }
    Answered<T> await_resume() { return *std::move(answer_); }

   private:
    // Of this function and the callback, the one that finishes last continues the coroutine. So a
    // loop over answers that come at once does not grow the stack.
    bool start(const detail::TaskPromise& waiting) {
      task_([this, &waiting, owner = waiting.frame.lock()](Answered<T> answer) {
        answer_.emplace(std::move(answer));
        if (is_second_.exchange(true)) waiting.resume();
      });
      return !is_second_.exchange(true);
    }

    Task& task_;
    std::optional<Answered<T>> answer_;
    std::atomic<bool> is_second_{false};
  };
  Awaiter operator co_await() { return Awaiter{*this}; }

 private:
  std::function<void(Callback<T>)> start_;
};

namespace detail {

// Declarations only: they find T in a method whose last parameter is a Callback<T>.
template <class T>
T value_in(Callback<T>);
template <class... Ts>
using LastOf = std::tuple_element_t<sizeof...(Ts) - 1, std::tuple<Ts...>>;
template <class Service, class... Parameters>
LastOf<Parameters...> callback_of(void (Service::*)(Parameters...));
template <class Service, class... Parameters>
LastOf<Parameters...> callback_of(void (Service::*)(Parameters...) const);

}  // namespace detail

// One call of a service's method, which takes `arguments` and then a callback.
template <class Service, class Method, class... Arguments>
auto task_of(Service& service, Method method, Arguments&&... arguments) {
  using T = decltype(detail::value_in(detail::callback_of(method)));
  return Task<T>{
      [&service, method, ... kept = std::forward<Arguments>(arguments)](Callback<T> done) mutable {
        (service.*method)(std::move(kept)..., std::move(done));
      }};
}

}  // namespace usher
