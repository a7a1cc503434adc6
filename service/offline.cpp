#include "service/offline.hpp"

#include <fcntl.h>

#include <cerrno>
#include <format>

#include "persistence/wal/dropped_shards.hpp"

namespace usher {

// The file stays open: to close it would give the lock up.
bool keep_writers_out(const std::filesystem::path& data) {
  const int file = ::open((data / "lock").c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return true;
  struct flock shared{};
  shared.l_type = F_RDLCK;
  return ::fcntl(file, F_SETLK, &shared) == 0 || (errno != EAGAIN && errno != EACCES);
}

std::string text_of(const VerifyReport& report, const ReplayCounts& counts,
                    const std::string& counted) {
  std::string text;
  for (const auto& finding : report.findings) text += text_of(finding) + "\n";
  text += report.is_clean() ? "clean: " : "NOT CLEAN: ";
  text += std::format("{} records in {} shards; {}, ", report.records, report.held.size(), counted);
  text += std::format("{} reminders, {} rows\n", counts.reminders, counts.rows);
  if (report.held.size() < report.shard_count)
    text += std::format("of {} shards, this node holds {}; verify the others on their nodes\n",
                        report.shard_count, shard_ranges(report.held));
  if (const auto& replicas = report.replicas)
    text += std::format("both replicas have {} records; {} more are here, {} more there\n",
                        replicas->alike, replicas->only_here, replicas->only_there);
  return text;
}

}  // namespace usher
