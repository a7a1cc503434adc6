#include "server/data_directory.hpp"

#include <sys/stat.h>

#include <array>
#include <fstream>
#include <string_view>
#include <utility>

#include "persistence/rocksdb/rocksdb_store.hpp"
#include "persistence/rocksdb/unfinished_directory.hpp"

namespace usher::cli {
namespace {

namespace fs = std::filesystem;

// Of a service only the folder of its backups may be writable beside its data.
std::array<fs::path, 2> marks_of(const fs::path& data) {
  return {beside(data, ".made"), beside(data, ".backups") / ".made"};
}

// The one that is there; empty: none.
fs::path mark_of(const fs::path& data) {
  std::error_code ignored;
  for (const auto& mark : marks_of(data))
    if (fs::exists(mark, ignored)) return mark;
  return {};
}

// Also what a first start that was killed has left.
bool may_be_there(std::string_view name) {
  return may_precede_a_store(name) || name == "lock" || name == "db";
}

// The first of the files, by name, that no store is made among; empty: there is none.
std::string foreign_file_in(const fs::path& data) {
  std::error_code ignored;
  std::string first;
  for (const auto& entry : fs::directory_iterator{data, ignored}) {
    const auto name = entry.path().filename().string();
    if (!may_be_there(name) && (first.empty() || name < first)) first = name;
  }
  return first;
}

}  // namespace

fs::path beside(const fs::path& data, const char* ending) {
  std::error_code ignored;
  fs::path path = fs::absolute(data, ignored).lexically_normal();
  if (!path.has_filename()) path = path.parent_path();
  return path += ending;
}

bool is_in(const fs::path& inner, const fs::path& outer) {
  std::error_code ignored;
  const auto relative =
      fs::weakly_canonical(inner, ignored).lexically_relative(fs::weakly_canonical(outer, ignored));
  return !relative.empty() && *relative.begin() != "..";
}

bool archive_shares_disk(const std::string& url, const fs::path& data) {
  constexpr std::string_view scheme = "file://";
  struct stat of_archive{}, of_data{};
  return url.starts_with(scheme) && ::stat(url.substr(scheme.size()).c_str(), &of_archive) == 0 &&
         ::stat(data.c_str(), &of_data) == 0 && of_archive.st_dev == of_data.st_dev;
}

std::string why_no_backups(const fs::path& backups) {
  if (auto fault = fault_of_path(backups); !fault.empty()) return fault;
  std::error_code ignored;
  if (RocksdbStore::is_there(backups)) return "is a node's data directory, not a backup directory";
  if (fs::exists(backups, ignored) && !fs::is_directory(backups, ignored))
    return "is not a directory";
  return {};
}

std::string why_not_there(const fs::path& data, const fs::path& backups) {
  if (is_in(backups, data))
    return "backups must not be inside the data directory: they would be lost with it";
  if (is_in(data, backups)) return "the data directory must not be inside the backup directory";
  return why_no_backups(backups);
}

std::string why_not_to_serve(const fs::path& data, bool expects_store, bool has_peers) {
  if (RocksdbStore::is_there(data)) return {};
  if (auto fault = fault_of_new_store(data); !fault.empty()) return fault;
  if (const auto foreign = foreign_file_in(data); !foreign.empty())
    return "there is no store in " + data.string() + ", but it contains other files: " + foreign +
           ". A new store requires a missing or empty directory";
  const auto mark = mark_of(data);
  const bool was_served = !mark.empty();
  if (!expects_store && !was_served) return {};
  const std::string missing =
      "there is no store in " + data.string() +
      (was_served ? ", but one was served from there before (" + mark.string() + " records this)"
                  : ", but one is expected");
  const std::string to_go_on = expects_store ? "leave out --expect-data"
                                             : "run `usher announce " + data.string() + " --empty`";
  if (has_peers)
    return missing + ". Is the disk mounted? If its data is lost: " + to_go_on +
           ", restart the node, and run `usher cluster replace` against another node, "
           "or `usher cluster add` if this one was removed (docs/operating/cluster.md)";
  return missing + ". Is the disk mounted? `usher restore` recreates the directory from a " +
         "backup; to start an empty shop, " + to_go_on;
}

std::string forget_store(const fs::path& data) {
  for (const auto& mark : marks_of(data))
    if (std::error_code error; fs::exists(mark, error) && !fs::remove(mark, error))
      return "cannot remove " + mark.string() + ": " + error.message();
  return {};
}

std::string remember_store(const fs::path& data) {
  if (!mark_of(data).empty()) return {};
  const auto marks = marks_of(data);
  for (const auto& mark : marks) {
    std::ofstream out{mark};
    out << "Usher served a store from " << fs::absolute(data).string()
        << ". This file lets the next start detect that the store is missing.\n";
    out.close();
    if (out) return {};
  }
  return "cannot write " + marks.front().string() +
         ": a later start will not detect a missing store. Give the node write access there, or "
         "start it with --expect-data from now on";
}

}  // namespace usher::cli
