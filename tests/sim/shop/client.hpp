// How simulated people reach the shop. A request goes to any node and is repeated until its answer
// is definite. People are coroutines, and they run only between the cluster's ticks.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <variant>

#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher::sim::shop {

using Done = std::monostate;
using Story = Task<Done>;

class Client {
 public:
  static constexpr DurationMs step_ms = 1'500;

  struct Surroundings {
    std::function<TimeMs()> now;
    std::function<Market*()> market;
    std::function<void(const std::string&)> count;
  };
  explicit Client(Surroundings surroundings) : world_(std::move(surroundings)) {}

  // The answer is the use case's result or a rejection, and never a failure.
  template <class T, class... Parameters, class... Arguments>
  Task<T> call(Principal caller, Task<T> (*use_case)(Invocation, Parameters...),
               Arguments... arguments) {
    return from_callback<T>([=, this](const Callback<T>& done) {
      const auto send = [=](const Invocation& invocation, const std::shared_ptr<Attempt>& attempt) {
        use_case(invocation, arguments...).start([attempt, done](const Answered<T>& answer) {
          attempt->answer(answer ? nullptr : &answer.error(), [done, answer] { done(answer); });
        });
      };
      attempt_in(0, std::make_shared<Request>(Request{caller, send}));
    });
  }

  Story sleep(DurationMs ms);
  Story both(Story one, Story other);  // at the same time
  void start(Story story);
  void run_what_is_due();
  [[nodiscard]] std::size_t stories() const { return stories_; }
  // A fact that the shop acknowledged before this time was known to every request that was under
  // way at `moment`.
  [[nodiscard]] TimeMs oldest_request_at(TimeMs moment) const;

 private:
  class Attempt;
  struct Request {
    Principal caller;
    std::function<void(const Invocation&, const std::shared_ptr<Attempt>&)> send;
    TimeMs doubtful_until = 0;  // an attempt without an answer may be executed until then
  };

  // If it is destroyed without an answer, its node has crashed.
  class Attempt {
   public:
    Attempt(Client& client, std::shared_ptr<Request> request);
    ~Attempt();
    Attempt(const Attempt&) = delete;
    Attempt& operator=(const Attempt&) = delete;
    void answer(const Refusal* refusal, std::function<void()> deliver);

   private:
    Client& client_;
    std::shared_ptr<Request> request_;
    std::size_t index_;  // in spans_
  };

  void attempt_in(DurationMs delay_ms, std::shared_ptr<Request> request);
  void schedule(DurationMs delay_ms, std::function<void()> action);

  Surroundings world_;
  TimeMs now_ = 0;
  std::multimap<TimeMs, std::function<void()>> due_;
  std::vector<std::pair<TimeMs, TimeMs>> spans_;  // of all attempts
  std::size_t stories_ = 0;
};

}  // namespace usher::sim::shop
