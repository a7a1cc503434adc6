#include "service/offline.hpp"

#include <fcntl.h>

#include <cerrno>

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
  text += std::to_string(report.records) + " records in " + std::to_string(report.held.size()) +
          " shards; " + counted + ", ";
  text +=
      std::to_string(counts.reminders) + " reminders, " + std::to_string(counts.rows) + " rows\n";
  if (report.held.size() < report.shard_count)
    text += "of " + std::to_string(report.shard_count) + " shards, this node holds " +
            shard_ranges(report.held) + "; verify the others on their nodes\n";
  if (const auto& replicas = report.replicas)
    text += "both replicas have " + std::to_string(replicas->alike) + " records; " +
            std::to_string(replicas->only_here) + " more are here, " +
            std::to_string(replicas->only_there) + " more there\n";
  return text;
}

}  // namespace usher
