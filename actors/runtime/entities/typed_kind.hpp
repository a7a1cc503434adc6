// Builds the ResidentKind of a type from its rules, its codec and Hosted<A>. With this header,
// every member of Compiled<A> is defined.
#pragma once

#include <caf/spawn_options.hpp>

#include "actors/runtime/door.hpp"
#include "actors/runtime/entities/resident_kind.hpp"
#include "actors/runtime/outbox.hpp"
#include "actors/runtime/projections/derivation.hpp"

namespace usher {
namespace detail {

template <class A>
concept HasOwnHost = requires { typename AggregateHost<A>::Place; };

template <class A>
const typename A::Key& key_in(AnyRequest& request) {
  if (request.is_ask) return static_cast<Ask<A>*>(request.message())->key;
  return static_cast<Get<A>*>(request.message())->key;
}

template <class A>
class TypedBatch final : public CommandBatch {
 public:
  Answered<AnySeen> decide(AnyRequest& request, TimeMs now) override {
    const auto& ask = *static_cast<Ask<A>*>(request.message());
    auto decided = A::decide(state(), ask.command, std::max(now, ask.not_before));
    if (!decided) {
      Refusal refusal{decided.error(), after.version, {}};
      Hosted<A>::explain(refusal, state(), ask.command);
      return std::unexpected(std::move(refusal));
    }
    if (ask.options.if_version && *ask.options.if_version != after.version)
      return std::unexpected(Refusal{rejections::stale_version, after.version, {}});
    for (auto& event : decided->events) {
      keep_as_written<A>(events_.emplace_back(std::move(event)));
      after = {after.version + 1, next_state<A>(state(), events_.back())};
    }
    if (!decided->effects.empty()) effects_.push_back({std::move(decided->effects), &ask});
    INVARIANT(after.state != nullptr);
    return after;
  }

  Derived write(const Runtime& runtime, const void* before, StreamAppend& part) override {
    const auto& key = key_in<A>(*decisions.front().ask);
    Derived derived = derive<A>(key, state_as<A>(before), part.expected, events_, *state());
    gave_birth = !derived.births.empty();
    if (runtime.options.attaches)
      Hosted<A>::attach({part.stream, slot_of(key), part.expected, runtime.clock.now_ms()}, key,
                        state_as<A>(before), events_, *state(), derived);
    part.state = encode_state(*state());
    for (const auto& event : events_) part.records.push_back(encode(event));
    return derived;
  }

  void perform(const Outbox& outbox) const override {
    for (const auto& [effects, cause] : effects_) {
      const Tracing tracing{cause->trace};
      for (const auto& effect : effects) Hosted<A>::perform(outbox, cause->key, effect);
    }
  }

 private:
  struct Effects {
    std::vector<typename A::Effect> effects;
    const Ask<A>* cause;  // owned by `decisions`
  };
  const typename A::State* state() const { return state_as<A>(after.state.get()); }

  std::vector<typename A::Event> events_;
  std::vector<Effects> effects_;
};

template <class Message>
Message* message_if(caf::type_erased_tuple& content) {
  if (content.size() != 1 || !content.matches(0, 0, &typeid(Message))) return nullptr;
  return static_cast<Message*>(content.get_mutable(0));
}

template <class A>
ShardMessage adopt(caf::type_erased_tuple& content) {
  const auto erase = [](auto& request) { return Compiled<A>::erase(std::move(request)); };
  if (auto* ask = message_if<Ask<A>>(content)) return erase(*ask);
  if (auto* get = message_if<Get<A>>(content)) return erase(*get);
  if constexpr (HasOwnHost<A>) {
    if (auto* leaving = message_if<Leaving<A>>(content))
      return HostLeaving{stream_of(leaving->key)};
    if (auto* typed = message_if<Gone<A>>(content)) {
      HostGone gone{stream_of(typed->key), {}, {}};
      for (auto& request : typed->unheard) gone.unheard.push_back(std::visit(erase, request));
      for (auto& watcher : typed->watching)
        gone.watching.emplace_back(
            new TypedRequest<A, Watch<A>>{stream_of(typed->key), std::move(watcher)},
            /*add_ref=*/false);
      return gone;
    }
  }
  return {};
}

// `Parent` is a parameter so that only residents with their own host need CAF's actor headers.
template <class A, class Parent>
caf::actor spawn_own_host(Parent* parent, HostPlace& at, AnyRequest& first) {
  typename AggregateHost<A>::Place place{at.runtime, key_in<A>(first), at.shard,
                                         at.epoch,   at.shard_actor,   at.reminders};
  if constexpr (requires { place.finished; }) at.finished = place.finished;
  return parent->template spawn<caf::lazy_init>(AggregateHost<A>::make, std::move(place));
}

template <class A>
RequestPtr reminder_request(const Due& due, TimeMs now, SharedCallback handled) {
  const auto key = key_of<A>(due.reminder.stream);
  INVARIANT(key.has_value());
  auto ask = in_the_background<A>(
      *key, typename A::Remind{static_cast<ReminderName>(due.reminder.name)}, now);
  ask.not_before = due.not_before;
  if (handled) ask.done = relay_to<A>(std::move(handled));
  return Compiled<A>::erase(std::move(ask));
}

template <class A>
AnyState apply_record(const void* before, const Record& record, Derived& out) {
  const auto key = key_of<A>(record.stream);
  const auto event = decode_event<A>(record.type, record.schema, record.payload);
  if (!key || !event) return nullptr;
  AnyState after = next_state<A>(before, *event);
  out = derive<A>(*key, state_as<A>(before), record.version - 1, {&*event, 1},
                  *state_as<A>(after.get()));
  return after;
}

template <class A>
ResidentKind make_kind() {
  static_assert(stream_kind<A> != '\0', "each aggregate has a kind of stream");
  constexpr std::string_view name = name_of_type<A>();
  ResidentKind kind{std::string{name}, stream_kind<A>, adopt<A>};
  if constexpr (HasOwnHost<A>)
    kind.spawn = spawn_own_host<A>;
  else
    kind.new_batch = [] { return std::unique_ptr<CommandBatch>{new TypedBatch<A>}; };
  if constexpr (EventSourced<A>) {
    kind.born_elsewhere = Hosted<A>::born_elsewhere;
    kind.reader = state_reader<A>;
    if constexpr (requires { &Hosted<A>::complete_state; })
      kind.reader.complete = Hosted<A>::complete_state;
    kind.encode = encode_any<A>;
    kind.rows = [](std::string_view stream, const void* state) {
      const auto key = key_of<A>(stream);
      return key ? std::optional{Hosted<A>::rows(*key, *state_as<A>(state))} : std::nullopt;
    };
    kind.apply = apply_record<A>;
    if constexpr (requires { typename A::Remind; }) kind.remind = reminder_request<A>;
  }
  return kind;
}

}  // namespace detail

template <class A>
const ResidentKind& Compiled<A>::kind() {
  static const ResidentKind kind = detail::make_kind<A>();
  return kind;
}

}  // namespace usher
