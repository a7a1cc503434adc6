// Runs a use case on the node that leads its slot, as one request with one reply
// (docs/decisions/0074-leader-calls.md). A call is a struct that holds its arguments and has:
//
//   static constexpr CallNumber number
//   static constexpr CallKind kind
//   using Result                                  a plain struct or a Seen<A>
//   Slot slot() const
//   static Task<Result> run(Invocation, Call)     of the caller, it may use only the user
//   DurationMs wait_ms                            if it waits: its time limit, instead of one step
//
// `run` must work on every node, and a second run with the same arguments must not do the work
// again. So the sender draws any new ID. Members travel in the order of their declaration.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/codec/versioned.hpp"
#include "actors/runtime/routing/ask_frames.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class Door;
struct Runtime;

enum class CallKind : std::uint8_t { reads, writes, writes_and_waits };

// An aggregate travels in its stored format.
template <class A>
void put(ByteWriter& out, const Seen<A>& seen) {
  out.varint(seen.version).text(encode_state(*seen.state));
}
template <class A>
void get(ByteReader& in, Seen<A>& seen) {
  seen.version = in.varint();
  auto state = decode_state<A>(in.text());
  if (!state) return in.fail();
  seen.state = std::make_shared<const typename A::State>(*std::move(state));
}

class LeaderCalls {
 public:
  struct Request {
    CallNumber number;
    CallKind kind;
    Slot slot;
    std::string arguments;
  };

  // `market` need not be constructed yet.
  LeaderCalls(Market& market, Door& door, std::size_t waiting_max)
      : market_(market), door_(door), waiting_max_(waiting_max) {}

  // Call it before the node starts.
  template <class... Calls>
  void define() {
    (add(Calls::number, {Calls::kind, &run_encoded<Calls>}), ...);
  }

  [[nodiscard]] const Runtime& runtime() const;
  // False also while the slot's shard is down.
  [[nodiscard]] bool is_remote(Slot slot) const;
  // Gives the encoded result, or nullopt if this node has to run the call itself.
  Task<std::optional<std::string>> send(Invocation call, Request request);
  // Returns false if the question is not a call.
  bool serve(std::string_view question, TimeMs deadline, const Callback<Told>& done) const;

  // A request holds one of these while it waits for the gateway, here or through another node.
  // Null if `waiting_max` are held.
  [[nodiscard]] std::shared_ptr<void> permit_to_wait() const;

 private:
  struct Handler {
    CallKind kind;
    Task<std::string> (*run)(Invocation, std::string);
  };

  template <class Call>
  static Task<std::string> run_encoded(Invocation call, std::string arguments) {
    auto request = read_versioned_state<Call>(arguments);
    if (!request) co_return failed_with(Failure::unavailable);
    const auto result = co_await Call::run(std::move(call), *std::move(request));
    co_return write_versioned_state(result);
  }
  void add(CallNumber number, Handler handler);

  Market& market_;
  Door& door_;
  const std::size_t waiting_max_;
  std::map<CallNumber, Handler> handlers_;
  // A permit may outlive this object.
  const std::shared_ptr<std::atomic<std::size_t>> waiting_ =
      std::make_shared<std::atomic<std::size_t>>(0);
};

namespace leader_calls {

template <class Call>
Task<typename Call::Result> run_remotely(Invocation call, Call request) {
  const TimeMs began = call.market.now();
  if constexpr (Call::kind == CallKind::writes_and_waits)
    call.ends_at = began + request.wait_ms;
  else
    call.ends_at = call.deadline();
  auto arguments = write_versioned_request(request);
  if (!arguments) co_return awaits_upgrade();
  LeaderCalls::Request encoded{Call::number, Call::kind, request.slot(), *std::move(arguments)};
  const auto reply = co_await attempt(call.market.leaders.send(call, std::move(encoded)));
  if (reply && *reply) {
    auto result = read_versioned_state<typename Call::Result>(**reply);
    if (!result) co_return failed_with(Failure::unknown);
    co_return *std::move(result);
  }
  const bool is_lost = !reply && is(reply.error(), Failure::unknown);
  call.ends_at = KeptDeadline{call.ends_at, began}.seen_at(call.market.now());
  if (!reply && (!is_lost || call.market.now() >= call.ends_at))
    co_return std::unexpected{reply.error()};

  auto answer = co_await attempt(Call::run(std::move(call), std::move(request)));
  if (answer || !is_lost || Call::kind == CallKind::reads) co_return answer;
  // The first run may have succeeded, or may still do so. Only a decline is stored, and so final.
  if (is(answer.error(), Rejection::payment_declined) || is(answer.error(), Failure::unknown))
    co_return answer;
  co_return failed_with(Failure::unknown);
}

}  // namespace leader_calls

// If the leader cannot finish the call or its reply is lost, this node runs it in the time that is
// left. Nothing is encoded if this node is the leader.
template <class Call>
Task<typename Call::Result> at_leader(Invocation call, Call request) {
  if (!call.market.leaders.is_remote(request.slot()))
    return Call::run(std::move(call), std::move(request));
  return leader_calls::run_remotely(std::move(call), std::move(request));
}

}  // namespace usher
