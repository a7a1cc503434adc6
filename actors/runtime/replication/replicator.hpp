// Where a core of consensus decides what the journal's shards agree upon: each shard is one group,
// and a turn goes
//
//   appends -> prepare -> core: propose -> its Ready -> log, one sync -> what is committed: apply
//
// What the core says is committed is applied, and nothing else; only then are appends answered.
// With the core of a node that is alone that is the turn's own sync, so a turn ends where it began.
// With any other the entries wait in the log, further turns are prepared behind them, and a later
// turn of the core, mostly one in which time passes or others have spoken, tells what became of
// them. An append is
// - done, when the entry that has it is applied: the same index and the same term;
// - certainly not done, when the core did not take it, or an entry of a later term is applied at
// its
//   index or before: no log has its entry behind that. An entry that is cut off is neither: a later
//   leader may have it still, and commit it;
// - undecided, when this replica has got a copy that may have its entry in it;
// - refused for its versions, when all that the refusal rests on is applied.
//
// Among other nodes a replicator also speaks with theirs (replica_frames.hpp), and syncs run beside
// it: while one does, nothing is proposed, but what others say is heard, heartbeats are answered
// and reads go on (docs/internals/consensus.md, rules 1 and 12). Which core runs is the factory's
// to know (consensus/factory.hpp).
//
// One thread at a time: who starts the node, then the journal actor.
#pragma once

#include <atomic>
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/runtime/peers.hpp"
#include "actors/runtime/placement/disk_watch.hpp"
#include "actors/runtime/placement/homes.hpp"
#include "actors/runtime/placement/lead_offers.hpp"
#include "actors/runtime/placement/members.hpp"
#include "actors/runtime/placement/placement_map.hpp"
#include "actors/runtime/placement/witnesses.hpp"
#include "actors/runtime/replication/copies.hpp"
#include "actors/runtime/replication/kept_log.hpp"
#include "actors/runtime/replication/replica_frames.hpp"
#include "actors/runtime/replication/rounds.hpp"
#include "persistence/journal.hpp"

namespace usher {
namespace consensus {
class ConsensusCore;
class Operations;
struct Answer;
struct Mail;
struct Meanwhile;
struct Message;
struct Opening;
struct Progress;
struct Ready;
}  // namespace consensus

struct ReplicaOptions {
  NodeNumber self = 1;
  NodeNumber nodes = 0;                    // that founded the cluster; 0: this node is in none
  std::size_t log_bytes_max = 64 << 20;    // kept for others who may lack it, beside what waits
  std::size_t append_bytes_max = 4 << 20;  // of one message's entries, but for the first
  // In ticks (Replicator::tick).
  DiskPatience disk = {};
  std::uint64_t home_interval = 20;       // how often leads are given back to their homes
  std::uint64_t applied_interval = 4;     // how often the others hear how far logs are applied
  std::uint64_t greeting_patience = 100;  // at a start, for nodes that do not answer
  std::uint64_t log_again_after = 40;     // an entry that still waits is written once more
  std::uint8_t spread_leads_at = 0;       // Homes
  CopyOptions copies;
};

// What a node keeps beside its store, and knows of those of the others.
struct NodeStores {
  ClusterId cluster = 0;                    // tells it from all others
  std::function<Replicas()> replicas = {};  // asked now and then; empty: as at the founding
  std::function<void(const StorePast&)> keep_past = {};  // now and then
  // Each second: what each node says of itself, and which of its starts that is. None of these may
  // block.
  std::function<void(const Witnesses&)> show = {};
  // Likewise: how much of its processors this node uses, in percent. Empty: nothing.
  std::function<std::uint8_t()> busy = {};
  std::function<WantedHomes()> homes = {};  // likewise. Empty: nobody wants anything
  // Told why, when this store is found to be an old copy. It must not be started again: sooner or
  // later nobody is there who knows, or its past has forgotten the start that they know of.
  std::function<void(const std::string&)> condemn = {};
  // The newest committed map that is durable here. Asked twice a second; must not block.
  std::function<PlacementMap()> placement = {};
};

class Replicator {
 public:
  using Outcome = std::expected<Appended, StorageError>;
  using TurnNumber = std::uint64_t;  // of a call of write()

  // Of an append that had waited.
  struct Resolved {
    TurnNumber turn = 0;
    std::size_t append = 0;
    Outcome outcome;
  };
  struct Leader {
    ShardNumber shard = 0;
    NodeNumber node = 0;  // 0: nobody, as far as this replica knows
  };
  struct Letter {
    NodeNumber to = 0;
    std::string frame;
  };
  // Another replica lacks these records: they are to be read and sent as a CopyPiece.
  struct CopyWanted {
    NodeNumber by = 0;
    CopyAsk ask;
  };
  // Since the last call; to be dealt with in this order.
  struct News {
    std::vector<Letter> letters;
    std::vector<Resolved> resolved;  // appends of earlier turns
    std::vector<FeedRecord> feed;    // of all entries that had waited and were applied
    std::vector<Rounds::Done> reads;
    std::vector<ShardNumber> deposed;  // shards that are led here no longer
    std::vector<Leader> leaders;       // that have changed
    bool has_failed = false;           // the disk: nothing can be written until a start
    std::vector<LogPlace> led;         // or again: in this term, whose first entry is applied
    std::vector<CopyWanted> wanted;
    std::vector<Copies::Came> came;  // copied() wants what follows from them
    std::string objection;           // not empty: why this node must end
  };
  struct Written {
    TurnNumber turn = 0;
    std::vector<std::optional<Outcome>> outcomes;  // of its appends; nullopt: it waits
    News news;
  };

  // `core`: null for that of a node that is alone. The journal must outlive this.
  explicit Replicator(Journal& journal, std::shared_ptr<consensus::ConsensusCore> core = nullptr,
                      const ReplicaOptions& options = {});
  ~Replicator();
  Replicator(const Replicator&) = delete;
  Replicator& operator=(const Replicator&) = delete;

  // Without others. Opens the shards' groups as the journal has them, each once, and takes their
  // lead: a term, and so an epoch, that no start before had. By one sync if the core commits by it;
  // the epochs in the order of the shards. `unavailable` also when they are not led within so many
  // ticks.
  static constexpr int lead_ticks_max = 10'000;
  [[nodiscard]] std::expected<std::vector<Epoch>, StorageError> lead(
      std::span<const ShardNumber> shards);

  // As Journal::write, of shards that are led here; the others are refused as stale. Not while a
  // sync is under way.
  [[nodiscard]] Written write(std::span<const Append> appends);
  // Time passes, which all cores but that of a node alone must know of.
  // `is_cut_off`: as Peers says.
  [[nodiscard]] News tick(bool is_cut_off = false);
  [[nodiscard]] bool needs_ticks() const { return needs_ticks_; }
  [[nodiscard]] bool anything_waits() const { return waiting_ > 0 || led_ < open_; }

  // Reads that rest on what is applied here; for a core that needs ticks. The next turn asks, and
  // News::reads answers. `epoch`: of whoever reads.
  void read(ShardNumber shard, Epoch epoch, Rounds::Ticket ticket) {
    rounds_.read(shard, epoch, ticket);
  }
  void read_all(Rounds::Ticket ticket, ShardSet shards = {}) {
    rounds_.read_all(ticket, std::move(shards));
  }
  [[nodiscard]] std::uint64_t read_rounds() const { return rounds_.begun(); }

  // ---- among others

  // Before open(), by who starts the node, so that an old copy of the store is noticed
  // (witnesses.hpp). `past`: what was kept beside the store, empty at first. What is returned has
  // to be on the disk before open().
  [[nodiscard]] std::expected<StorePast, StorageError> begin_start(StorePast past, std::uint64_t id,
                                                                   NodeStores stores);
  // Once: greets the others. When they have answered, a later turn opens the held groups, and would
  // lead those that are at home here.
  [[nodiscard]] News open();
  // What another node's replicator has sent: the next turn deals with it.
  void hear(NodeNumber from, std::string_view frame);
  // The session with that node has ended.
  void lose(NodeNumber node);
  // A turn for what was heard and asked since the last one.
  [[nodiscard]] News turn();
  // Between two syncs: members of shards are to change, which a turn does, and no write(). Who only
  // writes would never come to it.
  [[nodiscard]] bool has_members_due() const;
  // What is to be synced now (Journal::sync), or null: nothing, or a sync is under way. Then what
  // came of it; the core hears of it with the next turn.
  [[nodiscard]] std::shared_ptr<const std::string> take_record();
  [[nodiscard]] News synced(const std::expected<RedoNumber, StorageError>& outcome);
  [[nodiscard]] bool is_syncing() const { return under_way_ != nullptr; }
  // What follows from the records of a copy, or of a part; nullopt: they can't be read.
  void copied(ShardNumber shard, std::uint64_t number, std::optional<Copies::Derived> derived);
  // From now on every lead is given to another node.
  void leave() { is_leaving_ = true; }
  // The last call: what was seen of the others is to be kept as it is now.
  void close();
  // Nobody else has a vote in its cluster, so its leads stay here.
  [[nodiscard]] bool is_last() const;

  [[nodiscard]] bool is_open() const { return has_opened_; }
  [[nodiscard]] ShardDirectory& directory() { return directory_; }  // any thread
  [[nodiscard]] std::size_t led() const { return led_; }            // shards
  // Of these: how many another node should lead, when that was looked at last.
  [[nodiscard]] std::size_t led_for_others() const { return led_for_others_; }
  [[nodiscard]] bool are_leads_spread() const { return homes_.are_spread(); }
  [[nodiscard]] NodeNumber missed() const { return homes_.missed(); }
  [[nodiscard]] bool is_disk_in_the_way() const { return disk_.is_in_the_way(); }
  // Leads that it has won, and that nobody had handed to it.
  [[nodiscard]] std::uint64_t elections() const { return elections_; }
  // How far that node's store is known to be synced.
  [[nodiscard]] const StorePlace& seen(NodeNumber node) const {
    return witnesses_.seen(node).place;
  }
  [[nodiscard]] std::size_t log_bytes() const { return kept_.bytes(); }
  // The highest that any shard has come to here. Any thread.
  [[nodiscard]] Epoch newest_epoch() const { return newest_epoch_; }

 private:
  struct Group;
  struct Step;
  struct NewEntry;
  struct Post;
  struct Record;

  // Others may come at any time, also where one node has founded it.
  [[nodiscard]] bool is_in_cluster() const { return options_.nodes > 0; }
  [[nodiscard]] bool leads(ShardNumber shard) const;
  // Every lead has to leave this node; also of shards that have nothing in the sync that hangs, as
  // they would wait for it with whatever is asked of them next.
  [[nodiscard]] bool must_lead_nothing() const {
    return is_leaving_ || disk_.is_sync_late() || !replicas_[options_.self - 1u].has_leads();
  }
  void open(ShardNumber shard);
  void open_when_heard();
  void campaign_at_home();
  [[nodiscard]] consensus::Opening opening_of(ShardNumber shard) const;
  void take(Step& step);

  void hear_core(Step& step);
  void on(const consensus::Answer& answer, Step& step);
  void on(const consensus::Ready& ready, Step& step);
  void on(const consensus::Meanwhile& meanwhile, Step& step);
  void on(const consensus::Progress& progress);
  void set_leader(ShardNumber shard, bool is_leader, std::uint64_t leader, News& news);

  // The core of a node alone.
  [[nodiscard]] bool commits_by_sync(const Step& step) const;
  void write_whole(Step& step);

  // Any other.
  void write_and_wait(Step& step);
  void write_entries(Step& step);
  [[nodiscard]] EntryBytes received(const NewEntry& appended);
  [[nodiscard]] EntryBytes made_by_core(const NewEntry& appended, const keys::ShardTail& before);
  void hold(Step& step, std::size_t append, const LogPlace& entry, const Outcome& answer);
  void hold_refusals(Step& step);
  [[nodiscard]] std::optional<Post> posted(ShardNumber shard, const consensus::Mail& mail);
  void send(std::vector<Post> posts, News& news);
  [[nodiscard]] bool may_postpone(const Post& post) const;
  void take_postponed(NodeNumber node, std::vector<Post>& due);
  void send_postponed(NodeNumber node, News& news);
  void send_now(std::vector<Post> posts, News& news);
  [[nodiscard]] bool was_just_sent(const Post& post, const consensus::Message& append);
  [[nodiscard]] bool can_wait(const Post& post);
  [[nodiscard]] bool reads_now(NodeNumber node) const;
  void tell_readers(News& news);
  void finish(const std::expected<RedoNumber, StorageError>& outcome, News& news);
  [[nodiscard]] bool take_part();
  [[nodiscard]] bool take_waiting_again();
  void apply(std::span<const LogPlace> committed, News& news);
  void led_by(const LogPlace& entry, News& news);
  void resolve(const AppliedEntry& applied, News& news);
  void lose_all(News& news);

  void hear_messages(NodeNumber from, const CoreMessages& frame);
  void hear_offer(NodeNumber from, const CopyOffer& offer);
  void forget_held();
  void bring_in_copies();
  void look_after(News& news);
  void keep_past();
  void tell_all(const ReplicaFrame& frame, News& news, ReplicaSet except = {}) const;
  void tell_applied(News& news);
  void trim_logs();
  void ask_about_homes();
  void look_at_disk();
  void look_at_homes();
  void give_leads_home();
  void hand_over();

  // Who the members are (replicator_members.cpp).
  void know(Replicas replicas);
  [[nodiscard]] ReplicaId replica_at(NodeNumber node) const { return replicas_[node - 1u].id; }
  void ask_about_members();
  void reconsider_members();
  void tick_members();
  void look_after_members();
  void show_members();
  void consider_members(const consensus::Progress& progress);
  void hold_votes();
  [[nodiscard]] bool took_change(const consensus::Answer& answer);
  [[nodiscard]] EntryBytes change_at(const LogPlace& place, const keys::ShardTail& before);
  void note_change(const LogPlace& applied);
  static void forget_changes(Group& group);
  [[nodiscard]] ShardConfig founding_config() const;
  void note_config(const LoggedEntry& entry);
  void apply_config(const LogPlace& applied);

  // Partial replication (replicator_placement.cpp).
  [[nodiscard]] std::expected<void, StorageError> load_replicas();
  void read_map();
  [[nodiscard]] ReplicaId member_at(ShardNumber shard, NodeNumber node) const;  // 0: none
  // The replica itself if it is not on its node's current store.
  [[nodiscard]] ReplicaId store_of(ReplicaId replica) const;
  [[nodiscard]] bool is_reported_removed(ShardNumber shard) const;
  [[nodiscard]] bool serves(ShardNumber shard) const;
  void tick_placement();
  [[nodiscard]] ShardReport report_on(ShardNumber shard) const;
  void send_report(News& news);
  void look_after_placement(News& news);
  void update_directory(News& news);
  void route(ShardNumber shard, News& news);
  [[nodiscard]] bool is_unused(ShardNumber shard) const;
  [[nodiscard]] bool may_drop(ShardNumber shard) const;
  [[nodiscard]] ReplicaId invitation_to(ShardNumber shard) const;
  void update_holdings(News& news);
  [[nodiscard]] bool drop_replicas(News& news);  // false: the disk failed
  [[nodiscard]] bool host_replicas();            // likewise
  void close_group(ShardNumber shard, News& news);

  Journal& journal_;
  const ReplicaOptions options_;
  const bool needs_ticks_;
  std::shared_ptr<consensus::ConsensusCore> core_;
  std::unique_ptr<consensus::Operations> operations_;  // of the next turn
  std::vector<Group> groups_;                          // by shard
  TurnNumber turns_ = 0;
  std::uint64_t core_turns_ = 0;
  std::size_t waiting_ = 0;  // appends
  std::size_t open_ = 0;     // groups
  std::size_t led_ = 0;      // likewise
  std::size_t led_for_others_ = 0;
  std::uint64_t elections_ = 0;
  std::uint64_t ticks_ = 0;

  std::unique_ptr<Record> next_;       // to be made durable when no sync is under way
  std::unique_ptr<Record> under_way_;  // null: none is
  DiskWatch disk_;
  bool was_part_ = false;          // the last that was taken, of a copy
  RedoNumber holding_up_ = 0;      // Journal::holding_up(), at the last tick
  std::uint64_t held_up_for_ = 0;  // ticks
  KeptLog kept_;
  std::vector<AppliedWord> applied_at_;  // by node, this one too: the last that it has told
  Rounds rounds_;
  Copies copies_;
  Witnesses witnesses_;
  NodeStores stores_;
  Replicas replicas_;  // of as many nodes as there can be
  Homes homes_;
  LeadOffers offers_;
  std::optional<HomeWord> word_;            // to be told
  bool was_fit_ = true;                     // at the last look at homes
  bool is_damaged_ = false;                 // likewise: a read of its store has failed
  ReplicaId own_ = 0;                       // of this store
  std::vector<ShardNumber> changes_asked_;  // in this turn
  // Since the last tick, and the last one in which leaders look whom their shards have.
  bool are_members_due_ = false, are_members_asked_for_ = false;
  std::vector<CopyWanted> wanted_;
  std::vector<std::uint64_t> read_in_;  // by node: the tick in which it asked for a round
  std::vector<bool> are_open_;          // by node: it has spoken of logs since it was heard first
  std::map<NodeNumber, std::vector<Post>> untold_;  // appends without entries, until the next tick
  std::map<NodeNumber, std::vector<Post>> postponed_;  // leave with the next tick, in order
  bool are_leads_due_ = false;  // to be looked at in this turn, all of them; and what was found:
  std::set<ReplicaId> lacking_;
  std::set<ReplicaId> behind_;  // that lack much of a shard, as far as was looked in this turn
  std::vector<std::pair<ShardNumber, ReplicaId>> leads_to_go_;
  std::vector<ShardNumber> holding_;  // shards with something of others that no Ready has taken yet
  bool is_leaving_ = false;
  std::atomic<Epoch> newest_epoch_{0};

  bool has_opened_ = false;
  PlacementMap map_;
  LeaderReports reports_{journal_.shard_count()};
  ShardDirectory directory_{journal_.shard_count()};
  std::optional<LeaderReport> last_report_;  // nullopt: the next one is sent even if unchanged
  ReplicaSet neighbours_;                    // nodes that share a shard with this one
  bool is_report_due_ = false, is_directory_due_ = false, are_holdings_due_ = false;
};

}  // namespace usher
