#include "actors/runtime/queries/list_query.hpp"

namespace usher::detail {
namespace {

bool is_local(const RemoteQueries& queries, const ListPlan& plan) {
  return plan.shard ? queries.holds(*plan.shard) : queries.holds_all();
}

ShardSet shards_of(const RemoteQueries& queries, const ListPlan& plan) {
  if (!plan.shards.empty()) return plan.shards;
  return plan.shard ? ShardSet{*plan.shard} : queries.all_shards();
}

bool needs_a_down_shard(const Runtime& runtime, const ListPlan& plan) {
  if (plan.shard) return runtime.is_down(*plan.shard);
  return runtime.forwarding && runtime.live_shards().size() < runtime.shards.count();
}

void gather_list(RemoteQueries& queries, const ListPlan& plan, ShardSet shards,
                 const std::shared_ptr<ListCall>& call) {
  const bool is_partial = shards.size() < shards_of(queries, plan).size();
  if (is_partial) ++queries.runtime().gauges.partial_reads;
  QueryRequest request = call->request(std::move(shards));
  auto merge = [order = plan.order, limit = plan.limit,
                call](const Answered<RemoteQueries::Results>& pages) {
    if (!pages) return call->refuse(pages.error());
    const auto merged = merge_pages(*pages, order, limit);
    merged ? call->answer_merged(*merged) : call->refuse({Failure::unavailable, 0, {}});
  };
  if (auto key = call->share_key(); key && plan.shards.empty())
    return queries.gather_shared((is_partial ? "part:" : "all:") + *key, std::move(request),
                                 std::move(merge));
  queries.gather(std::move(request), std::move(merge));
}

}  // namespace

void start_list(RemoteQueries& queries, const ListPlan& plan, std::unique_ptr<ListCall> owned) {
  using Outcome = Answered<std::monostate>;
  const std::shared_ptr<ListCall> call = std::move(owned);
  if (ShardSet live = plan.shards; !live.empty()) {
    std::erase_if(live, [&](ShardNumber shard) { return queries.runtime().is_down(shard); });
    return gather_list(queries, plan, std::move(live), call);
  }
  const bool is_here = is_local(queries, plan);
  if (needs_a_down_shard(queries.runtime(), plan) && !(is_here && plan.may_be_stale)) {
    if (plan.shard || !plan.may_be_partial) return call->refuse({Failure::unavailable, 0, {}});
    return gather_list(queries, plan, queries.runtime().live_shards(), call);
  }
  if (!is_here) return gather_list(queries, plan, shards_of(queries, plan), call);
  Door& door = queries.door();
  Callback<std::monostate> done = [call](const Outcome& outcome) {
    outcome ? call->answer_local() : call->refuse(outcome.error());
  };
  if (const Runtime& runtime = door.runtime(); runtime.forwarding)
    done = [&queries, &journal = runtime.journal, holdings = runtime.journal.holdings_version(),
            call, plan, then = std::move(done)](Outcome outcome) {
      if (is_local(queries, plan) && journal.holdings_version() == holdings)
        return then(std::move(outcome));
      gather_list(queries, plan, shards_of(queries, plan),
                  call);  // a replica moved during the read
    };
  auto read = [&clock = door.runtime().clock, start_by = plan.start_by, call]() -> Outcome {
    if (start_by && clock.now_ms() > *start_by) return failed_with(Failure::timed_out);
    return call->read_local();
  };
  if (plan.may_be_stale && !door.must_fence_stale_reads())
    return door.run_stale(plan.queue, plan.client, std::move(done), std::move(read));
  door.run_fresh(plan.queue, plan.client, std::move(done), std::move(read),
                 plan.shard ? ShardSet{*plan.shard} : ShardSet{});
}

}  // namespace usher::detail
