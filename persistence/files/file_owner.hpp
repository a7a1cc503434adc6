// Whose the files are that root has written. An operator works as root where a service runs as a
// user of its own, who could not open a single one of them any more.
#pragma once

#include <filesystem>
#include <string>

namespace usher {

// To be called by whoever has written into the folder: what root has made there becomes its
// owner's. Of any other user nothing changes.
void leave_to_owner(const std::filesystem::path& folder);

// The first file below the folder that this process may not read and write, in words; empty: there
// is none. To the store it is as good as missing.
[[nodiscard]] std::string closed_file_in(const std::filesystem::path& folder);

}  // namespace usher
