#include "actors/runtime/queries/remote_queries.hpp"

#include <algorithm>
#include <numeric>
#include <utility>
#include <variant>

#include "base/bytes.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace {

// As Told::version: the answer is not a result, but lists requested shards that the node lacks.
constexpr Version answer_lists_absent = 1;

}  // namespace

// One query in flight. A node that fails is not asked again, and its shards are planned anew. A
// node that has lost a replica is still asked for its other shards.
class RemoteQueries::Execution : public std::enable_shared_from_this<Execution> {
 public:
  // `done` ignores every call after the first (Door::admit).
  Execution(RemoteQueries& queries, QueryRequest request, bool needs_all, Callback<Results> done)
      : queries_(queries),
        runtime_(queries.runtime()),
        request_(std::move(request)),
        needs_all_(needs_all),
        rotation_(queries.rotation_++),
        done_(std::move(done)),
        ends_ms_(steady_ms() + timeouts_max * attempt_ms()),
        shards_left_(request_.shards.size()) {}

  void start() { dispatch(request_.shards, {Failure::unavailable, 0, {}}); }

 private:
  static constexpr int timeouts_max = 3;

  [[nodiscard]] DurationMs attempt_ms() const { return runtime_.options.stalled_append_ms; }
  [[nodiscard]] DurationMs steady_ms() const {
    return runtime_.forwarding ? runtime_.forwarding->steady_ms() : 0;
  }

  // Reads the placement again, because replicas may have moved since the last attempt.
  [[nodiscard]] ReplicaMap candidates() {
    ReplicaMap replicas = *queries_.replica_map();
    const std::lock_guard lock{mutex_};
    for (ReplicaSet& nodes : replicas) nodes &= ~failed_;
    for (const auto& [shard, node] : absent_) replicas[shard].reset(node);
    return replicas;
  }

  void dispatch(ShardSet shards, const Refusal& if_impossible) {
    const ReplicaMap replicas = candidates();
    if (!needs_all_) {
      const auto lost =
          std::erase_if(shards, [&](ShardNumber each) { return replicas[each].none(); });
      if (lost > 0) finish(lost, std::nullopt);
    }
    const DurationMs left_ms = ends_ms_ - steady_ms();
    const auto cover =
        plan_cover(replicas, std::move(shards), runtime_.cluster.self, {}, rotation_);
    if (!cover || left_ms <= 0) return done_(std::unexpected(if_impossible));
    const Tracing tracing{trace_};
    for (const CoverPart& part : *cover)
      queries_.send(part.node, {request_.id, part.shards, request_.arguments},
                    std::min(left_ms, attempt_ms()),
                    [self = shared_from_this(), part](Answered<Told> answer) {
                      if (!answer) return self->on_refusal(part, answer.error());
                      if (answer->version == answer_lists_absent)
                        return self->on_absent(part, answer->state);
                      self->finish(part.shards.size(), std::move(answer->state));
                    });
  }

  void finish(std::size_t shards, std::optional<std::string> result) {
    std::unique_lock lock{mutex_};
    if (result) results_.push_back(*std::move(result));
    shards_left_ -= shards;
    if (shards_left_ > 0) return;
    auto results = std::exchange(results_, {});
    lock.unlock();
    done_(std::move(results));
  }

  void on_absent(const CoverPart& part, std::string_view shards) {
    std::unique_lock lock{mutex_};
    ByteReader in{shards};
    do {
      const ShardNumber shard = in.u16();
      if (!std::binary_search(part.shards.begin(), part.shards.end(), shard)) in.fail();
      if (in.ok()) absent_.emplace_back(shard, part.node);
    } while (!in.rest().empty());
    if (!in.ok()) failed_.set(part.node);
    lock.unlock();
    dispatch(part.shards, {Failure::unavailable, 0, {}});
  }

  void on_refusal(const CoverPart& part, Refusal refusal) {
    using Why = decltype(Refusal::why);
    if (refusal.why == Why{rejections::not_found}) return done_(std::unexpected(refusal));
    if (refusal.why != Why{Failure::overloaded}) refusal = {Failure::unavailable, 0, {}};
    std::unique_lock lock{mutex_};
    failed_.set(part.node);
    lock.unlock();
    dispatch(part.shards, refusal);
  }

  RemoteQueries& queries_;
  const Runtime& runtime_;
  const QueryRequest request_;
  const bool needs_all_;
  const std::size_t rotation_;
  const Callback<Results> done_;
  const DurationMs ends_ms_;  // steady time
  const Trace trace_ = current_trace();

  std::mutex mutex_;  // guards the members below
  std::size_t shards_left_;
  ReplicaSet failed_;
  std::vector<std::pair<ShardNumber, NodeNumber>> absent_;
  Results results_;
};

RemoteQueries::RemoteQueries(const Runtime& runtime) : door_(runtime, 0) {
  if (runtime.forwarding)
    runtime.forwarding->set_query_handler(std::bind_front(&RemoteQueries::serve, this));
}

RemoteQueries::~RemoteQueries() { abort(); }

void RemoteQueries::abort() {
  door_.close();
  if (runtime().forwarding) runtime().forwarding->close();
}

void RemoteQueries::define(QueryId id, Prepare prepare) {
  const bool is_new = defined_.emplace(id, std::move(prepare)).second;
  INVARIANT(is_new);
}

// ---- placement

void RemoteQueries::set_replica_map(ReplicaMap replicas) {
  INVARIANT(runtime().forwarding && replicas.size() == runtime().shards.count());
  const std::lock_guard lock{mutex_};
  override_ = std::make_shared<const ReplicaMap>(std::move(replicas));
  is_overridden_ = true;
}

std::shared_ptr<const ReplicaMap> RemoteQueries::replica_map() const {
  if (is_overridden_) {
    const std::lock_guard lock{mutex_};
    return override_;
  }
  const ShardDirectory& directory = runtime().directory;
  auto replicas = std::make_shared<ReplicaMap>(directory.view()->holders);
  replicas->resize(runtime().shards.count());
  for (ShardNumber shard = 0; shard < runtime().shards.count(); ++shard)
    (*replicas)[shard][runtime().cluster.self] = directory.is_readable(shard);
  return replicas;
}

bool RemoteQueries::holds_all() const {
  if (!is_overridden_) return runtime().directory.are_all_readable();
  return !refusal_of_absent(all_shards());
}

bool RemoteQueries::holds(ShardNumber shard) const {
  return runtime().directory.is_readable(shard) &&
         (!is_overridden_ || (*replica_map())[shard][runtime().cluster.self]);
}

ShardSet RemoteQueries::all_shards() const {
  ShardSet shards(runtime().shards.count());
  std::iota(shards.begin(), shards.end(), ShardNumber{0});
  return shards;
}

std::vector<NodeNumber> RemoteQueries::connected_peers() const {
  std::vector<NodeNumber> peers;
  for (NodeNumber node = 1; runtime().forwarding && node <= nodes_max; ++node)
    if (node != runtime().cluster.self && runtime().forwarding->is_connected(node))
      peers.push_back(node);
  return peers;
}

// ---- asking

void RemoteQueries::gather(QueryRequest request, Callback<Results> done) {
  execute(std::move(request), /*needs_all=*/true, std::move(done));
}

void RemoteQueries::gather_reachable(QueryRequest request, Callback<Results> done) {
  execute(std::move(request), /*needs_all=*/false, std::move(done));
}

void RemoteQueries::execute(QueryRequest request, bool needs_all, Callback<Results> done) {
  if (request.shards.empty()) return done(Results{});
  if (request.shards.back() >= runtime().shards.count())
    return done(failed_with(Failure::unavailable));
  if (auto admitted = door_.admit(std::move(done)))
    std::make_shared<Execution>(*this, std::move(request), needs_all, std::move(admitted))->start();
}

void RemoteQueries::gather_shared(std::string key, QueryRequest request, Callback<Results> done) {
  auto admitted = door_.admit(std::move(done));
  if (!admitted) return;
  key += ':' + std::to_string(request.id);
  const auto execute = [this, request = std::move(request)](Callback<Results> then) {
    gather(request, std::move(then));
  };
  shared_.call(key, execute, std::move(admitted));
}

void RemoteQueries::ask_node(NodeNumber node, const QueryRequest& request,
                             Callback<std::string> done) {
  auto admitted = door_.admit(std::move(done));
  if (!admitted) return;
  send(node, request, runtime().options.stalled_append_ms, [admitted](Answered<Told> answer) {
    if (!answer) return admitted(std::unexpected(std::move(answer.error())));
    if (answer->version == answer_lists_absent) return admitted(failed_with(Failure::unavailable));
    admitted(std::move(answer->state));
  });
}

void RemoteQueries::send(NodeNumber node, const QueryRequest& request, DurationMs timeout_ms,
                         Callback<Told> done) {
  std::string bytes = encode(request);
  if (bytes.size() > query_request_bytes_max) return done(failed_with(Failure::unavailable));
  const TimeMs deadline = runtime().clock.now_ms() + timeout_ms;
  if (!runtime().forwarding) return serve(bytes, deadline, std::move(done));
  runtime().forwarding->ask_replica(node, std::move(bytes), deadline, std::move(done));
}

// ---- answering

// The sender's map may be outdated, and an absent shard must not read as an empty one.
std::optional<Told> RemoteQueries::refusal_of_absent(const ShardSet& shards) const {
  ByteWriter absent;
  for (const ShardNumber shard : shards)
    if (!holds(shard)) absent.u16(shard);
  if (absent.size() == 0) return std::nullopt;
  return Told{answer_lists_absent, absent.take()};
}

Answered<Told> RemoteQueries::read(const Task& task, const ShardSet& shards) const {
  // A replica that leaves and returns during a read changes the holdings at least twice.
  constexpr int reads_max = 3;
  const Journal& journal = runtime().journal;
  for (int reads = 0; reads < reads_max && !refusal_of_absent(shards); ++reads) {
    const std::uint64_t holdings = journal.holdings_version();
    auto result = task.read(shards);
    if (journal.holdings_version() > holdings + 1) continue;
    if (!result) return std::unexpected(std::move(result.error()));
    if (result->size() <= query_result_bytes_max) return Told{0, *std::move(result)};
    if (runtime().log) runtime().log("a query result is too large to send; request a smaller page");
    break;
  }
  return failed_with(Failure::unavailable);
}

void RemoteQueries::serve(std::string_view bytes, TimeMs deadline, Callback<Told> done) {
  const auto request = parse_query_request(bytes);
  if (!request || !defined_.contains(request->id)) return done(failed_with(Failure::unavailable));
  const auto task = defined_.at(request->id)(request->arguments);
  if (!task) return done(failed_with(Failure::unavailable));
  if (task->start)
    return task->start([done = std::move(done)](Answered<std::string> result) {
      if (!result || result->size() > query_result_bytes_max)
        return done(failed_with(Failure::unavailable));
      done(Told{0, *std::move(result)});
    });
  const ShardSet& shards = request->shards;
  if (auto absent = refusal_of_absent(shards)) return done(*std::move(absent));

  Callback<Told> checked = [this, shards, done = std::move(done)](Answered<Told> answer) {
    if (auto absent = refusal_of_absent(shards)) return done(*std::move(absent));
    done(std::move(answer));
  };
  std::optional<std::string> peeked;
  if (!task->is_fenced && task->peek)
    contained(runtime(), "a query", [&] { peeked = task->peek(shards); });
  if (peeked) return checked(Told{0, *std::move(peeked)});
  auto work = [this, deadline, task, shards]() -> Answered<Told> {
    if (runtime().clock.now_ms() > deadline) return failed_with(Failure::timed_out);
    return read(*task, shards);
  };
  if (!task->is_fenced)
    return door_.run_stale(task->queue, task->client, std::move(checked), std::move(work));
  door_.run_fresh(task->queue, task->client, std::move(checked), std::move(work), shards);
}

}  // namespace usher
