#include "base/shared_calls.hpp"

#include <doctest/doctest.h>

#include <deque>

namespace usher::shared_calls_test {

TEST_CASE("calls share only an execution that starts after them, and only under one key") {
  SharedCalls<int> calls;
  std::deque<SharedCalls<int>::Done> executions;
  std::vector<int> results;
  const auto call = [&](const std::string& key) {
    calls.call(
        key, [&](auto done) { executions.push_back(std::move(done)); },
        [&](int result) { results.push_back(result); });
  };
  for (int i = 0; i < 3; ++i) call("a");
  call("b");
  REQUIRE(executions.size() == 2);
  executions[0](10);
  CHECK(results == std::vector{10});
  REQUIRE(executions.size() == 3);
  executions[2](11);
  executions[1](20);
  CHECK(results == std::vector{10, 11, 11, 20});
  call("a");
  CHECK(executions.size() == 4);
}

}  // namespace usher::shared_calls_test
