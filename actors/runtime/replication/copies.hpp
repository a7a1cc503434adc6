// Copies of a shard's records, for a replica that lacks more than others have kept of its log
// (Raft's snapshots, section 7 of the paper). As records are never changed, only those that are
// missing travel; what follows from them is derived here, as it is after a crash. Behind them come
// the rows that follow from no record (persistence/journal/kept_rows.hpp).
//
// Who leads makes an offer: the core's message, and where the shard ends with it. The one who lacks
// it asks for the records piece by piece, and gives the message to its own core when all of them
// are here. Of many records the first ones are written to the disk meanwhile
// (persistence/journal/copied_parts.hpp), so that a copy takes as little memory as any other,
// however large its shard is. The fate of each offer must be told to the core that made it
// (docs/internals/consensus.md, rule 5), so a copy that nobody speaks of any more counts as failed.
//
// Belongs to a replicator. One thread.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "actors/runtime/peers.hpp"
#include "actors/runtime/replication/replica_frames.hpp"
#include "persistence/journal.hpp"

namespace usher {

struct CopyOptions {
  std::size_t coming_max = 4;  // shards that are copied to here at a time; others wait
  // Of records of each that are held in memory, but for the last piece. They are there several
  // times until they are written.
  std::size_t held_bytes_max = 1 << 20;
  // A slow transfer is written in smaller parts, because deriving a whole MiB occupies a processor
  // for a tenth of a second. From this size on, records are held only for this many ticks.
  std::size_t part_bytes_min = 64 << 10;
  std::uint64_t held_for_max = 2;
  // In ticks of the replicator: without a word for so long it is asked again, or given up.
  std::uint64_t repeat = 10;
  std::uint64_t patience = 40;
};

class Copies {
 public:
  // The last of its records are here, or a part that is written before: derived() wants what
  // follows from them.
  struct Came {
    ShardNumber shard = 0;
    std::uint64_t number = 0;
    keys::ShardTail from;  // where those before end
    std::shared_ptr<const std::vector<std::string>> records;
    // Rows (persistence/journal/kept_copies.hpp); null: a part.
    std::shared_ptr<const std::vector<std::string>> kept;
  };
  // Changes; or of a part its record (part_of_copy).
  using Derived = std::variant<WriteBatch, std::string>;
  struct Part {
    ShardNumber shard = 0;
    std::uint64_t number = 0;
    LogIndex since = 0;  // it is of use as long as nothing behind this is applied
    std::string record;
  };
  struct Letter {
    NodeNumber to = 0;
    std::string frame;
  };
  // To be brought in: the entry that rest_of_copy() makes of it, then the message.
  struct Whole {
    std::string message;
    keys::ShardTail end;
    keys::ShardTail from;  // where its parts end; its index is what was applied when it began
    std::shared_ptr<const std::vector<std::string>> records;
    WriteBatch derived;
  };

  explicit Copies(const CopyOptions& options) : options_(options) {}

  // ---- that come here

  // `applied`: where the shard ends here.
  void hear(NodeNumber from, const CopyOffer& offer, const keys::ShardTail& applied);
  void hear(NodeNumber from, const CopyPiece& piece);
  // nullopt: the records can't be read.
  void derived(ShardNumber shard, std::uint64_t number, std::optional<Derived> what);
  // To be synced, and what came of that: the next records are asked for, or the copy is given up.
  // `may_write`: whether a part of that shard may be next.
  [[nodiscard]] std::optional<Part> take_part(const std::function<bool(ShardNumber)>& may_write);
  void wrote_part(ShardNumber shard, std::uint64_t number, bool is_of_use);
  [[nodiscard]] std::vector<ShardNumber> whole() const;
  [[nodiscard]] Whole take(ShardNumber shard);
  // What is here can't be used: the one who offered it is told.
  void refuse(NodeNumber to, ShardNumber shard);

  // ---- that were offered to others

  void offered(ShardNumber shard, NodeNumber to, const keys::ShardTail& end);
  // Who asks for more than was offered has not heard of this offer.
  void heard_of(const CopyAsk& ask, NodeNumber by);
  void failed(ShardNumber shard, NodeNumber to);
  // The least index that somebody is being copied up to; nullopt: nobody is.
  [[nodiscard]] std::optional<LogIndex> offered_from(ShardNumber shard) const;
  [[nodiscard]] std::vector<std::pair<ShardNumber, NodeNumber>> take_failed() {
    return std::exchange(failed_, {});
  }

  // The replica was dropped: its transfers end, in both directions.
  void forget(ShardNumber shard);
  void tick();
  [[nodiscard]] std::vector<Came> take_came() { return std::exchange(came_, {}); }
  [[nodiscard]] std::vector<Letter> take_letters() { return std::exchange(letters_, {}); }

 private:
  struct Coming {
    enum class Stage : std::uint8_t { queued, asking, deriving, writing, whole };
    Stage stage = Stage::queued;
    std::uint64_t number = 0;
    NodeNumber leader = 0;
    std::string message;
    keys::ShardTail end;
    keys::ShardTail from;  // where the shard ended here, then where the last part does
    std::shared_ptr<std::vector<std::string>> records =
        std::make_shared<std::vector<std::string>>();      // behind that
    std::size_t bytes = 0;                                 // of these
    std::shared_ptr<const std::vector<std::string>> kept;  // null: not here yet
    std::uint64_t began = 0;             // the tick in which the first of them were asked for
    std::uint64_t asked = 0, heard = 0;  // ticks
    std::optional<std::string> part;
    WriteBatch derived;

    [[nodiscard]] Offset next() const { return from.next + records->size(); }
  };
  struct Offered {
    LogIndex index = 0;
    Offset until = 0;
    std::uint64_t heard = 0;  // tick
  };

  [[nodiscard]] keys::ShardTail begin_of(const CopyOffer& offer,
                                         const keys::ShardTail& applied) const;
  void ask(ShardNumber shard, Coming& coming);
  [[nodiscard]] bool holds_enough(const Coming& coming) const;
  void go_on(ShardNumber shard, Coming& coming);
  void begin_queued();
  void give_up(std::map<ShardNumber, Coming>::iterator coming);

  const CopyOptions options_;
  std::map<ShardNumber, Coming> coming_;
  std::map<ShardNumber, keys::ShardTail> parts_end_;  // also of a copy whose leader fell silent
  std::map<std::pair<ShardNumber, NodeNumber>, Offered> offered_;
  std::vector<std::pair<ShardNumber, NodeNumber>> failed_;
  std::uint64_t numbers_ = 0;
  std::uint64_t ticks_ = 0;
  std::vector<Came> came_;
  std::vector<Letter> letters_;
};

}  // namespace usher
