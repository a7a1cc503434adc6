// The coroutines that use cases are written in.
#include "actors/market/core/task.hpp"

#include <doctest/doctest.h>

#include <stdexcept>
#include <thread>

namespace task_test {

using namespace usher;

namespace {

struct Numbers {
  std::function<void(Callback<int>)> answer;
  void next(Callback<int> done) const { answer(std::move(done)); }
};

Task<int> sum(const Numbers& numbers, int count,
              std::shared_ptr<int> total = std::make_shared<int>()) {
  for (int i = 0; i < count; ++i) {
    const auto number = co_await task_of(numbers, &Numbers::next);
    if (!number) co_return number;
    if (*number < 0) throw std::runtime_error("negative");
    *total += *number;
  }
  co_return *total;
}

Task<int> nested(Task<int> inner) { co_return co_await inner; }

struct Later {
  Callback<int> pending;
  const Numbers numbers{[this](Callback<int> done) { pending = std::move(done); }};
  std::vector<Answered<int>> answers;
  const Callback<int> keep = [this](Answered<int> answer) { answers.push_back(std::move(answer)); };

  void deliver(const Answered<int>& number) { std::exchange(pending, nullptr)(number); }
};

}  // namespace

TEST_CASE_FIXTURE(Later, "a task starts when it is called, and answers once after its last step") {
  auto task = nested(sum(numbers, 2));
  CHECK(!pending);
  task(keep);
  deliver(1);
  CHECK(answers.empty());
  deliver(2);
  REQUIRE(answers.size() == 1);
  CHECK(answers[0].value() == 3);
}

TEST_CASE_FIXTURE(Later, "answers that come at once do not grow the stack") {
  const Numbers at_once{[](const Callback<int>& done) { done(1); }};
  sum(at_once, 100'000)(keep);
  CHECK(answers.at(0).value() == 100'000);
}

TEST_CASE_FIXTURE(Later,
                  "an answer from another thread continues the task once, whoever is first") {
  for (int round = 0; round < 500; ++round) {
    std::thread other;
    const Numbers racing{[&](Callback<int> done) { other = std::thread{std::move(done), 1}; }};
    nested(sum(racing, 1))(keep);
    other.join();
  }
  CHECK(answers.size() == 500);
}

TEST_CASE_FIXTURE(Later, "a task that throws answers that its outcome is unknown") {
  nested(sum(numbers, 2))(keep);
  deliver(-1);
  REQUIRE(answers.size() == 1);
  CHECK(std::get<Failure>(answers[0].error().why) == Failure::unknown);
}

TEST_CASE_FIXTURE(Later, "a task is destroyed when it ends, or when its callback is dropped") {
  const auto total = std::make_shared<int>();
  nested(sum(numbers, 1, total))(keep);
  CHECK(total.use_count() == 2);
  SUBCASE("it ends") { deliver(1); }
  SUBCASE("it is dropped") { pending = nullptr; }
  CHECK(total.use_count() == 1);
}

TEST_CASE_FIXTURE(Later, "every step of a task runs under the trace of its request") {
  const Trace trace{RequestId{"first"}, {}};
  Trace seen;
  {
    const Tracing tracing{trace};
    sum(numbers, 1)([&](const Answered<int>&) { seen = current_trace(); });
  }
  deliver(1);
  CHECK(seen == trace);
  CHECK(current_trace() == no_trace);
}

}  // namespace task_test
