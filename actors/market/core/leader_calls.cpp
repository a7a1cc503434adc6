#include "actors/market/core/leader_calls.hpp"

#include "actors/market/core/call_codec.hpp"
#include "actors/runtime/door.hpp"

namespace usher {
namespace leader_calls {
namespace {

// As Told::version: the leader hands the call back. Failure::unavailable would make the sender try
// the leader again for seconds, even if the cause is another shard that is known to be down.
constexpr Version handed_back = 1;

}  // namespace
}  // namespace leader_calls

void LeaderCalls::add(CallNumber number, Handler handler) {
  const bool is_new = handlers_.emplace(number, handler).second;
  INVARIANT(is_new);
}

const Runtime& LeaderCalls::runtime() const { return door_.runtime(); }

bool LeaderCalls::is_remote(Slot slot) const {
  const Runtime& node = runtime();
  if (!node.forwarding) return false;
  const ShardNumber shard = node.shards.shard_of(slot);
  return node.leaders[shard] != node.cluster.self && !node.is_down(shard);
}

Task<std::optional<std::string>> LeaderCalls::send(Invocation call, Request request) {
  const bool reads = request.kind == CallKind::reads;
  const Errand::Manner manner{.changes_nothing = reads,
                              .is_repeatable = reads,
                              .waits = request.kind == CallKind::writes_and_waits};
  const auto permit = manner.waits ? permit_to_wait() : nullptr;
  if (manner.waits && !permit) co_return std::nullopt;
  std::string question = encode_call({static_cast<std::uint8_t>(request.number), call.caller.user,
                                      call.step_ms, std::move(request.arguments)});
  const auto ask = [&](Callback<Told> done) {
    if (auto admitted = door_.admit(std::move(done)))
      runtime().forwarding->ask_door(request.slot, std::move(question), call.ends_at, manner,
                                     std::move(admitted));
  };
  auto reply = co_await attempt(from_callback<Told>(ask));
  if (reply && reply->version == leader_calls::handed_back) co_return std::nullopt;
  if (reply) co_return std::move(reply->state);
  const auto* rejection = std::get_if<Rejection>(&reply.error().why);
  if (rejection && *rejection > last_of(*rejection)) co_return failed_with(Failure::unknown);
  co_return std::unexpected{std::move(reply.error())};
}

bool LeaderCalls::serve(std::string_view question, TimeMs deadline,
                        const Callback<Told>& done) const {
  auto frame = decode_call(question);
  if (!frame) return false;
  const auto handler = handlers_.find(CallNumber{frame->number});
  // Half of the permits, and of the room for a peer's requests, stay free for other requests.
  const bool is_crowded = 2 * *waiting_ >= std::min(waiting_max_, runtime().options.peer_asks_max);
  if (handler == handlers_.end() ||
      (is_crowded && handler->second.kind == CallKind::writes_and_waits)) {
    done(Told{leader_calls::handed_back, {}});
    return true;
  }
  Invocation call{market_, {}, frame->step_ms, deadline};
  call.caller.user = std::move(frame->user);
  auto running = handler->second.run(std::move(call), std::move(frame->arguments));
  std::move(running).start([done, &gauges = runtime().gauges](Answered<std::string> result) {
    if (result) return done(Told{0, *std::move(result)});
    // A failed actor drops its commands, even one that it has committed.
    if (gauges.actor_failed) return done(failed_with(Failure::unknown));
    if (is(result.error(), Failure::unavailable)) return done(Told{leader_calls::handed_back, {}});
    done(std::unexpected{std::move(result.error())});
  });
  return true;
}

std::shared_ptr<void> LeaderCalls::permit_to_wait() const {
  const bool is_free = waiting_->fetch_add(1) < waiting_max_;
  std::shared_ptr<void> permit{waiting_.get(), [waiting = waiting_](void*) { --*waiting; }};
  if (!is_free) permit.reset();
  return permit;
}

}  // namespace usher
