#include "service/refusals.hpp"

#include <doctest/doctest.h>

#include <cstddef>
#include <string>

#include "actors/market/domain/rejection.hpp"

namespace usher::refusals_test {

// Whoever wrote an application and its first rejection was told "Something went wrong", with 500.
TEST_CASE("a reason of the application's own is told by its name, where it has no better answer") {
  const auto answer = answer_to_runtimes(Rejection::ticket_reserved, "ticket_reserved");
  CHECK(answer.status == 409);
  CHECK(answer.code.text == "ticket_reserved");
  CHECK(answer.message == "ticket_reserved");
}

TEST_CASE(
    "each rejection has its own row, with a status and a message unless it is the runtime's") {
  for (std::size_t number = 1; number <= rejection_count; ++number) {
    const auto rejection = static_cast<Rejection>(number);
    const RejectionRow& row = *row_of(rejection);
    CAPTURE(std::string{row.name});
    CHECK((row.rejection == rejection));
    if (rejection <= rejections::key_reused) continue;
    CHECK(row.status >= 400);
    CHECK_FALSE(row.message.empty());
  }
}

}  // namespace usher::refusals_test
