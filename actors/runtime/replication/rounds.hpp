// Reads that must not be older than the moment they were asked for (Raft's ReadIndex, section 6.4
// of Ongaro's thesis): who leads a shard asks its core for a round, in which a majority says that
// nobody else leads, and may answer when it has applied what was committed then. Reads of all
// shards, for lists, ask the other nodes up to where what they lead is committed.
//
// Belongs to a replicator, which says what the core says, and takes what is to be told. One thread.
#pragma once

#include <cstdint>
#include <deque>
#include <list>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "actors/runtime/peers.hpp"
#include "actors/runtime/replication/replica_frames.hpp"
#include "persistence/journal.hpp"

namespace usher {
namespace consensus {
class Operations;
}

struct RoundOptions {
  NodeNumber self = 1;
  NodeNumber nodes = 1;
  // In ticks of the replicator. Then who has not answered is asked again: he may have lost a lead.
  std::uint64_t patience = 6;
  std::uint64_t ticks_max = 60;      // then who asked is told that nobody knows
  std::uint64_t ticks_cut_off = 12;  // likewise, where this node has lost its majority
  // With partial replication, a fence that has taken this long no longer delays the next one.
  std::uint64_t overtake_after = 2;
};

class Rounds {
 public:
  using Ticket = std::uint64_t;  // the caller's
  struct Done {
    Ticket ticket = 0;
    bool is_fresh = false;  // false: what is here must not be the answer
  };
  struct Letter {
    NodeNumber to = 0;
    ReplicaFrame frame;
  };

  Rounds(std::size_t shard_count, const RoundOptions& options);

  // Once, before the first round: `start` is drawn at random. An answer to what was asked by the
  // process before must not be taken for one to this one's question.
  void begin(std::uint64_t start) { numbers_ = start >> 1; }

  // Done when what is applied here is fresh; or not, if the shard is not led here, or not any more
  // as whoever asks has known it: another node may have led it meanwhile.
  void read(ShardNumber shard, Epoch epoch, Ticket ticket);
  // A fence over these shards, which fails unless all are covered. Empty: over all that are.
  void read_all(Ticket ticket, ShardSet shards = {});

  // Partial replication: whether fences cover the shard. At first they cover all.
  void cover(ShardNumber shard, bool is_covered);
  // Newly covered shards that have passed a fence. Each is at least as fresh as any fence that
  // left it out, so it may be read from now on.
  [[nodiscard]] ShardSet take_covered() { return std::exchange(covered_, {}); }
  void route(ShardNumber shard, NodeNumber leader) { shards_[shard].leader = leader; }

  void hear(NodeNumber from, const RoundAsk& ask);
  void hear(NodeNumber from, const RoundAnswer& answer);

  // What there is to ask of the core.
  void ask(consensus::Operations& operations);
  void on_index(ShardNumber shard, std::uint64_t number, LogIndex index);

  void on_lead(ShardNumber shard, Epoch epoch);  // 0: it is led here no longer
  // On whichever node: it answers for the shard from now on, and has not when it was asked before.
  void on_new_leader(ShardNumber shard);
  void on_applied(ShardNumber shard, LogIndex index);
  void tick(bool is_cut_off = false);

  // The number of ReadIndex rounds that this node has begun as a leader.
  [[nodiscard]] std::uint64_t begun() const { return begun_; }
  [[nodiscard]] std::vector<Done> take_done();
  [[nodiscard]] std::vector<Letter> take_letters() { return std::exchange(letters_, {}); }

 private:
  // Who wants a shard's index: a read of it, the round of all shards, or that of another node.
  struct Reader {
    enum class Kind : std::uint8_t { one, all, other };
    Kind kind = Kind::one;
    std::uint64_t id = 0;  // the ticket; of which round; in others_
  };
  enum class Coverage : std::uint8_t { none, joining, covered };
  struct Shard {
    Coverage coverage = Coverage::covered;
    NodeNumber leader = 0;
    Epoch epoch = 0;  // under which it is led here; 0: it is not
    LogIndex applied = 0;
    std::uint64_t round = 0;      // that the core is asked for; 0: none
    std::uint64_t asked = 0;      // tick
    std::uint64_t stuck_for = 0;  // ticks in which somebody has waited, and nothing has come
    std::vector<Reader> within;   // it
    std::vector<Reader> behind;   // for the next
    std::deque<std::pair<LogIndex, Ticket>> unapplied;
  };
  struct ReaderOfAll {
    std::optional<Ticket> ticket;  // nullopt: for joining shards
    std::uint64_t came = 0;        // tick
    ShardSet shards;
  };
  struct All {
    std::uint64_t number = 0;
    std::vector<ReaderOfAll> readers;
    std::vector<std::optional<LogIndex>> indexes;  // by shard
    std::vector<bool> is_pending;  // by shard: wanted, and not applied up to its index
    std::size_t pending = 0;
    bool has_advanced = false;           // since its readers were last checked
    std::uint64_t began = 0, asked = 0;  // ticks
    bool has_missed_leader = false;      // since it was asked
    [[nodiscard]] bool lacks_index(ShardNumber shard) const {
      return is_pending[shard] && !indexes[shard];
    }
  };
  struct Other {
    NodeNumber node = 0;
    RoundAnswer answer;
    std::size_t unknown = 0;
  };

  [[nodiscard]] ShardNumber count() const { return static_cast<ShardNumber>(shards_.size()); }
  void want(ShardNumber shard, const Reader& reader);
  void tell(ShardNumber shard, const Reader& reader, std::optional<LogIndex> index);
  void give_up(ShardNumber shard);
  void ask_again();
  void give_up_late(std::vector<ReaderOfAll>& readers, std::uint64_t ticks_max);
  void begin_all();
  void ask_all(All& all, bool is_repeat);
  void advance(All& all, ShardNumber number);
  void finish_fences();
  void reply(const ReaderOfAll& reader, bool is_fresh);

  const RoundOptions options_;
  std::vector<Shard> shards_;
  std::vector<ShardNumber> wanted_;      // shards with readers for their next round
  std::vector<ShardNumber> unanswered_;  // whose rounds are asked for again
  std::vector<ReaderOfAll> next_all_;    // for the next round of all shards
  std::list<All> fences_;                // under way, oldest first
  ShardSet covered_;
  bool is_placed_ = false;
  std::map<std::uint64_t, Other> others_;
  std::uint64_t numbers_ = 0;
  std::uint64_t begun_ = 0;
  std::uint64_t ticks_ = 0;
  std::vector<Done> done_;
  std::vector<Letter> letters_;
};

}  // namespace usher
