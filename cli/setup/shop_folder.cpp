#include "cli/setup/shop_folder.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <fstream>
#include <stdexcept>

#include "actors/cluster/membership/small_file.hpp"
#include "base/byte_order_mark.hpp"
#include "cli/setup/templates.hpp"

namespace usher::cli {

std::string text_of_file(const std::filesystem::path& file, std::string_view otherwise) {
  constexpr std::size_t file_bytes_max = 1 << 20;
  std::error_code error;
  if (!std::filesystem::exists(file, error) && !error) return std::string{otherwise};
  std::ifstream in{file, std::ios::binary};
  std::string text(file_bytes_max + 1, '\0');
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (!in.eof() && in.fail()) throw std::runtime_error(file.string() + " cannot be read; try sudo");
  text.resize(static_cast<std::size_t>(in.gcount()));
  if (text.size() > file_bytes_max)
    throw std::runtime_error(file.string() + " is larger than 1 MiB");
  if (looks_like_utf16(text))
    throw std::runtime_error(file.string() + " is UTF-16; save it as UTF-8");
  return text;
}

bool save_file(const std::filesystem::path& file, const std::string& text, bool is_secret) {
  if (text_of_file(file, "") == text) return false;
  const std::filesystem::path target =
      std::filesystem::weakly_canonical(std::filesystem::absolute(file));
  struct stat before{};
  const bool exists = ::stat(target.c_str(), &before) == 0;
  if (const auto replaced = replace_file(target, text); !replaced)
    throw std::runtime_error(replaced.error() + "; try sudo");
  const mode_t readable = S_IRUSR | S_IWUSR | (is_secret ? 0 : S_IRGRP | S_IROTH);
  if ((exists && ::chown(target.c_str(), before.st_uid, before.st_gid) != 0) ||
      ::chmod(target.c_str(), exists ? before.st_mode & ACCESSPERMS : readable) != 0)
    throw std::runtime_error("cannot set the owner and mode of " + file.string());
  return true;
}

Config config_in(const std::filesystem::path& folder, std::span<const Override> overrides) {
  const auto file = folder / "production.toml";
  auto config = parse_config(text_of_file(file, templates::settings), file.string(), overrides);
  if (!config) throw std::runtime_error(to_text(config.error()));
  return *std::move(config);
}

Secrets secrets_in(const Variables& variables) {
  auto secrets = secrets_from([&variables](const char* name) {
    const auto found = variables.find(name);
    return found == variables.end() ? nullptr : found->second.c_str();
  });
  if (!secrets) throw std::runtime_error(to_text(secrets.error()));
  return *std::move(secrets);
}

void adopt_variable(const std::filesystem::path& folder, const std::string& name) {
  const std::string names[] = {name, name + "_FILE"};
  for (const std::string& each : names)
    if (const char* value = std::getenv(each.c_str()); value && *value != '\0') return;
  const Variables variables = variables_in(text_of_file(folder / "environment", ""));
  for (const std::string& each : names)
    if (variables.contains(each)) ::setenv(each.c_str(), variables.at(each).c_str(), 1);
}

}  // namespace usher::cli
