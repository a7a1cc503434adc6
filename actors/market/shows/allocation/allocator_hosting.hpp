// What the runtime needs to route to allocators, and to host the waiters that they write.
#pragma once

#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/market/core/event_codec.hpp"
#include "actors/market/shows/allocation/waiter_codec.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
inline constexpr char stream_kind<Allocator> = 'l';  // an address only: nothing is stored under it
[[nodiscard]] std::string stream_of(const AllocatorId& id);
[[nodiscard]] inline Slot slot_of(const AllocatorId& id) { return id.show.slot(); }
template <>
std::optional<AllocatorId> key_of<Allocator>(std::string_view stream);

[[nodiscard]] std::string encode_command(const Allocator::Command& command);
template <>
tl::expected<Allocator::Command, CodecError> decode_command<Allocator>(std::string_view);
[[nodiscard]] std::string encode_state(const Allocator::State& state);
template <>
tl::expected<Allocator::State, CodecError> decode_state<Allocator>(std::string_view);

template <>
struct Hosted<Allocator> {
  using Wait = NothingMore;
  static bool is_repeatable(const Allocator::Command& command);
  static std::optional<Allocator::Command> taking_back(const Allocator::State&) { return {}; }
};

template <>
struct Hosted<Waiter> : HostedPlainly<Waiter> {
  static std::vector<ViewRow> rows(const WaiterId& id, const Waiter::State& waiter);
};

}  // namespace usher
