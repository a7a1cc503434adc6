// What a node has added up from a shard's log, and the bytes in which it keeps that for its next
// start. docs/internals/journal_format.md specifies them.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/ledger/totals/contact_index.hpp"
#include "actors/market/ledger/totals/shard_totals.hpp"
#include "persistence/checksum.hpp"
#include "persistence/journal.hpp"

namespace usher {

// Raise it when a stored member changes, or when existing records are counted differently. A
// checkpoint of another format is ignored, and made again from the log.
inline constexpr std::uint8_t checkpoint_format = 3;

// How far a log has been read. The time and the hash are those in the record before `next`, and
// tell this log from one that has replaced it.
struct ReadPosition {
  Offset next = 0;
  CommitStamp time = 0;
  RecordHash previous_hash{};
  bool operator==(const ReadPosition&) const = default;

  static ReadPosition after(const Record& record) {
    return {record.offset + 1, record.time, record.previous_hash};
  }
};

struct ShardBooks {
  struct Unopened {
    std::vector<Entry> counted;
    bool is_stale = true;
  };

  ShardTotals totals;
  std::set<TicketId> offered;  // of shows, for resale; some offers may have ended
  std::map<OrderId, Unopened> unopened;
  std::vector<OrderId> stale;
};

// T is ShardBooks or ContactIndex.
template <class T>
struct Checkpoint {
  ReadPosition position;
  T value;

  [[nodiscard]] std::string encode() const;
  // Gives nullopt if the bytes are damaged or have another format.
  [[nodiscard]] static std::optional<Checkpoint> decode(std::string_view bytes);
};

}  // namespace usher
