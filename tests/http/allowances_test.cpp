#include "http/core/allowances.hpp"

#include <doctest/doctest.h>

#include <string>

namespace allowances_test {

using namespace usher::http;

TEST_CASE("an allowance remembers a bounded number of a million callers") {
  const RouteOptions options;
  Allowances allowances{options};
  RateLimiter& links = allowances[Allowance::links];
  std::size_t refused = 0;
  for (int caller = 0; caller < 1'000'000; ++caller)
    refused += links.refuse("mailbox " + std::to_string(caller), 0) ? 1U : 0U;
  CHECK(refused == 0);
  CHECK(links.clients() == options.rate_limit_clients_max);
}

TEST_CASE("a request that costs more than is left uses nothing") {
  RouteOptions options;
  options.unapproved_bytes = {.per_second = 1, .burst = 100};
  Allowances allowances{options};
  RateLimiter& bytes = allowances[Allowance::unapproved_bytes];
  CHECK_FALSE(bytes.refuse("ann", 0, 60));
  CHECK(bytes.refuse("ann", 0, 60) == 20);
  CHECK_FALSE(bytes.refuse("ann", 0, 40));
}

}  // namespace allowances_test
