#include "tests/replicas/replicas.hpp"

#include <algorithm>
#include <stdexcept>

#include "actors/runtime/placement/members.hpp"
#include "base/invariant.hpp"
#include "consensus/factory.hpp"
#include "persistence/journal/copied_parts.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/journal/verify.hpp"
#include "persistence/key_layout.hpp"
#include "tests/support/built_files.hpp"
#include "tests/support/may_vote.hpp"
#include "tests/support/right_members.hpp"

namespace usher::replicas {
namespace {

constexpr ShardNumber shard_count = 3;
constexpr ClusterId cluster = 77;

// Each record writes one of a few rows, so what is made in another order shows in the end.
constexpr std::uint8_t view = 1;
std::string row_of(const std::string& stream) { return stream.substr(stream.size() - 1); }

WriteBatch derived_from(ShardNumber shard, Offset first, const std::vector<std::string>& records) {
  WriteBatch rows;
  for (const std::string& bytes : records) {
    const std::string stream = decode_record(bytes, shard, first++).value().stream;
    rows.put(Family::views, keys::row(view, row_of(stream), shard), stream);
  }
  return rows;
}

}  // namespace

struct Replicas::Node {
  NodeNumber number = 0;
  std::shared_ptr<MemoryDisk> disk = std::make_shared<MemoryDisk>();
  StorePast past;
  struct Saved {
    std::shared_ptr<MemoryDisk> disk;  // null: there is none
    StorePast past;
  };
  Saved copy;        // that was taken some time ago
  Saved right_disk;  // while an old copy is in its place
  bool must_end = false;
  std::unique_ptr<MemoryStore> store;
  std::unique_ptr<Journal> journal;
  std::unique_ptr<Replicator> replicator;  // null: it is down
  std::uint64_t lives = 0;
  std::size_t back_at = 0;  // step
  std::shared_ptr<const std::string> record;
  std::size_t synced_at = 0;  // step
  std::map<std::pair<Replicator::TurnNumber, std::size_t>, Asked> asked;
  std::map<Rounds::Ticket, Read> reads;
  std::map<ShardNumber, Epoch> leads;
  std::map<ShardNumber, Offset> looked_at;
  Rounds::Ticket tickets = 0;
  // By shard, on this disk, when the node was killed last.
  std::map<ShardNumber, LoggedPromise> promised;
  std::uint64_t unsynced = 0;  // the batch that was said to be on the disk, and is not; 0: none
};

Replicas::Replicas(const Plan& plan) : plan_(plan), dice_(plan.seed * 77 + 5) {
  for (NodeNumber number = 1; number <= plan.nodes; ++number) {
    nodes_.push_back(std::make_unique<Node>());
    nodes_.back()->number = number;
    replicas_.push_back({number});
  }
}
Replicas::~Replicas() = default;

// A broken invariant is noticed, too.
std::string Replicas::run() {
  invariant_listener = [](const char* what, const char*, int) { throw std::runtime_error{what}; };
  try {
    consensus::run_within_raft(usher::testing::built::raft_for_simulations, [this] {
      for (auto& node : nodes_) start(*node);
      const std::size_t steps = has_changes() ? 2 * plan_.steps : plan_.steps;
      for (; step_ < steps && wrong_.empty(); ++step_) step();
      if (wrong_.empty()) quiesce();
      if (wrong_.empty()) check_the_end();
    });
  } catch (const std::runtime_error& failure) {  // raft was lied to
    fail(failure.what());
  }
  invariant_listener = nullptr;
  return wrong_;
}

void Replicas::fail(const std::string& what) {
  if (wrong_.empty())
    wrong_ = "seed " + std::to_string(plan_.seed) + ", step " + std::to_string(step_) + ": " + what;
}

// ---- a node's life

void Replicas::start(Node& node) {
  if (has_lazy_disks()) node.disk->flush();
  node.store = std::make_unique<MemoryStore>(node.disk);
  JournalOptions journal_options;
  journal_options.shard_count = shard_count;
  journal_options.version_cache_entries = plan_.seed % 2 == 0 ? 2 : 1'000;
  journal_options.clock_us = [this] {
    return CommitStamp{1'700'000'000'000'000} + static_cast<CommitStamp>(step_);
  };
  auto journal = Journal::open(*node.store, journal_options);
  if (!journal) return fail("a journal does not open: " + journal.error());
  node.journal = *std::move(journal);
  for (const auto& [shard, before] : std::exchange(node.promised, {})) {
    const LoggedPromise now = node.journal->promise(shard);
    if (now.term < before.term ||
        (now.term == before.term && before.vote != 0 && now.vote != before.vote))
      return fail("node " + std::to_string(node.number) + " has forgotten a term or a vote");
  }
  node.looked_at.clear();
  look_at(node);
  consensus::CoreConfig config;
  config.seed = plan_.seed * 1'000 + node.number * 100 + node.lives++;
  config.message_entries = 4;
  config.on_failure = [](std::string_view why) { throw std::runtime_error{std::string{why}}; };
  auto core = consensus::make_core(consensus::CoreKind::cluster, config,
                                   usher::testing::built::raft_for_simulations);
  if (!core) return fail(core.error());
  ReplicaOptions options;
  options.self = node.number;
  options.nodes = plan_.nodes;
  options.log_bytes_max = plan_.seed % 2 == 0 ? 600 : 1 << 20;
  options.append_bytes_max = plan_.seed % 5 == 0 ? 150 : 1 << 20;
  options.spread_leads_at = plan_.seed % 2 == 0 ? 70 : 0;
  options.log_again_after = plan_.seed % 4 % 3 == 0 ? 40 : 1;
  options.copies.coming_max = 2;
  options.copies.held_bytes_max = plan_.seed % 4 < 2 ? 100 : 1 << 20;
  node.replicator =
      std::make_unique<Replicator>(*node.journal, std::shared_ptr{std::move(*core)}, options);
  NodeStores stores{cluster,
                    [this] { return replicas_; },
                    [&node](const StorePast& newer) { node.past = newer; },
                    {},
                    [this, &node] {
                      return static_cast<std::uint8_t>((step_ / 500 * 37 + node.number * 53) % 101);
                    }};
  const auto past =
      node.replicator->begin_start(node.past, dice_.below(std::size_t{1} << 60), std::move(stores));
  if (!past) return fail("a start can't be written down");
  if (plan_.mutant != Mutant::no_past) node.past = *past;
  take(node, node.replicator->open());
}

void Replicas::crash(Node& node) {
  ++counts_.crashes;
  if (node.record && dice_.one_in(2)) (void)node.journal->sync(*node.record);
  node.record.reset();
  for (ShardNumber shard = 0; shard < shard_count; ++shard)
    node.promised[shard] = node.journal->promise(shard);
  node.replicator.reset();
  node.journal.reset();
  node.store.reset();
  if (node.unsynced == node.disk->batches_written()) (void)node.disk->lose_last_batch();
  node.unsynced = 0;
  if (has_lazy_disks()) node.disk->forget_unflushed(step_ % 2 == 0 ? 0 : step_ % 101);
  node.asked.clear();
  node.reads.clear();
  node.leads.clear();
  if (step_ % 3 != 0) end_sessions_with(node.number);  // else its machine has gone
  node.back_at = step_ + 1 + dice_.below(dice_.one_in(4) ? 400 : 60);
  if (is_old(node)) return put_old_disk_back(node);
  if (!is_calm_ && dice_.one_in(4) && voters() > 2 && are_members_right()) lose_disk(node);
}

void Replicas::end_sessions_with(NodeNumber lost) {
  for (const auto& node : nodes_)
    if (node->replicator && node->number != lost) node->replicator->lose(lost);
}

bool Replicas::are_members_right() const {
  return std::all_of(nodes_.begin(), nodes_.end(), [&](const auto& node) {
    return is_gone(*node) ||
           (!node->right_disk.disk &&
            test::has_right_members(*node->disk, shard_count, cluster, replicas_, plan_.nodes));
  });
}

bool Replicas::is_gone(const Node& node) const {
  return replicas_[node.number - 1u].role == Role::gone;
}

std::size_t Replicas::voters() const {
  return static_cast<std::size_t>(
      std::count_if(replicas_.begin(), replicas_.end(),
                    [](const Replica& replica) { return replica.has_vote(); }));
}

void Replicas::change_nodes() {
  const auto number = static_cast<NodeNumber>(nodes_.size() + 1);
  if (dice_.one_in(2) && number <= plan_.nodes + 3) {
    ++counts_.come;
    replicas_.push_back({replica_of(number, dice_.below(std::size_t{1} << 60))});
    nodes_.push_back(std::make_unique<Node>());
    nodes_.back()->number = number;
    return start(*nodes_.back());
  }
  Replica& replica = replicas_[dice_.below(replicas_.size())];
  if (!replica.has_vote()) return;
  if (voters() > (has_lazy_disks() ? 1 : 2) && !dice_.one_in(3))
    replica.role = Role::leaving;
  else
    replica.role = replica.has_leads() ? Role::drained : Role::member;
}

// When nobody who stays counts it any more.
void Replicas::see_off() {
  for (Replica& leaving : replicas_) {
    if (leaving.role != Role::leaving) continue;
    const bool is_counted = std::any_of(nodes_.begin(), nodes_.end(), [&](const auto& node) {
      return replicas_[node->number - 1u].has_vote() &&
             (node->right_disk.disk ||
              testing::may_vote(MemoryStore{node->disk->copy()}, shard_count, cluster, leaving.id));
    });
    if (is_counted) continue;
    leaving.role = Role::gone;
    ++counts_.left;
    Node& node = *nodes_[node_of(leaving.id) - 1u];
    if (node.replicator) crash(node);
    node.right_disk = {};
  }
}

void Replicas::lose_disk(Node& node) {
  ++counts_.lost_disks;
  node.promised.clear();
  node.disk = std::make_shared<MemoryDisk>();
  node.past = {};
  node.copy = {};
  if (plan_.mutant != Mutant::same_replica)
    replicas_[node.number - 1u].id = replica_of(node.number, dice_.below(std::size_t{1} << 60));
}

// Whether somebody who is there has seen more of it than its copy has. (Else nobody can notice, and
// little is lost.)
bool Replicas::is_old(const Node& node) const {
  if (is_calm_ || !node.copy.disk || !cuts_.empty() || voters() < 2) return false;
  const StorePlace copied{node.copy.past.starts.empty() ? 0 : node.copy.past.starts.back().start, 0,
                          node.copy.disk->batches_written()};
  return std::all_of(nodes_.begin(), nodes_.end(), [&](const auto& other) {
    if (other.get() == &node || is_gone(*other)) return true;
    if (!other->replicator || other->right_disk.disk) return false;
    const StorePlace& seen = other->replicator->seen(node.number);
    // Not what it has seen of a disk that was lost since (seed 17180).
    const bool is_of_it = std::ranges::count(node.past.starts, seen.id, &StorePlace::id) > 0;
    return plan_.mutant == Mutant::no_past || (seen.record > copied.record && is_of_it);
  });
}

void Replicas::put_old_disk_back(Node& node) {
  ++counts_.old_disks;
  node.promised.clear();
  if (plan_.mutant != Mutant::no_past) node.right_disk = {node.disk, node.past};
  node.disk = std::exchange(node.copy.disk, nullptr);
  node.past = node.copy.past;
  node.back_at = step_ + 1;
}

void Replicas::put_right_disk_back(Node& node) {
  crash(node);
  node.must_end = false;
  node.promised.clear();
  node.disk = std::exchange(node.right_disk.disk, nullptr);
  node.past = node.right_disk.past;
}

// ---- what happens

void Replicas::step() {
  if (has_changes() && dice_.one_in(20)) see_off();
  Node& node = *nodes_[dice_.below(nodes_.size())];
  if (is_gone(node)) return deliver();
  if (!node.replicator) {
    if (step_ >= node.back_at) start(node);
    return deliver();
  }
  if (node.must_end) {
    put_right_disk_back(node);
    return deliver();
  }
  // Who could notice an old copy stays there until it is noticed.
  const bool is_quiet = is_calm_ || std::any_of(nodes_.begin(), nodes_.end(), [](const auto& one) {
                          return one->right_disk.disk != nullptr;
                        });
  if (!is_quiet && dice_.one_in(300)) node.copy = {node.disk->copy(), node.past};
  if (!is_quiet && dice_.one_in(150)) return crash(node);
  if (!is_quiet && has_changes() && dice_.one_in(40) && are_members_right()) return change_nodes();
  if (!is_quiet && dice_.one_in(100)) {
    cuts_.clear();
    if (dice_.one_in(2)) {
      const auto one = static_cast<NodeNumber>(1 + dice_.below(nodes_.size()));
      if (step_ % 3 == 0) end_sessions_with(one);  // it goes on, and is replaced before it knows
      const auto last = static_cast<NodeNumber>(nodes_.size());
      for (NodeNumber other = 1; other <= last; ++other) {
        if (other == one) continue;
        cuts_.emplace(one, other);
        if (dice_.one_in(2)) cuts_.emplace(other, one);
      }
    }
  }
  if (has_lazy_disks() && step_ % 256 == 0) node.disk->flush();
  if (node.record && step_ >= node.synced_at) end_sync(node);
  if (!is_calm_ && dice_.one_in(3)) append(node);
  if (!is_calm_ && dice_.one_in(8)) read(node);
  if (dice_.one_in(3)) take(node, node.replicator->tick());
  deliver();
}

void Replicas::append(Node& node) {
  if (node.replicator->is_syncing()) return;
  std::vector<Append> appends;
  for (auto left = 1 + dice_.below(3); left > 0; --left) {
    const auto shard = static_cast<ShardNumber>(dice_.below(shard_count));
    const auto epoch = node.leads.find(shard);
    if (epoch == node.leads.end()) continue;
    appends.push_back({shard,
                       epoch->second,
                       {{"s" + std::to_string(++streams_), 0, {NewRecord{1, 1, "x"}}}},
                       {},
                       {}});
    const std::string& stream = appends.back().streams[0].stream;
    appends.back().rows.push_back({view, row_of(stream), stream});
  }
  if (appends.empty()) return;
  auto written = node.replicator->write(appends);
  for (std::size_t i = 0; i < appends.size(); ++i) {
    const Asked asked{appends[i].shard, appends[i].streams[0].stream};
    if (!written.outcomes[i])
      node.asked[{written.turn, i}] = asked;
    else if (!*written.outcomes[i])
      told_[asked.stream] = {asked.shard, false};
    else
      fail("an append was done at once, though there are others");
  }
  take(node, std::move(written.news));
}

void Replicas::read(Node& node) {
  const auto shard = static_cast<ShardNumber>(dice_.below(shard_count));
  ++counts_.reads;
  if (dice_.one_in(3)) {
    node.reads[++node.tickets] = {shard_count, 0};
    for (const auto& [each, end] : known_) node.reads[node.tickets].least += end;
    return node.replicator->read_all(node.tickets);
  }
  if (plan_.mutant == Mutant::no_round) {
    for (const auto& [led, epoch] : node.leads) answer(node, {led, known_[led]}, true);
    return;
  }
  node.reads[++node.tickets] = {shard, known_[shard]};
  const auto led = node.leads.find(shard);
  node.replicator->read(shard, led == node.leads.end() ? 0 : led->second, node.tickets);
}

void Replicas::answer(Node& node, const Read& read, bool is_fresh) {
  Offset seen = 0;
  if (read.shard < shard_count)
    seen = node.journal->shard_end(read.shard);
  else
    for (ShardNumber shard = 0; shard < shard_count; ++shard)
      seen += node.journal->shard_end(shard);
  if (is_fresh && seen < read.least)
    fail("a read of shard " + std::to_string(read.shard) + " is older than what was told");
  if (!is_fresh) ++counts_.stale_reads;
}

void Replicas::take(Node& node, Replicator::News news) {
  for (auto& letter : news.letters) {
    if (!is_calm_ && dice_.one_in(30)) {
      ++counts_.letters_lost;
      continue;
    }
    const std::size_t due = step_ + dice_.below(dice_.one_in(20) && !is_calm_ ? 100 : 4);
    letters_.push_back({node.number, letter.to, std::move(letter.frame), due});
  }
  if (news.has_failed) fail("a disk that works has failed");
  if (!news.objection.empty()) {
    node.must_end = true;
    if (!node.right_disk.disk) fail("a store that has lost nothing is refused: " + news.objection);
    return;
  }
  if (node.right_disk.disk && node.replicator->is_open())
    return fail("an old copy of a disk is taken for the disk");
  look_at(node);
  for (const auto& [turn, append, outcome] : news.resolved) {
    const auto asked = node.asked.extract({turn, append}).mapped();
    if (outcome) {
      ++counts_.acknowledged;
      told_[asked.stream] = {asked.shard, true};
      known_[asked.shard] = std::max(known_[asked.shard], outcome->first_offset + 1);
    } else if (outcome.error() == StorageError::undecided) {
      ++counts_.undecided;
    } else {
      ++counts_.refused;
      told_[asked.stream] = {asked.shard, false};
    }
  }
  for (const auto& [ticket, is_fresh] : news.reads)
    answer(node, node.reads.extract(ticket).mapped(), is_fresh);
  for (const ShardNumber shard : news.deposed) {
    ++counts_.depositions;
    node.leads.erase(shard);
  }
  for (const LogPlace& led : news.led) {
    node.leads[led.shard] = led.term;
    if (leaders_.try_emplace({led.shard, led.term}, node.number).first->second != node.number)
      fail("shard " + std::to_string(led.shard) + " has two leaders in one term");
  }
  for (const auto& wanted : news.wanted) {
    const auto records = *node.journal->read_bytes(wanted.ask.shard, wanted.ask.from,
                                                   wanted.ask.until, /*bytes_max=*/300);
    const CopyPiece piece{wanted.ask.shard, wanted.ask.from, {records.begin(), records.end()}};
    letters_.push_back({node.number, wanted.by, encode_frame(piece), step_ + dice_.below(4)});
  }
  for (const auto& came : news.came) {
    ++(came.kept ? counts_.copies : counts_.parts);
    const WriteBatch rows = derived_from(came.shard, came.from.next, *came.records);
    if (came.kept)
      node.replicator->copied(came.shard, came.number, rows);
    else
      node.replicator->copied(
          came.shard, came.number,
          part_of_copy(*node.journal, came.shard, came.from, *came.records, rows));
  }
  begin_sync(node);
}

void Replicas::begin_sync(Node& node) {
  auto record = node.replicator->take_record();
  if (!record) return;
  if (plan_.mutant == Mutant::early_synced && dice_.one_in(20)) {
    // It is there for as long as the power is.
    node.unsynced = node.disk->batches_written() + 1;
    const auto outcome = node.journal->sync(*record);
    return take(node, node.replicator->synced(outcome));
  }
  node.record = std::move(record);
  node.synced_at = step_ + dice_.below(dice_.one_in(50) && !is_calm_ ? 400 : 6);
}

void Replicas::end_sync(Node& node) {
  const auto outcome = node.journal->sync(*node.record);
  node.record.reset();
  take(node, node.replicator->synced(outcome));
  take(node, node.replicator->turn());
}

bool Replicas::is_cut(NodeNumber from, NodeNumber to) const { return cuts_.contains({from, to}); }

void Replicas::deliver() {
  for (auto left = letters_.size(); left > 0; --left) {
    Letter letter = std::move(letters_.front());
    letters_.pop_front();
    if (letter.due > step_) {
      letters_.push_back(std::move(letter));
      continue;
    }
    Node& node = *nodes_[letter.to - 1u];
    if (!node.replicator || is_cut(letter.from, letter.to)) continue;
    node.replicator->hear(letter.from, letter.frame);
    if (dice_.one_in(2)) take(node, node.replicator->turn());
  }
}

// What is applied anywhere is the same everywhere.
void Replicas::look_at(Node& node) {
  for (ShardNumber shard = 0; shard < shard_count; ++shard) {
    Offset& from = node.looked_at[shard];
    const auto records = *node.journal->read_bytes(shard, from, node.journal->shard_end(shard),
                                                   std::string::npos >> 1);
    for (const auto& record : records) {
      const auto [known, is_new] = truth_.try_emplace({shard, from}, record);
      if (!is_new && known->second != record)
        return fail("replicas differ in shard " + std::to_string(shard) + ", offset " +
                    std::to_string(from));
      ++from;
    }
  }
}

// ---- the end

void Replicas::quiesce() {
  is_calm_ = true;
  cuts_.clear();
  const auto is_done = [&] {
    if (step_ % 20 != 0 || !are_members_right()) return false;
    const auto stays = [&](const auto& node) { return replicas_[node->number - 1u].has_vote(); };
    const Node& known = **std::find_if(nodes_.begin(), nodes_.end(), stays);
    if (!known.replicator) return false;
    for (const auto& node : nodes_) {
      if (is_gone(*node)) continue;
      if (!node->replicator || !node->asked.empty() || !node->reads.empty()) return false;
      for (ShardNumber shard = 0; shard < shard_count; ++shard)
        if (node->journal->applied_end(shard) != known.journal->applied_end(shard) ||
            node->journal->applied_end(shard) != node->journal->log_end(shard))
          return false;
    }
    return true;
  };
  for (const std::size_t end = step_ + 20'000; step_ < end && wrong_.empty(); ++step_) {
    step();
    if (is_done()) return;
  }
  std::string where;
  for (const auto& node : nodes_) {
    where += "\nnode " + std::to_string(node->number) + ":";
    if (!node->replicator) continue;
    where += " leads " + std::to_string(node->replicator->led()) + ", asked " +
             std::to_string(node->asked.size()) + ", reads " + std::to_string(node->reads.size());
    for (ShardNumber shard = 0; shard < shard_count; ++shard)
      where += "; shard " + std::to_string(shard) + " applied " +
               std::to_string(node->journal->applied_end(shard).index) + " of " +
               std::to_string(node->journal->log_end(shard).index) + " in term " +
               std::to_string(node->journal->log_end(shard).term);
  }
  fail("no end is reached though all is calm" + where);
}

void Replicas::check_rows(const Node& node) {
  std::map<std::string, std::string> wanted, there;
  for (const auto& [place, record] : truth_)
    for (const auto& row : derived_from(place.first, place.second, {record}).puts)
      wanted[row.key] = *row.value;
  for (auto row = node.store->scan(Family::views, {}); row->valid(); row->next())
    there.emplace(row->key(), row->value());
  if (there != wanted)
    fail("the rows of node " + std::to_string(node.number) + " do not follow from its records");
}

void Replicas::check_the_end() {
  for (const auto& node : nodes_) {
    if (is_gone(*node)) continue;
    if (!verify(*node->store).is_clean()) return fail("a directory is not whole");
    check_rows(*node);
    for (const auto& [stream, told] : told_) {
      const auto& [shard, is_there] = told;
      const auto records = node->journal->read_stream(shard, stream, 0, 2);
      if (!records || records->size() != (is_there ? 1u : 0u))
        return fail(stream +
                    (is_there ? " was acknowledged and is gone from node "
                              : " was refused and is there on node ") +
                    std::to_string(node->number));
    }
  }
}

Counts& Counts::operator+=(const Counts& other) {
  acknowledged += other.acknowledged;
  refused += other.refused;
  undecided += other.undecided;
  crashes += other.crashes;
  depositions += other.depositions;
  letters_lost += other.letters_lost;
  copies += other.copies;
  parts += other.parts;
  reads += other.reads;
  stale_reads += other.stale_reads;
  old_disks += other.old_disks;
  lost_disks += other.lost_disks;
  come += other.come;
  left += other.left;
  return *this;
}

}  // namespace usher::replicas
