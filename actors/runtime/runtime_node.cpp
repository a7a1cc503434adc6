#include "actors/runtime/runtime_node.hpp"

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>
#include <chrono>
#include <numeric>
#include <utility>

#include "actors/runtime/failures.hpp"
#include "actors/runtime/replication/journal_actor.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "actors/runtime/scheduling/fair_line.hpp"
#include "actors/runtime/scheduling/worker_pool.hpp"

namespace usher {

RuntimeNode::RuntimeNode(caf::actor_system& system, RuntimeParts parts, Hosting hosting)
    : system_(system),
      runtime_(parts.clock, parts.options, parts.journal, parts.gauges, std::move(parts.core),
               parts.cluster) {
  const auto& options = runtime_.options;
  runtime_.reminder_rules = std::move(parts.reminder_rules);
  runtime_.on_committed = std::move(parts.on_committed);
  runtime_.log = parts.log;
  runtime_.derive_copied = std::move(hosting.derive_copied);
  runtime_.is_derived_wrongly = hosting.is_derived_wrongly;
  auto pool = [&](const char* name, std::size_t workers, std::size_t queue_max,
                  std::atomic<std::int64_t>* queue) {
    return spawn_worker_pool(system, options, runtime_.gauges,
                             {.name = name, .workers = workers, .queue_max = queue_max}, queue,
                             parts.log);
  };
  runtime_.readers = pool("readers", options.reader_threads, options.recovery_queue_max,
                          &runtime_.gauges.reader_queue);
  // Each aggregate in memory may be recovered once at a time, and each shard and the feed read one
  // page: their line is never full.
  runtime_.duty =
      pool("the internal reader", 1, options.active_aggregates_max + options.shard_count + 1,
           &runtime_.gauges.reader_queue);
  list_readers_ = pool("list readers", options.reader_threads, options.reader_threads, nullptr);
  // Longer than for a command: a crowd that comes at once gets what it asks for. But whoever has
  // asked a thousand times and left keeps nobody else at his address waiting for minutes.
  const DurationMs list_wait_ms_max = 3 * options.stalled_append_ms;
  runtime_.lists = spawn_fair_line(
      system, list_readers_,
      {.name = "the reader queue",
       .limits = {options.reader_threads, options.reader_queue_max, list_wait_ms_max},
       .simulated = options.simulated},
      {&runtime_.gauges.reader_queue, &runtime_.gauges.failures, &runtime_.gauges.actor_failed},
      parts.log);
  runtime_.journal_actor = spawn_journal_actor(system, runtime_);
  for (ShardNumber shard = 0; shard < options.shard_count; ++shard)
    runtime_.shard_actors.push_back(hosting.spawn_shard(system, runtime_, shard));
  if (!runtime_.cluster.peers) return;
  runtime_.forwarding = std::make_unique<Forwarding>(
      runtime_, system, hosting.ask_here, std::move(parts.on_question), std::move(parts.on_news));
  forwarding_ = spawn_forwarding_actor(system, runtime_);
  runtime_.forwarding->set_ticker(forwarding_);
  runtime_.fence = [journal = runtime_.journal_actor](std::function<void(bool)> done) {
    caf::anon_send(journal, ReadAllRequest{std::move(done)});
  };
  runtime_.fence_shards = [journal = runtime_.journal_actor](ShardSet shards,
                                                             std::function<void(bool)> done) {
    caf::anon_send(journal, ReadAllRequest{std::move(done), std::move(shards)});
  };
}

RuntimeNode::~RuntimeNode() {
  if (runtime_.forwarding) runtime_.forwarding->close();
}

void RuntimeNode::start() {
  if (forwarding_) {
    runtime_.forwarding->begin();
    return caf::anon_send(runtime_.journal_actor, CoreTick{});
  }
  // One sync for all shards, however slow the disk, and by this thread: before a shard is open
  // nobody else can write. So a node that has started takes commands, and says so truly.
  std::vector<ShardNumber> all(runtime_.shard_actors.size());
  std::iota(all.begin(), all.end(), ShardNumber{0});
  const auto epochs = runtime_.replicator->lead(all);
  if (!epochs) return runtime_.gauges.journal_failed.store(true);
  for (const ShardNumber shard : all)
    caf::anon_send(runtime_.shard_actors[shard], Start{(*epochs)[shard]});
  if (runtime_.replicator->needs_ticks()) caf::anon_send(runtime_.journal_actor, CoreTick{});
}

void RuntimeNode::hear(NodeNumber from, FrameKind kind, std::string frame) {
  if (!runtime_.forwarding) return;
  contained(runtime_, "handling a peer frame", [&] {
    switch (kind) {
      case FrameKind::raft:
        return caf::anon_send(runtime_.journal_actor, PeerFrame{from, std::move(frame)});
      case FrameKind::answer:
        return runtime_.forwarding->on_answer(from, frame);
      case FrameKind::ask:
        return runtime_.forwarding->on_ask(from, frame);
    }
  });
}

void RuntimeNode::on_session(NodeNumber node, std::uint16_t version) {
  if (!runtime_.forwarding) return;
  if (version == 0) caf::anon_send(runtime_.journal_actor, PeerLost{node});
  contained(runtime_, "a session with another node",
            [&] { runtime_.forwarding->on_session(node, version); });
}

PeerListener RuntimeNode::listener() {
  return {[this](NodeNumber from, FrameKind kind, std::string frame) {
            hear(from, kind, std::move(frame));
          },
          [this](NodeNumber node, std::uint16_t version) { on_session(node, version); }};
}

bool RuntimeNode::stop(DurationMs limit_ms, const std::vector<caf::actor>& others) {
  using Steady = std::chrono::steady_clock;
  const auto end = Steady::now() + std::chrono::milliseconds(limit_ms);
  runtime_.gauges.is_stopping = true;
  caf::scoped_actor self{system_};
  bool finished = true;
  const auto wait_for = [&](const caf::actor& handle, auto word) {
    const auto left = std::max(end - Steady::now(), Steady::duration{0});
    bool stopped = false;
    self->request(handle, std::chrono::duration_cast<std::chrono::milliseconds>(left), word)
        .receive([&](Stopped) { stopped = true; }, [](const caf::error&) {});
    finished = finished && stopped;
  };
  // Others go on with what is led here, and what is asked here travels there.
  if (forwarding_) wait_for(runtime_.journal_actor, HandOver{});
  for (const auto& shard : runtime_.shard_actors) wait_for(shard, Stop{});
  if (forwarding_) wait_for(forwarding_, Stop{});
  // Each answers when nothing of it runs any more: the runtime may go after that.
  for (const auto& other : others) wait_for(other, Stop{});
  wait_for(runtime_.lists, Stop{});
  wait_for(list_readers_, Stop{});
  wait_for(runtime_.readers, Stop{});
  wait_for(runtime_.duty, Stop{});
  wait_for(runtime_.journal_actor, Stop{});
  if (runtime_.forwarding) runtime_.forwarding->close();
  return finished;
}

void RuntimeNode::kill() {
  auto end = [](caf::actor& actor) {
    caf::anon_send_exit(actor, caf::exit_reason::kill);
    actor = nullptr;
  };
  for (auto& shard : runtime_.shard_actors) caf::anon_send_exit(shard, caf::exit_reason::kill);
  end(runtime_.outside);
  end(runtime_.lists);
  end(list_readers_);
  end(runtime_.readers);
  end(runtime_.duty);
  end(runtime_.journal_actor);
  if (!runtime_.forwarding) return;
  end(forwarding_);
  runtime_.forwarding->close();
}

}  // namespace usher
