#include "actors/runtime/replication/journal_actor.hpp"

#include <algorithm>
#include <bit>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <chrono>
#include <map>
#include <optional>
#include <ranges>
#include <utility>
#include <vector>

#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/failures.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/replication/copy_flow.hpp"
#include "actors/runtime/replication/feed_publisher.hpp"
#include "actors/runtime/replication/gathering.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "actors/runtime/steady_time.hpp"
#include "base/invariant.hpp"
#include "persistence/journal/copied_parts.hpp"
#include "persistence/journal/kept_copies.hpp"

namespace usher {
namespace {

// How often the core hears that time passes.
constexpr std::chrono::milliseconds core_tick{50};

// Until the cluster has this version, a node can go back to a release that reads no segments.
constexpr std::uint16_t version_of_segments = 15;

// Who leads at the end hands over first, but does not wait for ever.
constexpr int hand_over_ticks_max = 20;

// A record of the log, to whoever syncs it; and what came of it.
struct SyncRequest {
  std::shared_ptr<const std::string> record;
};
struct SyncAnswer {
  std::expected<RedoNumber, StorageError> outcome;
};
struct CopyDerived {
  std::optional<Copies::Derived> what;
};
struct CopyGiven {
  std::size_t bytes = 0;
};

}  // namespace
}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::SyncRequest)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::SyncAnswer)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::CopyDerived)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::CopyGiven)

namespace usher {
namespace {

// Among other nodes: while it syncs, the journal's actor goes on to hear and answer them.
caf::behavior log_writer(caf::event_based_actor* self, const Runtime* runtime) {
  needs_a_restart(self, *runtime, "the log writer");
  return {
      [=](const SyncRequest& request) {
        return SyncAnswer{runtime->journal.sync(*request.record)};
      },
      [=](Stop) {
        self->quit();
        return Stopped{};
      },
  };
}

// Who hears what has become of an append.
struct Appender {
  caf::response_promise response;
  caf::actor reminders;
};

// A turn that waits for consensus.
struct WaitingTurn {
  std::vector<Append> appends;
  std::vector<Appender> appenders;
  std::size_t left = 0;       // appends that were not answered
  std::int64_t began_us = 0;  // steady_us()
};

void count_commit(const Runtime& runtime, std::size_t appends, std::size_t records,
                  std::int64_t took_us) {
  auto& gauges = runtime.gauges;
  gauges.commits.fetch_add(1, std::memory_order_relaxed);
  gauges.committed_appends.fetch_add(appends, std::memory_order_relaxed);
  gauges.committed_records.fetch_add(records, std::memory_order_relaxed);
  gauges.commit_us.fetch_add(static_cast<std::uint64_t>(took_us), std::memory_order_relaxed);
  const auto bound =
      std::lower_bound(Gauges::commit_bounds_us.begin(), Gauges::commit_bounds_us.end(), took_us);
  gauges.commit_times[static_cast<std::size_t>(bound - Gauges::commit_bounds_us.begin())].fetch_add(
      1, std::memory_order_relaxed);
  const auto bucket = std::min<std::size_t>(std::bit_width(records), Gauges::commit_size_buckets) -
                      (records > 0 ? 1 : 0);
  gauges.commit_sizes[std::min(bucket, Gauges::commit_size_buckets - 1)].fetch_add(
      1, std::memory_order_relaxed);
}

std::size_t count_records(const Append& append) {
  std::size_t records = 0;
  for (const auto& stream : append.streams) records += stream.records.size();
  return records;
}

// The records of an append as the feed shows them. The append is not needed any more.
void collect(Append& append, const Appended& appended, std::vector<FeedRecord>& out) {
  Offset offset = appended.first_offset;
  FeedSeq seq = appended.first_seq;
  for (auto& stream : append.streams) {
    StreamVersion version = stream.expected;
    for (auto& record : stream.records) {
      FeedRecord& fed = out.emplace_back();
      fed.seq = seq++;
      fed.record.shard = append.shard;
      fed.record.offset = offset++;
      fed.record.epoch = append.epoch;
      fed.record.stream = stream.stream;
      fed.record.version = ++version;
      fed.record.type = record.type;
      fed.record.schema = record.schema;
      fed.record.time = appended.time;
      fed.record.payload = std::move(record.payload);
    }
  }
}

void answer(const Runtime& runtime, caf::response_promise& response,
            const Replicator::Outcome& outcome) {
  if (!outcome && outcome.error() == StorageError::unavailable)
    runtime.gauges.journal_failed.store(true);
  else if (!outcome)
    runtime.gauges.appends_refused.fetch_add(1, std::memory_order_relaxed);
  response.deliver(AppendAnswer{outcome});
}

class JournalActor {
 public:
  using Self = caf::stateful_actor<JournalActor>;

  static caf::behavior make(Self* self, Runtime* runtime) {
    auto& actor = self->state;
    actor.self_ = self;
    actor.runtime_ = runtime;
    needs_a_restart(self, *runtime, "the journal actor");
    actor.publisher_ = spawn_feed_publisher(self->system(), *runtime);
    if (runtime->cluster.peers)
      actor.writer_ = runtime->options.simulated
                          ? self->system().spawn(log_writer, runtime)
                          : self->system().template spawn<caf::detached>(log_writer, runtime);
    return {
        [&actor](AppendRequest& request) { actor.append(request); },
        [&actor](const ReadRequest& request) { return actor.read(request.shard); },
        [&actor](ReadAllRequest& request) {
          actor.read_all(std::move(request.done), std::move(request.shards));
        },
        [&actor](const PeerFrame& frame) { actor.hear(frame); },
        [&actor](PeerLost lost) { actor.lose(lost.node); },
        [&actor](Flush) { actor.flush(); },
        [&actor](CoreTick) { actor.tick(); },
        [&actor](HandOver) { return actor.hand_over(); },
        [&actor](Stop) { return actor.stop(); },
    };
  }

 private:
  using News = Replicator::News;

  Replicator& replicator() { return *runtime_->replicator; }
  [[nodiscard]] bool has_failed() const { return runtime_->gauges.journal_failed; }
  // What an exception leaves half done there is as unknown as what a failed sync leaves.
  template <class Call>
  void ask_replicator(Call call) {
    bool is_done = false;
    contained(*runtime_, "the journal", [&] {
      call();
      is_done = true;
    });
    if (!is_done) fail();
  }

  // ---- what comes

  void append(AppendRequest& request) {
    if (appends_.empty()) appends_came_us_ = steady_us(*self_);
    appends_.push_back(std::move(request.append));
    appenders_.push_back({self_->make_response_promise(), std::move(request.reminders)});
    runtime_->gauges.append_queue.fetch_add(1, std::memory_order_relaxed);
    if (appends_.size() >= runtime_->options.group_commit_appends_max && !replicator().is_syncing())
      return go_on();
    flush_soon();
  }

  caf::result<ReadAnswer> read(ShardNumber shard) {
    auto response = self_->template make_response_promise<ReadAnswer>();
    if (has_failed()) return response.deliver(ReadAnswer{false}), response;
    readers_[++tickets_] = [response](bool is_fresh) mutable {
      response.deliver(ReadAnswer{is_fresh});
    };
    // Whoever asks is of this epoch: a shard opens when nobody of an older one is left.
    replicator().read(shard, runtime_->epochs[shard].load(), tickets_);
    flush_soon();
    return response;
  }

  void read_all(std::function<void(bool)> done, ShardSet shards) {
    if (has_failed() || !is_open_) return done(false);  // before that no time passes here
    readers_[++tickets_] = std::move(done);
    replicator().read_all(tickets_, std::move(shards));
    flush_soon();
  }

  void hear(const PeerFrame& frame) {
    if (has_failed() || !is_open_) return;
    ask_replicator([&] { replicator().hear(frame.from, frame.bytes); });
    flush_soon();
  }

  void lose(NodeNumber node) {
    if (has_failed() || !is_open_) return;
    replicator().lose(node);
    flows_.erase(node);
    flush_soon();
  }

  // Behind everything that is already in the mailbox: all of that goes into one turn.
  void flush_soon() {
    if (!std::exchange(flush_sent_, true)) self_->send(self_, Flush{});
  }

  void flush() {
    flush_sent_ = false;
    go_on();
  }

  void tick() {
    if (!replicator().needs_ticks() || stopped_.pending()) return;
    if (has_failed()) return fail();  // whoever has noticed it
    self_->delayed_send(self_, core_tick, CoreTick{});
    runtime_->gauges.core_ticks.fetch_add(1, std::memory_order_relaxed);
    const Peers* peers = runtime_->cluster.peers;
    if (const auto ping_us = peers ? peers->majority_ping_us() : std::nullopt)
      gathering_.note_answer(steady_us(*self_), *ping_us);
    News news;
    ask_replicator([&] {
      const bool is_first = peers && !std::exchange(is_open_, true);
      news = is_first ? replicator().open() : replicator().tick(peers && peers->is_cut_off());
    });
    take(std::move(news), {});
    sync();
    ++ticks_;
    answer_if_handed_over();
  }

  // ---- turns

  // While a sync runs nothing new is proposed; what comes meanwhile shares the next.
  void go_on() {
    if (cluster_version.load(std::memory_order_relaxed) >= version_of_segments)
      runtime_->journal.allow_segments();
    const auto can_commit = [&] {
      return !appends_.empty() && (has_failed() || !(replicator().is_syncing() || is_gathering()));
    };
    if (!can_commit() || replicator().has_members_due()) {
      turn();
      sync();
    }
    if (can_commit()) {
      commit();
      sync();
    }
    // Also if that has passed just now. The end of a sync leads here by itself.
    if (!appends_.empty() && !replicator().is_syncing()) look_again_at(gathering_ends_us());
  }

  [[nodiscard]] std::int64_t gathering_ends_us() const {
    if (waiting_.empty()) return gathering_.ends(appends_.size(), std::nullopt);
    return gathering_.ends(appends_.size(), waiting_.begin()->second.began_us);
  }
  [[nodiscard]] bool is_gathering() const {
    return appends_.size() < runtime_->options.group_commit_appends_max &&
           steady_us(*self_) < gathering_ends_us();
  }
  // One message at a time: an earlier one leads here again.
  void look_again_at(std::int64_t us) {
    const std::int64_t now = steady_us(*self_);
    if (now < looks_again_us_ && looks_again_us_ <= us) return;
    looks_again_us_ = us;
    self_->delayed_send(self_, std::chrono::microseconds{us - now}, Flush{});
  }

  void turn() {
    if (!replicator().needs_ticks() || has_failed()) return;
    News news;
    ask_replicator([&] { news = replicator().turn(); });
    take(std::move(news), {});
  }

  void commit() {
    auto appends = std::exchange(appends_, {});
    auto appenders = std::exchange(appenders_, {});
    runtime_->gauges.append_queue.fetch_sub(static_cast<std::int64_t>(appends.size()),
                                            std::memory_order_relaxed);
    const auto began = steady_us(*self_);
    if (waiting_.empty())  // else it is the oldest proposal's
      runtime_->gauges.commit_began_ms.store(std::max<DurationMs>(began / 1000, 1),
                                             std::memory_order_relaxed);
    Replicator::Written written;
    if (!has_failed()) ask_replicator([&] { written = replicator().write(appends); });
    if (written.outcomes.size() != appends.size())
      written.outcomes.assign(appends.size(), std::unexpected(StorageError::unavailable));
    INVARIANT(written.outcomes.size() == appends.size() && appenders.size() == appends.size());

    std::vector<FeedRecord> committed;
    if (!writer_)
      committed.reserve(std::ranges::fold_left(appends | std::views::transform(count_records),
                                               std::size_t{0}, std::plus{}));
    std::size_t waiting = 0;
    for (std::size_t i = 0; i < appends.size(); ++i) {
      const auto& outcome = written.outcomes[i];
      if (!outcome) {
        ++waiting;
        continue;
      }
      if (*outcome) collect(appends[i], **outcome, committed);
      if (*outcome) note_reminders(appenders[i].reminders, appends[i]);
      answer(*runtime_, appenders[i].response, *outcome);
    }
    count_commit(*runtime_, appends.size() - waiting, committed.size(), steady_us(*self_) - began);
    if (waiting > 0)
      waiting_[written.turn] = {std::move(appends), std::move(appenders), waiting, began};
    take(std::move(written.news), std::move(committed));
  }

  void sync() {
    if (!writer_ || has_failed()) return;
    auto record = replicator().take_record();
    if (!record) return;
    const auto synced = [this](const std::expected<RedoNumber, StorageError>& outcome) {
      News news;
      ask_replicator([&] { news = replicator().synced(outcome); });
      take(std::move(news), {});
      go_on();
    };
    self_->request(writer_, caf::infinite, SyncRequest{std::move(record)})
        .then([synced](const SyncAnswer& answer) { synced(answer.outcome); },
              [synced](const caf::error&) { synced(std::unexpected(StorageError::unavailable)); });
  }

  // ---- what comes of them

  // `committed` was so already. Since when the oldest append waits is the figure by which shards
  // know that the journal has stalled.
  void take(News news, std::vector<FeedRecord> committed) {
    for (auto& letter : news.letters)  // one that is lost is raft's business
      (void)runtime_->cluster.peers->send(letter.to, FrameKind::raft, std::move(letter.frame));
    for (const auto& resolved : news.resolved) resolve(resolved);
    for (auto& [to, changed] : reminded_) self_->send(to, std::move(changed));
    reminded_.clear();
    for (const auto& [ticket, is_fresh] : news.reads) {
      auto reader = readers_.extract(ticket);
      if (!reader.empty()) reader.mapped()(is_fresh);
    }
    if (!news.objection.empty() && !has_failed() && runtime_->log) runtime_->log(news.objection);
    if (news.has_failed || !news.objection.empty()) fail();
    // Behind the answers: who is led again has nobody left that waits for one.
    const auto note_leaders = [&](bool here) {
      for (const auto& [shard, node] : news.leaders)
        if ((node == runtime_->cluster.self) == here) runtime_->leaders[shard].store(node);
    };
    note_leaders(false);
    for (const ShardNumber shard : news.deposed)
      self_->send(runtime_->shard_actors[shard], Deposed{});
    for (const LogPlace& led : news.led)
      self_->send(runtime_->shard_actors[led.shard], Start{led.term});
    note_leaders(true);
    for (const auto& wanted : news.wanted) ask_for_copy(wanted);
    for (const auto& came : news.came) derive_copy(came);

    auto& gauges = runtime_->gauges;
    gauges.commit_began_ms.store(waits_since_ms(), std::memory_order_relaxed);
    gauges.shards_led.store(static_cast<std::int64_t>(replicator().led()));
    gauges.shards_led_for_others.store(replicator().led_for_others(), std::memory_order_relaxed);
    gauges.is_disk_in_the_way.store(replicator().is_disk_in_the_way(), std::memory_order_relaxed);
    gauges.missed_node.store(replicator().missed(), std::memory_order_relaxed);
    gauges.elections.store(replicator().elections(), std::memory_order_relaxed);
    gauges.shards_deposed.fetch_add(news.deposed.size());
    gauges.read_rounds.store(replicator().read_rounds());
    gauges.replicated_log_bytes.store(static_cast<std::int64_t>(replicator().log_bytes()));
    publish(std::move(committed), std::move(news.feed));
  }

  // 0: nothing does. What is not proposed yet may wait for a sync of other leaders' entries.
  [[nodiscard]] DurationMs waits_since_ms() const {
    if (waiting_.empty() && appends_.empty()) return 0;
    const auto since_us = waiting_.empty() ? appends_came_us_ : waiting_.begin()->second.began_us;
    return std::max<DurationMs>(since_us / 1000, 1);
  }

  void resolve(const Replicator::Resolved& resolved) {
    const auto found = waiting_.find(resolved.turn);
    if (found == waiting_.end()) return;  // fail() has answered
    WaitingTurn& turn = found->second;
    Appender& appender = turn.appenders[resolved.append];
    if (resolved.outcome) note_reminders(appender.reminders, turn.appends[resolved.append]);
    answer(*runtime_, appender.response, resolved.outcome);
    const auto now = steady_us(*self_);
    if (resolved.outcome)
      count_commit(*runtime_, 1, count_records(turn.appends[resolved.append]), now - turn.began_us);
    if (--turn.left > 0) return;
    gathering_.end_turn(now, {turn.began_us, turn.appends.size()}, appends_.size());
    waiting_.erase(found);
  }

  void note_reminders(const caf::actor& to, Append& committed) {
    if (!to || committed.reminders.empty()) return;
    auto found = std::ranges::find(reminded_, to, &Reminded::to);
    if (found == reminded_.end())
      return reminded_.push_back({to, {std::move(committed.reminders)}});
    found->changed.changes.append_range(committed.reminders | std::views::as_rvalue);
  }

  // Nothing more comes of it: whoever waits hears so.
  void fail() {
    runtime_->gauges.journal_failed.store(true);
    for (auto& [ticket, done] : std::exchange(readers_, {})) done(false);
    for (auto& [number, turn] : std::exchange(waiting_, {}))
      for (Appender& appender : turn.appenders)
        if (appender.response.pending())
          answer(*runtime_, appender.response, std::unexpected(StorageError::unavailable));
    if (!appends_.empty()) flush_soon();
    answer_if_handed_over();
  }

  void publish(std::vector<FeedRecord> committed, std::vector<FeedRecord> waited) {
    if (!runtime_->on_committed || (committed.empty() && waited.empty())) return;
    if (committed.empty()) committed.swap(waited);
    committed.insert(committed.end(), std::make_move_iterator(waited.begin()),
                     std::make_move_iterator(waited.end()));
    if (!std::ranges::is_sorted(committed, {}, &FeedRecord::seq))
      std::ranges::sort(committed, {}, &FeedRecord::seq);
    self_->send(publisher_, FeedBatch{std::move(committed)});
  }

  // ---- copies: the disk is read elsewhere

  // What was asked before, it does not wait for any more; or it asks again, and has a word.
  void ask_for_copy(const Replicator::CopyWanted& wanted) {
    const auto [by, ask] = wanted;
    // An empty piece tells the receiver to keep waiting.
    if (!flows_[by].admit(ask, ticks_)) return send_piece(*runtime_, by, {ask.shard, ask.from, {}});
    const bool was_asked = copies_asked_.erase({by, ask.shard}) > 0;
    if (ask.from == ask.until) return give_kept_rows(wanted);
    copies_asked_[{by, ask.shard}] = ask;
    if (was_asked) send_piece(*runtime_, by, {ask.shard, ask.from, {}});
    give_copies();
  }

  static void send_piece(const Runtime& runtime, NodeNumber to, const CopyPiece& piece) {
    (void)runtime.cluster.peers->send(to, FrameKind::raft, encode_frame(piece));
  }

  void give_kept_rows(const Replicator::CopyWanted& wanted) {
    Job job;
    job.run = [runtime = runtime_, wanted] {
      const CopyAsk& ask = wanted.ask;
      const std::uint64_t holdings = runtime->journal.holdings_version();
      const auto rows = read_kept_rows(runtime->journal.store(), ask.shard);
      const bool is_whole =
          runtime->journal.holds(ask.shard) && holdings == runtime->journal.holdings_version();
      if (rows && is_whole)  // else they are asked for again, or given up
        send_piece(*runtime, wanted.by, {ask.shard, ask.from, {rows->begin(), rows->end()}});
      return caf::message{};
    };
    caf::anon_send(runtime_->readers, std::move(job));  // nobody waits for what becomes of it
  }

  // One piece at a time, of all shards in turn: clients wait for the same readers.
  void give_copies() {
    if (is_giving_ || copies_asked_.empty()) return;
    auto next = copies_asked_.upper_bound(gave_last_);
    if (next == copies_asked_.end()) next = copies_asked_.begin();
    gave_last_ = next->first;
    is_giving_ = true;
    const NodeNumber by = next->first.first;
    const CopyAsk ask = next->second;
    const std::size_t bytes_max =
        std::min(flows_[by].piece_bytes(), runtime_->options.copy_piece_bytes);
    Job job;
    job.run = [runtime = runtime_, by, ask, bytes_max] {
      const auto records = runtime->journal.read_bytes(ask.shard, ask.from, ask.until, bytes_max);
      CopyPiece piece{ask.shard, ask.from, {}};
      if (records) piece.records.assign(records->begin(), records->end());
      send_piece(*runtime, by, piece);
      CopyGiven given;
      for (const std::string_view record : piece.records) given.bytes += record.size();
      return caf::make_message(given);
    };
    copies_asked_.erase(next);
    const auto gave = [this, by, ask](std::size_t bytes) {
      if (bytes > 0) note_sent(by, ask, bytes);
      is_giving_ = false;
      give_copies();
    };
    self_->request(runtime_->readers, caf::infinite, std::move(job))
        .then([gave](const CopyGiven& given) { gave(given.bytes); },
              [gave](const caf::error&) { gave(0); });  // it is asked for again
  }

  void note_sent(NodeNumber to, const CopyAsk& ask, std::size_t bytes) {
    const auto flow = flows_.find(to);
    if (flow == flows_.end()) return;  // the session ended meanwhile
    flow->second.sent(ask, bytes, ticks_);
    // A request may have arrived while the piece was being read.
    const auto next = copies_asked_.find({to, ask.shard});
    if (next != copies_asked_.end() && !flow->second.admit(next->second, ticks_))
      copies_asked_.erase(next);
  }

  void derive_copy(const Copies::Came& came) {
    if (came.kept) runtime_->gauges.copies_taken.fetch_add(1, std::memory_order_relaxed);
    if (!came.kept && runtime_->directory.is_readable(came.shard))
      runtime_->freshness.doubt(steady_ms(*self_));
    Job job;
    job.run = [runtime = runtime_, came] {
      const Journal& journal = runtime->journal;
      auto changes = runtime->derive_copied(journal, came.shard, came.from.next, *came.records);
      CopyDerived derived;
      if (changes && !came.kept)
        derived.what = part_of_copy(journal, came.shard, came.from, *came.records, *changes);
      else if (changes && put_kept_rows(came.shard, *came.kept, *changes))
        derived.what = *std::move(changes);
      return caf::make_message(std::move(derived));
    };
    const auto derived = [this, came](std::optional<Copies::Derived> what) {
      replicator().copied(came.shard, came.number, std::move(what));
      flush_soon();
    };
    self_->request(runtime_->readers, caf::infinite, std::move(job))
        .then([derived](CopyDerived& done) { derived(std::move(done.what)); },
              [derived](const caf::error&) { derived(std::nullopt); });
  }

  // ---- the end

  caf::result<Stopped> hand_over() {
    handed_over_ = self_->template make_response_promise<Stopped>();
    replicator().leave();
    answer_if_handed_over();
    return handed_over_;
  }

  void answer_if_handed_over() {
    if (!handed_over_.pending()) return;
    // Else nothing comes of it.
    const bool can_wait = replicator().needs_ticks() && !has_failed() && !replicator().is_last();
    if (replicator().led() > 0 && can_wait && ++hand_over_ticks_ <= hand_over_ticks_max) return;
    handed_over_.deliver(Stopped{});
  }

  caf::result<Stopped> stop() {
    stopped_ = self_->template make_response_promise<Stopped>();
    if (!appends_.empty() && !replicator().is_syncing()) commit();
    if (!has_failed()) replicator().close();  // else its directory may be another one by now
    end(writer_, [this] {
      end(publisher_, [this] {
        stopped_.deliver(Stopped{});
        self_->quit();
      });
    });
    return stopped_;
  }

  template <class Then>
  void end(const caf::actor& helper, Then then) {
    if (!helper) return then();
    self_->request(helper, caf::infinite, Stop{})
        .then([then](Stopped) { then(); }, [then](const caf::error&) { then(); });
  }

  Self* self_ = nullptr;
  Runtime* runtime_ = nullptr;
  caf::actor publisher_;
  caf::actor writer_;  // null: a node alone syncs here
  std::vector<Append> appends_;
  std::vector<Appender> appenders_;
  struct Reminded {
    caf::actor to;
    RemindersChanged changed;
  };
  std::vector<Reminded> reminded_;  // take() sends them, so a shard gets one message for a sync
  bool flush_sent_ = false;
  std::map<Replicator::TurnNumber, WaitingTurn> waiting_;
  Rounds::Ticket tickets_ = 0;
  std::map<Rounds::Ticket, std::function<void(bool is_fresh)>> readers_;
  std::int64_t appends_came_us_ = 0;  // the first of them
  std::int64_t looks_again_us_ = 0;
  Gathering gathering_;
  std::map<NodeNumber, CopyFlow> flows_;
  std::uint64_t ticks_ = 0;
  std::map<std::pair<NodeNumber, ShardNumber>, CopyAsk> copies_asked_;
  std::pair<NodeNumber, ShardNumber> gave_last_;
  bool is_giving_ = false;
  bool is_open_ = false;  // among others
  caf::typed_response_promise<Stopped> handed_over_, stopped_;
  int hand_over_ticks_ = 0;
};

}  // namespace

caf::actor spawn_journal_actor(caf::actor_system& system, Runtime& runtime) {
  return runtime.options.simulated ? system.spawn(JournalActor::make, &runtime)
                                   : system.spawn<caf::detached>(JournalActor::make, &runtime);
}

}  // namespace usher
