// How tasks run. A started task and all that it awaits form a chain of steps, and one loop runs
// them. Only task.hpp and the code that starts tasks need this header.
#pragma once

#include <atomic>
#include <cstdint>
#include <expected>
#include <memory>
#include <optional>
#include <utility>

#include "actors/runtime/answers.hpp"
#include "base/trace.hpp"

namespace usher {

// What a task's error type E means. A specialisation has these members:
//   runs_at_home       whether its tasks must run on the thread that started the chain
//   from(error)        one overload for each error that such a task can pass up
//   from_exception()   logs the current exception, and gives the error that replaces it
template <class E>
struct TaskErrors;

// Logs the exception that is being handled.
void log_exception(const char* what_failed);

template <>
struct TaskErrors<Refusal> {
  static constexpr bool runs_at_home = false;
  static Refusal from(Refusal&& refusal) { return std::move(refusal); }
  static Refusal from_exception();
};

namespace task_detail {

class Chain;

// A coroutine, or one call of a function that takes a callback.
class Step {
 public:
  explicit Step(bool at_home) : runs_at_home(at_home) {}
  Step(const Step&) = delete;
  Step& operator=(const Step&) = delete;

  // Returns the step to run next, or null if the chain has ended or waits for a callback.
  virtual Step* run(const std::shared_ptr<Chain>& chain) = 0;
  virtual void destroy() {}

  Step* parent = nullptr;  // runs when this step has its result
  const bool runs_at_home;
  bool is_ready = false;  // it has its result, and need not run

 protected:
  ~Step() = default;
};

struct DestroyStep {
  void operator()(Step* step) const { step->destroy(); }
};
using OwnedStep = std::unique_ptr<Step, DestroyStep>;

// The last step, which owns the first task and through it all others. The pending callback owns the
// chain, so dropping that callback destroys every step.
class Chain : public Step {
 public:
  using Step::Step;

  // Has the home thread call drive() with this step. A chain without a home has no such steps.
  virtual void continue_at_home(const std::shared_ptr<Chain>& self, Step* step);

  // Only the first answer to each callback counts. The chain decides, because the callback's step
  // may be gone when a second one comes.
  [[nodiscard]] std::uint64_t turn() const { return turn_.load(); }
  bool accept_answer(std::uint64_t turn) { return turn_.compare_exchange_strong(turn, turn + 1); }

  const Trace trace = current_trace();

 protected:
  ~Chain() = default;

 private:
  std::atomic<std::uint64_t> turn_{0};
};

// A second answer is a bug of whoever gave it. It is logged and counted, and every test program
// fails if the count is not zero.
inline std::atomic<std::uint64_t> repeated_answers{0};
void note_repeated_answer();

// Runs steps until the chain ends or waits. It is a loop, because symmetric transfer between
// coroutines grows the stack unless GCC optimises tail calls.
void drive(const std::shared_ptr<Chain>& chain, Step* step, bool is_home);

template <class T, class E>
class StepWithResult : public Step {
 public:
  StepWithResult() : Step(TaskErrors<E>::runs_at_home) {}

  static std::expected<T, E>& result_of(Step& step) {
    return *static_cast<StepWithResult&>(step).result;
  }

  std::optional<std::expected<T, E>> result;

 protected:
  ~StepWithResult() = default;
};

template <class T, class E>
class ReadyStep final : public StepWithResult<T, E> {
 public:
  explicit ReadyStep(std::expected<T, E>&& answer) {
    this->result.emplace(std::move(answer));
    this->is_ready = true;
  }
  Step* run(const std::shared_ptr<Chain>&) override { return this->parent; }
  void destroy() override { delete this; }
};

template <class T>
class CallbackStep : public StepWithResult<T, Refusal> {
 public:
  virtual ~CallbackStep() = default;
  void destroy() final { delete this; }

  Step* run(const std::shared_ptr<Chain>& chain) final {
    const std::uint64_t turn = chain->turn();
    try {
      begin([this, chain, turn](Answered<T> answer) {
        // The copy keeps the chain alive if the next step destroys this callback.
        if (!chain->accept_answer(turn)) return note_repeated_answer();
        if (finish(std::move(answer)))
          drive(std::shared_ptr{chain}, this->parent, /*is_home=*/false);
      });
    } catch (...) {
      Refusal refusal = TaskErrors<Refusal>::from_exception();
      if (chain->accept_answer(turn)) finish(std::unexpected{std::move(refusal)});
    }
    return is_second_.exchange(true) ? this->parent : nullptr;
  }

 private:
  virtual void begin(Callback<T>&& done) = 0;

  // Returns whether run() has returned already.
  bool finish(Answered<T>&& answer) {
    this->result.emplace(std::move(answer));
    return is_second_.exchange(true);
  }

  std::atomic<bool> is_second_{false};  // of run() and the callback, the later one continues
};

template <class T, class Begin>
class CallbackStepOf final : public CallbackStep<T> {
 public:
  explicit CallbackStepOf(Begin&& begin) : begin_(std::move(begin)) {}

 private:
  void begin(Callback<T>&& done) override { begin_(std::move(done)); }

  Begin begin_;
};

// The chain of Task::start().
template <class T>
class ChainToCallback final : public Chain {
 public:
  ChainToCallback(OwnedStep first, Callback<T>&& done)
      : Chain(/*at_home=*/false), first_(std::move(first)), done_(std::move(done)) {
    first_->parent = this;
  }

  Step* run(const std::shared_ptr<Chain>&) override {
    Answered<T> answer = std::move(StepWithResult<T, Refusal>::result_of(*first_));
    first_.reset();
    std::exchange(done_, nullptr)(std::move(answer));
    return nullptr;
  }

 private:
  OwnedStep first_;
  Callback<T> done_;
};

}  // namespace task_detail
}  // namespace usher
