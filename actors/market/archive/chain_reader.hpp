// Reads a chain for a restore or a check.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "actors/market/archive/archive.hpp"

namespace usher::archive {

// The chain that was written last.
[[nodiscard]] Result<Chain> newest_chain(const std::vector<Chain>& chains);
// Why it may be the wrong one to restore, or nothing. It may be that of a trial restore, or of a
// node that started on an empty disk.
[[nodiscard]] std::string doubt_about(const Chain& newest, const std::vector<Chain>& chains);

struct ReadFault {
  std::string why;
  std::optional<TimeMs> restorable_until = {};  // nullopt: the fault is not the archive's; 0: never
};

// The head that describes the shop: the chain's own or, if that is lost, its first one.
[[nodiscard]] std::expected<Head, ReadFault> usable_head(const Archive& archive,
                                                         const Chain& chain);

using TakeRecords = std::function<Result<void>(std::vector<MergedRecords::Item>)>;

// Checks the segments and passes on their records, up to those of `until`. Without it, all are
// read. The result is `head` with the ends of those records, and the time until which they are
// complete.
[[nodiscard]] std::expected<Head, ReadFault> read_chain(const Archive& archive, const Chain& chain,
                                                        Head head, std::optional<TimeMs> until,
                                                        const TakeRecords& take);

}  // namespace usher::archive
