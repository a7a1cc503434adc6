// What replicators send each other: the bytes of frames of the kind `raft` (peers.hpp).
//
// Messages of the cores travel many at once, each append with the entries that it is about, as they
// stand on the disk. A replica that lacks more than others have kept of a log gets a copy: an
// offer, which is the core's snapshot message and where the shard ends with it; then it asks for
// the records that it lacks, piece by piece, from whom it got the offer, and at last, by asking for
// none, for the rows that no record gives (persistence/journal/kept_copies.hpp). And whoever
// answers for all shards asks the others up to where what they lead is committed (a round). Before
// all that they greet (witnesses.hpp), and each second they say what counts for where leads are
// (homes.hpp). While logs grow they say how far they have applied them, so that the others keep no
// more.
//
// Parsing is strict: what is not exactly one such frame is nothing. What is parsed points into the
// frame.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/runtime/placement/disk_watch.hpp"
#include "actors/runtime/placement/homes.hpp"
#include "actors/runtime/placement/leader_reports.hpp"
#include "actors/runtime/placement/witnesses.hpp"
#include "persistence/journal.hpp"

namespace usher {

struct CoreMessages {
  struct One {
    ShardNumber shard = 0;
    std::string_view message;               // consensus::parse_message
    std::vector<std::string_view> entries;  // of an append (parse_entry)
  };
  StorePlace place;  // of who speaks
  std::vector<One> messages;
};
struct CopyOffer {
  ShardNumber shard = 0;
  keys::ShardTail end;       // with what the message brings
  std::string_view message;  // a snapshot's
  // The leader's ShardConfig::map_version. If it is newer than the snapshot, the changes that
  // follow the snapshot set it again.
  std::uint64_t map_version = 0;
};
struct CopyAsk {  // for the records from `from` up to but not including `until`
  ShardNumber shard = 0;
  Offset from = 0;
  Offset until = 0;
};
struct CopyPiece {  // none: they are not there yet
  ShardNumber shard = 0;
  Offset from = 0;
  std::vector<std::string_view> records;
};
struct CopyFailed {
  ShardNumber shard = 0;
};
struct RoundAsk {
  std::uint64_t number = 0;
  ShardSet shards = {};  // empty: all that the receiver leads
};
struct RoundAnswer {  // of the shards that are led there
  std::uint64_t number = 0;
  struct Committed {
    ShardNumber shard = 0;
    LogIndex index = 0;
  };
  std::vector<Committed> shards;
};
// Nothing that counts hangs on it.
struct AppliedWord {
  std::vector<LogIndex> ends;  // by shard
};
using ReplicaFrame =
    std::variant<CoreMessages, CopyOffer, CopyAsk, CopyPiece, CopyFailed, RoundAsk, RoundAnswer,
                 Hello, HomeWord, AppliedWord, HeardWord, SlowWord, LeaderReport>;

[[nodiscard]] std::string encode_frame(const ReplicaFrame& frame);
[[nodiscard]] std::optional<ReplicaFrame> parse_frame(std::string_view bytes);

}  // namespace usher
