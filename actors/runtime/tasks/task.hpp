// The one way to wait in routes, use cases and services:
//
//   Task<Seen<Order>> read_own_order(Invocation call, OrderId id) {
//     auto order = co_await call.market.orders.get(id, call.deadline());
//     if (order.state->buyer != call.user()) co_return rejected_as(Rejection::not_owner);
//     co_return order;
//   }
//
// `co_await` gives the value of a task or of a std::expected. If there is an error instead, it ends
// the coroutine with that error. `co_await attempt(task)` gives the value or the error.
//
// A Task<T> continues on the thread that delivers each answer, so it must not block. It may outlive
// its request, so it takes its arguments by value. The tasks of routes have another error type, and
// stay on their connection's thread (service/reply.hpp).
//
// GCC miscompiles some expressions that contain `co_await`. In such an expression, write no `?:`,
// `&&` or `||`, and do not await inside the initializer of an aggregate. Name the value on the line
// before. `./dev check` reports such expressions.
#pragma once

#include <coroutine>
#include <memory>
#include <type_traits>
#include <utility>
#include <variant>

#include "actors/runtime/answers.hpp"
#include "actors/runtime/tasks/task_steps.hpp"
#include "base/invariant.hpp"

namespace usher {

namespace task_detail {
template <class T, class E>
class Promise;
}

// Does nothing until it is awaited or started, which may happen once.
template <class T = std::monostate, class E = Refusal>
class [[nodiscard]] Task {
 public:
  using promise_type = task_detail::Promise<T, E>;

  // `step` must be a StepWithResult<T, E>.
  explicit Task(task_detail::OwnedStep step) : step_(std::move(step)) {}

  // For code that is no coroutine. `done` is called once, possibly before this returns. If a
  // callback that the task waits for is dropped, the task and `done` are destroyed instead.
  void start(Callback<T> done) && {
    static_assert(std::is_same_v<E, Refusal>, "a route's task is started by serve()");
    task_detail::OwnedStep owned = std::move(*this).release();
    task_detail::Step* const first = owned.get();
    task_detail::drive(
        std::make_shared<task_detail::ChainToCallback<T>>(std::move(owned), std::move(done)), first,
        /*is_home=*/false);
  }

  [[nodiscard]] task_detail::OwnedStep release() && {
    INVARIANT(step_ != nullptr);
    return std::move(step_);
  }

 private:
  task_detail::OwnedStep step_;
};

template <class T, class E>
class [[nodiscard]] Attempted : public Task<T, E> {
 public:
  explicit Attempted(Task<T, E>&& task) : Task<T, E>(std::move(task)) {}
};

// For a caller that handles the error itself, or has work to do after it.
template <class T, class E>
Attempted<T, E> attempt(Task<T, E> task) {
  return Attempted<T, E>{std::move(task)};
}

// A task that calls `begin(Callback<T>)` when it is awaited or started. The callback may be called
// on any thread, also before `begin` returns. Only its first call counts.
template <class T, class Begin>
Task<T> from_callback(Begin begin) {
  return Task<T>{
      task_detail::OwnedStep{new task_detail::CallbackStepOf<T, Begin>{std::move(begin)}}};
}

// A task whose answer is known already, for a function that is no coroutine.
template <class T, class E = Refusal>
Task<T, E> answered(std::type_identity_t<std::expected<T, E>> answer) {
  return Task<T, E>{task_detail::OwnedStep{new task_detail::ReadyStep<T, E>{std::move(answer)}}};
}

namespace task_detail {

// Owns the awaited step. With `PassesErrorUp`, the coroutine is only resumed if there is a value.
template <class T, class E, bool PassesErrorUp>
class TaskAwaiter : public std::suspend_always {
 public:
  explicit TaskAwaiter(OwnedStep step) : step_(std::move(step)) {}

  [[nodiscard]] bool await_ready() const {
    return step_->is_ready && (!PassesErrorUp || StepWithResult<T, E>::result_of(*step_));
  }
  auto await_resume() {
    const OwnedStep ended = std::move(step_);
    auto& result = StepWithResult<T, E>::result_of(*ended);
    if constexpr (PassesErrorUp)
      return std::move(*result);
    else
      return std::move(result);
  }

 private:
  OwnedStep step_;
};

template <class T, class E>
class ExpectedAwaiter : public std::suspend_always {
 public:
  explicit ExpectedAwaiter(std::expected<T, E>& expected) : expected_(expected) {}

  [[nodiscard]] bool await_ready() const { return expected_.has_value(); }
  T await_resume() {
    if constexpr (!std::is_void_v<T>) return std::move(*expected_);
  }

 private:
  std::expected<T, E>& expected_;
};

template <class T, class E>
class Promise final : public StepWithResult<T, E> {
 public:
  Task<T, E> get_return_object() { return Task<T, E>{OwnedStep{this}}; }
  std::suspend_always initial_suspend() noexcept { return {}; }
  std::suspend_always final_suspend() noexcept { return {}; }
  void return_value(std::expected<T, E>&& answer) { this->result.emplace(std::move(answer)); }
  void return_value(const std::expected<T, E>& answer) { this->result.emplace(answer); }
  void unhandled_exception() { fail(TaskErrors<E>::from_exception()); }

  template <class U, class F>
  TaskAwaiter<U, F, true> await_transform(Task<U, F>&& task) {
    pass_error_up_ = [](Promise& self) {
      auto& answer = StepWithResult<U, F>::result_of(*self.awaited_);
      if (!answer) self.fail(TaskErrors<E>::from(std::move(answer.error())));
    };
    TaskAwaiter<U, F, true> awaiter{adopt(std::move(task))};
    if (awaiter.await_ready()) pass_error_up_ = nullptr;
    return awaiter;
  }
  template <class U, class F>
  TaskAwaiter<U, F, false> await_transform(Attempted<U, F>&& task) {
    return TaskAwaiter<U, F, false>{adopt<U, F>(std::move(task))};
  }
  template <class U, class F>
  ExpectedAwaiter<U, F> await_transform(std::expected<U, F>&& answer) {
    if (!answer) fail(TaskErrors<E>::from(std::move(answer.error())));
    return ExpectedAwaiter<U, F>{answer};
  }

  // A coroutine that has failed stays suspended until its parent destroys it.
  Step* run(const std::shared_ptr<Chain>&) override {
    if (pass_error_up_) std::exchange(pass_error_up_, nullptr)(*this);
    if (!this->result) coroutine().resume();
    return this->result ? this->parent : awaited_;
  }
  void destroy() override { coroutine().destroy(); }

 private:
  auto coroutine() { return std::coroutine_handle<Promise>::from_promise(*this); }
  void fail(E&& error) { this->result.emplace(std::unexpect, std::move(error)); }

  template <class U, class F>
  OwnedStep adopt(Task<U, F>&& task) {
    static_assert(TaskErrors<E>::runs_at_home || !TaskErrors<F>::runs_at_home,
                  "a use case cannot await a route's task");
    OwnedStep step = std::move(task).release();
    step->parent = this;
    awaited_ = step.get();
    return step;
  }

  Step* awaited_ = nullptr;
  void (*pass_error_up_)(Promise&) = nullptr;  // set while a task is awaited without attempt()
};

}  // namespace task_detail
}  // namespace usher
