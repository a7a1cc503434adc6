// A disk that has lost a bit of what lay on it for long.
#pragma once

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

namespace usher::testing {

// A start merges the tables that the run before has left, and so comes upon their damage itself.
// Behind that only readers do.
inline bool has_merged_tables_of(const std::filesystem::path& data, const std::string& family) {
  std::ifstream file{data / "db" / "LOG"};
  const std::string log{std::istreambuf_iterator<char>{file}, {}};
  return log.find('[' + family + "] compacted to") != std::string::npos;
}

// Flips one in the first block of each table of that family, in a data directory that nobody has
// open. Gives how many tables these were.
inline int flip_tables_of(const std::filesystem::path& data, const std::string& family) {
  int tables = 0;
  for (const auto& entry : std::filesystem::directory_iterator(data / "db")) {
    if (entry.path().extension() != ".sst") continue;
    std::fstream file{entry.path(), std::ios::in | std::ios::out | std::ios::binary};
    const std::string bytes{std::istreambuf_iterator<char>{file}, {}};
    // The end of the property's name, rocksdb.column.family.name, and its value.
    if (bytes.find("name" + family) == std::string::npos) continue;
    file.seekp(0).put(static_cast<char>(bytes[0] ^ 1));
    ++tables;
  }
  return tables;
}

}  // namespace usher::testing
