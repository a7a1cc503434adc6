// One test case of each outcome, for scripts_test.py.
#include <doctest/doctest.h>

TEST_CASE("passes") { MESSAGE("nothing is skipped: this is only a note"); }
TEST_CASE("skips") { MESSAGE("skipped: a program is missing"); }
TEST_CASE("fails") { FAIL("as intended"); }
