// Deleting the files of a store that runs, and may remove or make one of its own meanwhile.
#pragma once

#include <doctest/doctest.h>

#include <filesystem>
#include <system_error>

namespace usher::testing {

inline void remove_running(const std::filesystem::path& path) {
  std::error_code failed;
  for (int tries = 0; tries < 100; ++tries) {
    std::filesystem::remove_all(path, failed);
    if (!failed && !std::filesystem::exists(path)) return;
  }
  FAIL("can't remove " << path << ": " << failed.message());
}

}  // namespace usher::testing
