// The files DATA/cluster and DATA/past. Any content is refused with a message that names the file,
// or gives a value that survives being written and read. An input is the text before the checksum
// line, which a fuzzer could not find; it is also tried as a whole file.
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "actors/cluster/membership/membership.hpp"
#include "actors/cluster/membership/past_file.hpp"
#include "actors/cluster/membership/small_file.hpp"
#include "base/hex.hpp"
#include "persistence/checksum.hpp"
#include "tests/fuzz/target.hpp"

namespace cluster_files_fuzz {

namespace {

using namespace usher;
namespace fs = std::filesystem;

void demand(bool condition) {
  if (!condition) std::abort();
}

// In memory where possible, because the writers sync every file.
class DataFolder {
 public:
  DataFolder() {
    const fs::path parent =
        ::access("/dev/shm", W_OK) == 0 ? "/dev/shm" : fs::temp_directory_path();
    std::string name = parent / "usher-fuzz-XXXXXX";
    demand(::mkdtemp(name.data()) != nullptr);
    path_ = name;
  }
  ~DataFolder() {
    std::error_code ignored;
    fs::remove_all(path_, ignored);
  }
  DataFolder(const DataFolder&) = delete;
  DataFolder& operator=(const DataFolder&) = delete;

  [[nodiscard]] const fs::path& path() const { return path_; }

 private:
  fs::path path_;
};

void store(const fs::path& file, const std::string& bytes) {
  std::ofstream out{file, std::ios::binary};
  demand(static_cast<bool>(out << bytes << std::flush));
}

std::string with_checksum(const std::string& text) {
  return text + "crc32c " + to_hex(crc32c(text)) + "\n";
}

void check_membership(const fs::path& data, const std::string& content) {
  const fs::path file = membership_file(data, Belonging::now);
  store(file, content);
  const auto read = read_membership(data);
  if (!read) return demand(read.error().starts_with(file.string()));
  demand(read->has_value());  // a damaged file must not count as a missing one
  const Membership& membership = **read;
  demand(membership.standing.store != 0);
  for (const Placement& place : membership.standing.places)
    demand(place.store != 0 && place.node >= 1 && place.node <= nodes_max);
  demand(write_membership(data, membership).has_value());
  const auto again = read_membership(data);
  demand(again && *again == membership);
}

void check_past(const fs::path& data, const std::string& content) {
  const fs::path file = data / "past";
  store(file, content);
  const auto past = read_past(data);
  if (!past) return demand(past.error().starts_with(file.string()));
  demand(write_past(data, *past).has_value());
  demand(read_past(data) == past);
}

void check_checksum_line(const fs::path& file, const std::string& bytes) {
  store(file, bytes);
  if (const auto text = read_small_file(file)) demand(*text && with_checksum(**text) == bytes);
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  static const DataFolder folder;
  const std::string text{reinterpret_cast<const char*>(data), size};
  check_membership(folder.path(), with_checksum(text));
  check_past(folder.path(), with_checksum(text));
  check_checksum_line(folder.path() / "file", text);
  return 0;
}

const usher::fuzz::Target registration{"cluster_files", test_one_input};

}  // namespace cluster_files_fuzz
