#include "actors/runtime/queries/remote_queries.hpp"

#include <algorithm>
#include <numeric>
#include <utility>
#include <variant>

#include "base/invariant.hpp"

namespace usher {

// One query in flight. A node that fails is not asked again, and its shards are planned anew.
class RemoteQueries::Execution : public std::enable_shared_from_this<Execution> {
 public:
  // `done` ignores every call after the first (Door::admit).
  Execution(const Runtime& runtime, std::shared_ptr<const ReplicaMap> replicas,
            QueryRequest request, std::size_t rotation, Callback<std::vector<std::string>> done)
      : runtime_(runtime),
        replicas_(std::move(replicas)),
        request_(std::move(request)),
        rotation_(rotation),
        done_(std::move(done)),
        ends_ms_(runtime.forwarding->steady_ms() + timeouts_max * attempt_ms()),
        shards_left_(request_.shards.size()) {}

  void start() { dispatch(request_.shards, {}, {Failure::unavailable, 0, {}}); }

 private:
  static constexpr int timeouts_max = 3;

  [[nodiscard]] DurationMs attempt_ms() const { return runtime_.options.stalled_append_ms; }

  void dispatch(const ShardSet& shards, ReplicaSet excluded, const Refusal& if_impossible) {
    const DurationMs left_ms = ends_ms_ - runtime_.forwarding->steady_ms();
    const auto cover = plan_cover(*replicas_, shards, runtime_.cluster.self, excluded, rotation_);
    if (!cover || left_ms <= 0) return done_(tl::unexpected(if_impossible));
    const Tracing tracing{trace_};
    for (const CoverPart& part : *cover) {
      std::string bytes = encode(QueryRequest{request_.id, part.shards, request_.arguments});
      if (bytes.size() > query_request_bytes_max) return done_(failed_with(Failure::unavailable));
      runtime_.forwarding->ask_replica(part.node, std::move(bytes),
                                       runtime_.clock.now_ms() + std::min(left_ms, attempt_ms()),
                                       [self = shared_from_this(), part](Answered<Told> answer) {
                                         if (!answer) return self->on_refusal(part, answer.error());
                                         self->on_result(part, std::move(answer->state));
                                       });
    }
  }

  void on_result(const CoverPart& part, std::string result) {
    std::unique_lock lock{mutex_};
    results_.push_back(std::move(result));
    shards_left_ -= part.shards.size();
    if (shards_left_ > 0) return;
    auto results = std::exchange(results_, {});
    lock.unlock();
    done_(std::move(results));
  }

  void on_refusal(const CoverPart& part, Refusal refusal) {
    using Why = decltype(Refusal::why);
    if (refusal.why == Why{rejections::not_found}) return done_(tl::unexpected(refusal));
    if (refusal.why != Why{Failure::overloaded}) refusal = {Failure::unavailable, 0, {}};
    std::unique_lock lock{mutex_};
    const ReplicaSet excluded = failed_.set(part.node);
    lock.unlock();
    dispatch(part.shards, excluded, refusal);
  }

  const Runtime& runtime_;
  const std::shared_ptr<const ReplicaMap> replicas_;
  const QueryRequest request_;
  const std::size_t rotation_;
  const Callback<std::vector<std::string>> done_;
  const DurationMs ends_ms_;  // steady time
  const Trace trace_ = current_trace();

  std::mutex mutex_;  // guards the members below
  std::size_t shards_left_;
  ReplicaSet failed_;
  std::vector<std::string> results_;
};

RemoteQueries::RemoteQueries(const Runtime& runtime) : door_(runtime, 0) {
  if (runtime.forwarding)
    runtime.forwarding->set_query_handler(std::bind_front(&RemoteQueries::serve, this));
}

void RemoteQueries::define(QueryId id, Prepare prepare) {
  const bool is_new = defined_.emplace(id, std::move(prepare)).second;
  INVARIANT(is_new);
}

void RemoteQueries::set_replica_map(ReplicaMap replicas) {
  const Runtime& runtime = door_.runtime();
  INVARIANT(runtime.forwarding && replicas.size() == runtime.shards.count());
  const std::lock_guard lock{mutex_};
  holds_all_ = std::all_of(replicas.begin(), replicas.end(),
                           [&](const ReplicaSet& nodes) { return nodes[runtime.cluster.self]; });
  replicas_ = std::make_shared<const ReplicaMap>(std::move(replicas));
}

std::shared_ptr<const ReplicaMap> RemoteQueries::replica_map() const {
  const std::lock_guard lock{mutex_};
  return replicas_;
}

bool RemoteQueries::holds(ShardNumber shard) const {
  const Runtime& runtime = door_.runtime();
  if (shard >= runtime.shards.count()) return false;
  return holds_all_ || (*replica_map())[shard][runtime.cluster.self];
}

ShardSet RemoteQueries::all_shards() const {
  ShardSet shards(door_.runtime().shards.count());
  std::iota(shards.begin(), shards.end(), ShardNumber{0});
  return shards;
}

void RemoteQueries::gather(QueryRequest request, Callback<std::vector<std::string>> done) {
  auto replicas = replica_map();
  INVARIANT(replicas && !request.shards.empty());
  auto admitted = door_.admit(std::move(done));
  if (!admitted) return;
  if (cluster_version < link_version_of_queries) return admitted(failed_with(Failure::unavailable));
  std::make_shared<Execution>(door_.runtime(), std::move(replicas), std::move(request), rotation_++,
                              std::move(admitted))
      ->start();
}

void RemoteQueries::serve(std::string_view bytes, TimeMs deadline, Callback<Told> done) {
  auto request = parse_query_request(bytes);
  // The sender's map may be outdated, and an absent shard must not read as an empty one.
  if (!request || !defined_.contains(request->id) ||
      !std::all_of(request->shards.begin(), request->shards.end(),
                   [this](ShardNumber shard) { return holds(shard); }))
    return done(failed_with(Failure::unavailable));
  auto task = defined_.at(request->id)(request->arguments);
  if (!task) return done(failed_with(Failure::unavailable));
  auto work = [&runtime = door_.runtime(), deadline, read = std::move(task->read),
               shards = std::move(request->shards)]() -> Answered<Told> {
    if (runtime.clock.now_ms() > deadline) return failed_with(Failure::timed_out);
    auto result = read(shards);
    if (!result) return tl::unexpected(std::move(result.error()));
    if (result->size() <= query_result_bytes_max) return Told{0, *std::move(result)};
    if (runtime.log) runtime.log("a query result is too large to send; request a smaller page");
    return failed_with(Failure::unavailable);
  };
  door_.run_fresh(task->queue, task->client, std::move(done), std::move(work));
}

}  // namespace usher
