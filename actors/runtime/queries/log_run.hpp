// One input of a merge by commit time. Pure.
#pragma once

#include <cstddef>
#include <tuple>
#include <vector>

#include "persistence/journal.hpp"

namespace usher {

// The buffered records of one shard, or of one part.
struct LogRun {
  std::vector<Record> records;
  std::size_t taken = 0;
  bool has_more = false;  // after the buffer

  [[nodiscard]] bool is_drained() const { return taken == records.size(); }
  [[nodiscard]] auto key() const { return std::tie(records[taken].time, records[taken].shard); }
};

// Null: all are drained.
inline LogRun* earliest_run(std::vector<LogRun>& runs) {
  LogRun* earliest = nullptr;
  for (LogRun& run : runs)
    if (!run.is_drained() && (!earliest || run.key() < earliest->key())) earliest = &run;
  return earliest;
}

}  // namespace usher
