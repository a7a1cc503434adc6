#include "base/read_file.hpp"

#include <doctest/doctest.h>
#include <unistd.h>

#include <cstdio>
#include <string>

namespace read_file_test {

using usher::read_file;

TEST_CASE("a file is read as a whole, or not at all") {
  std::FILE* const file = std::tmpfile();
  const std::string path = "/proc/self/fd/" + std::to_string(fileno(file));
  CHECK(read_file(path) == "");
  const std::string text(100'000, 'x');
  REQUIRE(::write(fileno(file), text.data(), text.size()) == static_cast<ssize_t>(text.size()));
  CHECK(read_file(path) == text);
  CHECK(read_file(path, text.size()) == text);
  CHECK(read_file(path, text.size() - 1).error() == std::errc::file_too_large);
  std::fclose(file);
}

// Streams throw here, and an exception that nobody expected ended the node.
TEST_CASE("a file that can't be read is an error that says why") {
  CHECK(read_file("/no/such/file").error() == std::errc::no_such_file_or_directory);
  CHECK(read_file("/").error() == std::errc::is_a_directory);
  CHECK(read_file("/proc/self/mem").error() == std::errc::io_error);  // as of a bad sector
}

}  // namespace read_file_test
