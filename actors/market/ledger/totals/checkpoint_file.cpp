#include "actors/market/ledger/totals/checkpoint_file.hpp"

#include <fstream>

namespace usher {
namespace {

std::filesystem::path unfinished_checkpoint(const std::filesystem::path& file) {
  return file.string() + ".new";
}

}  // namespace

std::filesystem::path totals_folder(const std::filesystem::path& data) { return data / "totals"; }

bool write_checkpoint(const std::filesystem::path& file, std::string_view bytes) {
  std::error_code failed;
  std::filesystem::create_directory(file.parent_path(), failed);
  std::ofstream out{unfinished_checkpoint(file), std::ios::binary};
  out << bytes;
  out.close();
  if (out) std::filesystem::rename(unfinished_checkpoint(file), file, failed);
  if (out && !failed) return true;
  remove_unfinished_checkpoint(file);
  return false;
}

void remove_unfinished_checkpoint(const std::filesystem::path& file) {
  std::error_code ignored;
  std::filesystem::remove(unfinished_checkpoint(file), ignored);
}

}  // namespace usher
