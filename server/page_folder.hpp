// Locates the built web page.
#pragma once

#include <string>

namespace usher::cli {

// Returns `configured` (the setting web.folder), unless that is the default and holds no page: then
// the page that is installed with this executable, if there is one.
[[nodiscard]] std::string page_folder(const std::string& configured);

}  // namespace usher::cli
