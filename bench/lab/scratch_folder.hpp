// A temporary folder in the working directory, so that it is on the disk that is being measured.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <string>
#include <system_error>

#include "base/invariant.hpp"

namespace usher::lab {

class ScratchFolder {
 public:
  ScratchFolder() {
    const bool working_directory_is_writable = ::mkdtemp(path_.data()) != nullptr;
    INVARIANT(working_directory_is_writable);
  }
  ~ScratchFolder() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  ScratchFolder(const ScratchFolder&) = delete;
  ScratchFolder& operator=(const ScratchFolder&) = delete;

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_ = "usher-lab-XXXXXX";
};

}  // namespace usher::lab
