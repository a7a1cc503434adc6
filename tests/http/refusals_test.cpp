#include "service/refusals.hpp"

#include <doctest/doctest.h>

#include "actors/market/domain/rejection.hpp"

namespace usher::refusals_test {

// Whoever wrote an application and its first rejection was told "Something went wrong", with 500.
TEST_CASE("a reason of the application's own is told by its name, where it has no better answer") {
  const auto answer = answer_to_runtimes(Rejection::ticket_reserved, "ticket_reserved");
  CHECK(answer.status == 409);
  CHECK(answer.code.text == "ticket_reserved");
  CHECK(answer.message == "ticket_reserved");
}

}  // namespace usher::refusals_test
