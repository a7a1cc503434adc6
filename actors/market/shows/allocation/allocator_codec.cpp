// The wire form of an allocator's commands and answers, and the stored form of what it writes.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/shows/sale_progress.hpp"
#include "actors/market/shows/allocation/allocator.hpp"

namespace usher {

std::string stream_of(const AllocatorId& key) {
  return stream_name(stream_kind<Allocator>, key.show.bytes());
}
Slot slot_of(const AllocatorId& key) { return key.show.slot(); }
void parse_stream_key(std::string_view stream, std::optional<AllocatorId>& key) {
  if (const auto show = id_of_stream<ShowId>(stream.front(), stream)) key = AllocatorId{*show};
}

struct EncodedAllocation {
  std::string order;  // its snapshot, or empty
  Availability availability;
  ShowSales sales;
  WaitingPlace place;
  AddedField<std::vector<HeldOrder>> holds = {};
};

std::string encode_with(StateCodec<Allocator>, const Allocator::State& state) {
  const auto& [order, availability, sales, place, holds] = state;
  EncodedAllocation encoded{order ? encode_state(*order) : "", availability, sales, place};
  if (!holds.empty()) encoded.holds = holds;
  return write_versioned_state(encoded);
}

StateCodec<Allocator>::Decoded decode_with(StateCodec<Allocator>, std::string_view bytes) {
  auto read = read_versioned_state<EncodedAllocation>(bytes);
  if (!read) return std::unexpected{read.error()};
  Allocator::State state{std::nullopt, std::move(read->availability), std::move(read->sales),
                         std::move(read->place)};
  if (read->holds) state.holds = std::move(*read->holds);
  if (read->order.empty()) return state;
  auto order = decode_state<Order>(read->order);
  if (!order) return std::unexpected{order.error()};
  state.order = *std::move(order);
  return state;
}

USHER_COMMAND_CODEC(Allocator)

static constexpr Waiter::Status last_of(Waiter::Status) { return Waiter::Status::left; }

// A waiter's commands never leave the allocator, so no node accepts one.
std::string encode_with(CommandCodec<Waiter>, const Waiter::Command& command) {
  return write_versioned_command(command);
}
bool all_nodes_read_with(CommandCodec<Waiter>, const Waiter::Command&) { return true; }
CommandCodec<Waiter>::Decoded decode_with(CommandCodec<Waiter>, std::string_view) {
  return std::unexpected{CodecError::unknown_type};
}

USHER_EVENT_CODEC(Waiter)
USHER_STATE_CODEC(Waiter)
USHER_CODEC(SaleProgress)

}  // namespace usher
