// Adding a variable to any file gives it that value, and changes no other.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "config/file_edits.hpp"
#include "tests/fuzz/target.hpp"

namespace file_edits_fuzz {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string file{reinterpret_cast<const char*>(data), size};
  std::string value = "v" + file;
  std::erase_if(value, [](char c) { return static_cast<unsigned char>(c) < ' '; });
  usher::Variables expected = usher::variables_in(file);
  if (!expected.emplace("SMTP_PASSWORD", value).second) return 0;
  if (usher::variables_in(usher::with_variable(file, "SMTP_PASSWORD", value)) != expected)
    std::abort();
  return 0;
}

const usher::fuzz::Target registration{"file_edits", test_one_input};

}  // namespace file_edits_fuzz
