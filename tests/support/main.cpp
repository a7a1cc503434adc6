// The one main() of every doctest executable.
//
// A test case that cannot run here logs MESSAGE("skipped: REASON") and returns. It is then counted
// as skipped, and unless another case fails the executable exits with 77, which ctest reports as
// "Skipped".
#define DOCTEST_CONFIG_IMPLEMENT
#include <doctest/doctest.h>

#include <iostream>
#include <string_view>

#include "actors/runtime/tasks/task_steps.hpp"

namespace {

constexpr int exit_skipped = 77;
unsigned skipped_cases = 0;

class SkipListener final : public doctest::IReporter {
 public:
  explicit SkipListener(const doctest::ContextOptions&) {}

  void test_case_start(const doctest::TestCaseData&) override { is_skipped_ = false; }
  void log_message(const doctest::MessageData& message) override {
    if (std::string_view{message.m_string.c_str()}.starts_with("skipped:")) is_skipped_ = true;
  }
  void test_case_end(const doctest::CurrentTestCaseStats& stats) override {
    if (is_skipped_ && stats.failure_flags == 0) ++skipped_cases;
  }
  // doctest cannot skip at run time. Listeners run before reporters, so this corrects the summary.
  void test_run_end(const doctest::TestRunStats& stats) override {
    const_cast<doctest::TestRunStats&>(stats).numTestCasesPassingFilters -= skipped_cases;
  }

  void report_query(const doctest::QueryData&) override {}
  void test_run_start() override {}
  void test_case_reenter(const doctest::TestCaseData&) override {}
  void test_case_exception(const doctest::TestCaseException&) override {}
  void subcase_start(const doctest::SubcaseSignature&) override {}
  void subcase_end() override {}
  void log_assert(const doctest::AssertData&) override {}
  void test_case_skipped(const doctest::TestCaseData&) override {}

 private:
  bool is_skipped_ = false;
};

}  // namespace

REGISTER_LISTENER("skips", 1, SkipListener);

int main(int argc, char** argv) {
  const int status = doctest::Context{argc, argv}.run();
  if (usher::task_detail::repeated_answers != 0) {
    std::cerr << "A service answered a task twice.\n";
    return 1;
  }
  return status == 0 && skipped_cases > 0 ? exit_skipped : status;
}
