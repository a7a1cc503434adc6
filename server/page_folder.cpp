// Locates the built web page.
#include <filesystem>
#include <system_error>

#include "config/config.hpp"
#include "server/settings_check.hpp"

namespace usher::cli {

std::string page_folder(const std::string& configured) {
  std::error_code error;
  const auto has_page = [&error](const std::filesystem::path& folder) {
    return std::filesystem::exists(folder / "index.html", error);
  };
  if (configured != WebSettings{}.folder || has_page(configured)) return configured;
  const auto executable = std::filesystem::read_symlink("/proc/self/exe", error);
  if (error) return configured;
  const auto installed = executable.parent_path().parent_path() / "share/usher/web/dist";
  return has_page(installed) ? installed.string() : configured;
}

}  // namespace usher::cli
