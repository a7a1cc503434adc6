// A data directory that is being made: whoever fails half-way leaves nothing behind, neither files
// nor the folders that were made for them.
#pragma once

#include <cstdint>
#include <expected>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace usher {

class UnfinishedDirectory {
 public:
  // Before the directory is made. Does nothing until remove_unless_completed().
  explicit UnfinishedDirectory(const std::filesystem::path& data_dir);
  // After everything that has it open is gone.
  ~UnfinishedDirectory();
  UnfinishedDirectory(const UnfinishedDirectory&) = delete;
  UnfinishedDirectory& operator=(const UnfinishedDirectory&) = delete;

  // Only for whoever holds the directory and knows that nothing in it was promised to anybody.
  void remove_unless_completed() { removes_ = true; }
  void completed() { removes_ = false; }
  // This one was made for it, too.
  void add(std::filesystem::path made) { made_.push_back(std::move(made)); }

 private:
  std::vector<std::filesystem::path> made_;
  std::vector<std::filesystem::path> missing_;  // folders that were not there, innermost first
  bool removes_ = false;
};

// In words, why nothing may be made there. It is no name of a folder that anybody means ("~/data",
// "s3://backups"), and what was made would be looked for elsewhere; or the path, or a folder on its
// way, is a link that leads nowhere: to a system that is to make it, "File exists". Empty: it may.
[[nodiscard]] std::string fault_of_path(std::filesystem::path path);

// In words, why nothing may be begun there: it lies where /etc/fstab wants a disk that is not
// mounted. What was written now would be out of sight when that disk is back. Empty: it may.
[[nodiscard]] std::string fault_of_disk(const std::filesystem::path& path);

// In words, why so many bytes more must not be written to that folder, which is there: nearly no
// room would be left. A node that has its data on the same disk would end. Empty: they may.
[[nodiscard]] std::string fault_of_room(const std::filesystem::path& folder, std::uint64_t bytes);

// The first two: why no new store may be made there.
[[nodiscard]] std::string fault_of_new_store(const std::filesystem::path& data_dir);

// What may be there before there is a store: what a file system makes, the hidden files of a
// service user's home, and the key that an operator has put there.
[[nodiscard]] bool may_precede_a_store(std::string_view name);

// For a store whose making takes long: the folder inside of its data directory where it is made.
// Until it is moved up there is no store in the directory, to any command, and no node starts on
// it. Whoever fails half-way leaves nothing; what is left when he is killed the next one removes.
class PlaceAside {
 public:
  // Nothing else may be in `data_dir`, and one process at a time makes a store there. `bytes`:
  // about so many will be written, for which there must be room.
  static std::expected<std::unique_ptr<PlaceAside>, std::string> make(
      const std::filesystem::path& data_dir, std::uint64_t bytes);
  // After everything that has the store open is gone.
  ~PlaceAside();
  PlaceAside(const PlaceAside&) = delete;
  PlaceAside& operator=(const PlaceAside&) = delete;

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  // The store, and the key beside it if there is one. It is whole: nothing has to follow that makes
  // it usable. Nobody has it open.
  [[nodiscard]] std::expected<void, std::string> move_up();

 private:
  explicit PlaceAside(std::filesystem::path data_dir);
  [[nodiscard]] std::expected<void, std::string> lock();

  const std::filesystem::path data_dir_;
  const std::filesystem::path path_;
  int lock_ = -1;  // the data directory
  std::optional<UnfinishedDirectory> unfinished_;
};

}  // namespace usher
