// The coroutines that use cases and services are written in.
#include "actors/runtime/tasks/task.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <memory>
#include <stdexcept>
#include <thread>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/runtime/tasks/task_group.hpp"

namespace task_test {

using namespace usher;

namespace {

struct Numbers {
  std::function<void(Callback<int>)> answer;
  Task<int> next() const { return from_callback<int>(answer); }
};

Task<int> sum(const Numbers& numbers, int count,
              std::shared_ptr<int> total = std::make_shared<int>()) {
  for (int i = 0; i < count; ++i) {
    const int number = co_await numbers.next();
    if (number < 0) throw std::runtime_error("negative");
    *total += number;
  }
  co_return *total;
}

Task<int> nested(Task<int> inner) { co_return co_await std::move(inner); }

Task<int> value_or_zero(Task<int> inner) {
  const auto number = co_await attempt(std::move(inner));
  co_return number.value_or(0);
}

Task<int> doubled(Answered<int> number) {
  const int value = co_await std::move(number);
  co_return 2 * value;
}

struct Later {
  Callback<int> pending;
  const Numbers numbers{[this](Callback<int> done) { pending = std::move(done); }};
  std::vector<Answered<int>> answers;
  const Callback<int> keep = [this](Answered<int> answer) { answers.push_back(std::move(answer)); };

  void deliver(const Answered<int>& number) { std::exchange(pending, nullptr)(number); }
  [[nodiscard]] Failure only_failure() const {
    REQUIRE(answers.size() == 1);
    REQUIRE(!answers[0]);
    return std::get<Failure>(answers[0].error().why);
  }
};

}  // namespace

TEST_CASE_FIXTURE(Later, "a task waits to be started, and answers once after its last step") {
  auto task = nested(sum(numbers, 2));
  CHECK(!pending);
  std::move(task).start(keep);
  deliver(1);
  CHECK(answers.empty());
  deliver(2);
  REQUIRE(answers.size() == 1);
  CHECK(answers[0].value() == 3);
}

TEST_CASE_FIXTURE(Later, "a refusal ends every task that awaits it, and their later steps") {
  nested(sum(numbers, 2)).start(keep);
  deliver(failed_with(Failure::overloaded));
  CHECK(only_failure() == Failure::overloaded);
  CHECK(!pending);
}

TEST_CASE_FIXTURE(Later, "a task that attempts another continues after its refusal") {
  value_or_zero(sum(numbers, 2)).start(keep);
  deliver(failed_with(Failure::overloaded));
  CHECK(answers.at(0).value() == 0);
}

TEST_CASE_FIXTURE(Later, "awaiting an expected gives its value, or ends the task with its error") {
  SUBCASE("a value") {
    doubled(21).start(keep);
    CHECK(answers.at(0).value() == 42);
  }
  SUBCASE("an error") {
    doubled(failed_with(Failure::timed_out)).start(keep);
    CHECK(only_failure() == Failure::timed_out);
  }
}

TEST_CASE_FIXTURE(Later, "answers that come at once do not grow the stack") {
  const Numbers at_once{[](const Callback<int>& done) { done(1); }};
  sum(at_once, 100'000).start(keep);
  CHECK(answers.at(0).value() == 100'000);
}

TEST_CASE_FIXTURE(Later,
                  "an answer from another thread continues the task once, whoever is first") {
  for (int round = 0; round < 500; ++round) {
    std::thread other;
    const Numbers racing{[&](Callback<int> done) { other = std::thread{std::move(done), 1}; }};
    nested(sum(racing, 1)).start(keep);
    other.join();
  }
  CHECK(answers.size() == 500);
}

TEST_CASE_FIXTURE(Later, "only the first call of a callback counts") {
  sum(numbers, 2).start(keep);
  const Callback<int> first = pending;
  const auto repeated_before = task_detail::repeated_answers.load();
  deliver(1);
  first(100);
  CHECK(answers.empty());
  deliver(2);
  first(100);
  REQUIRE(answers.size() == 1);
  CHECK(answers[0].value() == 3);
  CHECK(task_detail::repeated_answers.exchange(repeated_before) == repeated_before + 2);
}

TEST_CASE_FIXTURE(Later, "a task that throws answers that its outcome is unknown") {
  SUBCASE("in a coroutine") {
    nested(sum(numbers, 2)).start(keep);
    deliver(-1);
  }
  SUBCASE("in a service") {
    const Numbers broken{[](const Callback<int>&) { throw std::runtime_error("broken"); }};
    nested(sum(broken, 1)).start(keep);
  }
  CHECK(only_failure() == Failure::unknown);
}

TEST_CASE_FIXTURE(Later, "a task is destroyed when it ends, or when its callback is dropped") {
  const auto total = std::make_shared<int>();
  nested(sum(numbers, 1, total)).start(keep);
  CHECK(total.use_count() == 2);
  SUBCASE("it ends") { deliver(1); }
  SUBCASE("it is refused") { deliver(failed_with(Failure::unavailable)); }
  SUBCASE("it is dropped") { pending = nullptr; }
  CHECK(total.use_count() == 1);
}

TEST_CASE_FIXTURE(Later, "every step of a task runs under the trace of its request") {
  const Trace trace{RequestId{"first"}, {}};
  Trace seen;
  {
    const Tracing tracing{trace};
    sum(numbers, 1).start([&](const Answered<int>&) { seen = current_trace(); });
  }
  deliver(1);
  CHECK(seen == trace);
  CHECK(current_trace() == no_trace);
}

TEST_CASE_FIXTURE(Later, "a group answers when its slowest task has, even after a refusal") {
  std::vector<Task<int>> tasks;
  tasks.push_back(answered<int>(failed_with(Failure::overloaded)));
  tasks.push_back(numbers.next());
  std::vector<Answered<std::size_t>> outcomes;
  all_of(std::move(tasks)).start([&](const auto& outcome) { outcomes.push_back(outcome); });
  CHECK(outcomes.empty());
  deliver(1);
  REQUIRE(outcomes.size() == 1);
  CHECK(std::get<Failure>(outcomes[0].error().why) == Failure::overloaded);
}

}  // namespace task_test
