#include "tests/sim/cluster_mutations.hpp"

#include <memory>
#include <variant>

#include "actors/market/core/hosting.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "actors/runtime/routing/ask_frames.hpp"
#include "tests/sim/taps.hpp"

namespace usher::sim {
namespace {

std::unexpected<Refusal> not_done() {
  return std::unexpected(Refusal{Failure::unavailable, 0, {}});
}

// By what is applied on this node, while it believes that it leads.
template <class A>
void reject_at_once(const Member& member, Ask<A>& ask) {
  const Runtime& runtime = member.node->runtime();
  const ShardNumber shard = runtime.shards.shard_of(slot_of(ask.key));
  if (runtime.epochs[shard].load() == 0) return;
  const auto seen = stored_aggregate<A>(*member.journal, shard, ask.key, Reach::memory);
  if (!seen) return;
  const auto decided = A::decide(seen->state.get(), ask.command, member.clock->now_ms());
  if (decided) return;
  ask.options.deadline = 0;  // nobody decides it again
  std::exchange(ask.done, [](Answered<Seen<A>>) {})(
      std::unexpected(Refusal{decided.error(), seen->version, {}}));
}

// Whoever tries again what was not done has let go of it.
template <template <class> class Message, class A>
void forget_if_not_done(Message<A>& ask) {
  auto done = std::make_shared<Callback<Seen<A>>>(std::move(ask.done));
  ask.done = [done](Answered<Seen<A>> answer) {
    const auto tell = std::exchange(*done, nullptr);
    const auto* failure = answer ? nullptr : std::get_if<Failure>(&answer.error().why);
    if (tell && !(failure && *failure == Failure::unavailable)) tell(std::move(answer));
  };
}

}  // namespace

void ClusterMutant::tap(const Member& member, caf::mailbox_element& message) const {
  const auto reject = [&](auto* ask) {
    if (ask && is(Mutation::reject_without_round)) reject_at_once(member, *ask);
  };
  const auto forget = [&](auto* ask) {
    if (ask && is(Mutation::drop_held_ask)) forget_if_not_done(*ask);
  };
  reject(get_if<Ask<Ticket>>(message));
  reject(get_if<Ask<Order>>(message));
  forget(get_if<Ask<Ticket>>(message));
  forget(get_if<Ask<Order>>(message));
  forget(get_if<Get<Ticket>>(message));
  forget(get_if<Get<Order>>(message));
  if (is(Mutation::overdue_by_syncs) && get_if<Tick>(message) &&
      !member.node->runtime().replicator->is_syncing())
    member.node->gauges().commit_began_ms = 0;
}

void ClusterMutant::see(const Network::Frame& frame) {
  if (!is(Mutation::retry_lost_ask)) return;
  if (frame.kind == FrameKind::ask)
    asked_[{frame.from, frame.to}].insert(number_of_ask(frame.bytes));
  if (frame.kind != FrameKind::answer) return;
  if (const auto answer = parse_answer(frame.bytes))
    asked_[{frame.to, frame.from}].erase(answer->number);
}

void ClusterMutant::end_session(const Member& member, NodeNumber with) {
  for (const std::uint64_t number : std::exchange(asked_[{member.number, with}], {}))
    member.listener.on_frame(with, FrameKind::answer, encode(AnswerFrame{number, not_done()}));
}

}  // namespace usher::sim
