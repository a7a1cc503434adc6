#include "actors/market/shows/allocation/allocator_hosting.hpp"

#include "actors/market/core/shared_fields.hpp"
#include "actors/market/core/order_rows.hpp"
#include "actors/runtime/codec/stream_name.hpp"

namespace usher {

std::vector<ViewRow> Hosted<Waiter>::rows(const WaiterId& id, const Waiter::State& waiter) {
  if (waiter.status == Waiter::Status::left) return {};
  return {{waiters_by_show, raw_key(waiter.wish.show) + raw_key(id)}};
}

bool Hosted<Allocator>::is_repeatable(const Allocator::Command& command) {
  return !std::holds_alternative<Allocator::JoinList>(command) &&
         !std::holds_alternative<Allocator::LeaveList>(command);
}

std::string stream_of(const AllocatorId& id) {
  return stream_name(stream_kind<Allocator>, id.show.bytes());
}

template <>
std::optional<AllocatorId> key_of<Allocator>(std::string_view stream) {
  const auto show = id_of_stream<ShowId>(stream_kind<Allocator>, stream);
  return show ? std::optional{AllocatorId{*show}} : std::nullopt;
}

// ---- commands: never reuse a number

static auto fields(As<WantedItem> auto& x) {
  return std::tie(x.category, x.quantity, x.together, x.ticket);
}
static auto fields(As<Order::TellTicket> auto& x) {
  return std::tie(x.ticket, x.sold, x.ended_at, x.relist, x.voids);
}
static auto fields(As<Order::TellSeats> auto& x) {
  return std::tie(x.show, x.tickets, x.is_resale);
}
static auto fields(As<Allocator::Hold> auto& x) {
  return std::tie(x.order, x.buyer, x.items, x.hold_ms, x.live_orders_max);
}
static auto fields(As<Allocator::Settle> auto& x) { return std::tie(x.order, x.outcome); }
static auto fields(As<Allocator::Refresh> auto&) { return std::tie(); }
static auto fields(As<Allocator::ReadAvailability> auto& x) { return std::tie(x.with_seats); }
static auto fields(As<Allocator::ReadSales> auto&) { return std::tie(); }
static auto fields(As<Allocator::JoinList> auto& x) {
  return std::tie(x.id, x.buyer, x.category, x.quantity);
}
static auto fields(As<Allocator::LeaveList> auto& x) { return std::tie(x.buyer); }
static auto fields(As<Allocator::ReadPlace> auto& x) { return std::tie(x.buyer); }

template <>
struct RecordForm<Allocator::Hold> : CommandNumber<1> {};
template <>
struct RecordForm<Allocator::Settle> : CommandNumber<2> {};
template <>
struct RecordForm<Allocator::Refresh> : CommandNumber<3> {};
template <>
struct RecordForm<Allocator::ReadAvailability> : CommandNumber<4> {};
template <>
struct RecordForm<Allocator::ReadSales> : CommandNumber<5> {};
template <>
struct RecordForm<Allocator::JoinList> : CommandNumber<6> {};
template <>
struct RecordForm<Allocator::LeaveList> : CommandNumber<7> {};
template <>
struct RecordForm<Allocator::ReadPlace> : CommandNumber<8> {};

std::string encode_command(const Allocator::Command& command) {
  return encode_command_fields(command);
}

template <>
tl::expected<Allocator::Command, CodecError> decode_command<Allocator>(std::string_view bytes) {
  return decode_command_fields<Allocator::Command>(bytes);
}

// ---- answers

struct EncodedAllocation {
  std::string order;  // its snapshot, or empty
  Availability availability;
  ShowSales sales;
  WaitingPlace place;
};

static auto fields(As<QuotaCounts> auto& x) { return std::tie(x.free, x.held, x.sold); }
static auto fields(As<Availability> auto& x) {
  return std::tie(x.total, x.categories, x.free_seats, x.waiting);
}
static auto fields(As<SalesBucket> auto& x) { return std::tie(x.from, x.tickets, x.takings); }
static auto fields(As<ShowSales> auto& x) {
  return std::tie(x.orders, x.checked_in, x.takings, x.refunded, x.bucket_ms, x.buckets);
}
static auto fields(As<WaitingPlace> auto& x) {
  return std::tie(x.position, x.category, x.quantity, x.offer, x.offer_until);
}
static auto fields(As<EncodedAllocation> auto& x) {
  return std::tie(x.order, x.availability, x.sales, x.place);
}

std::string encode_state(const Allocator::State& state) {
  return encode_state_fields(EncodedAllocation{state.order ? encode_state(*state.order) : "",
                                               state.availability, state.sales, state.place});
}

template <>
tl::expected<Allocator::State, CodecError> decode_state<Allocator>(std::string_view bytes) {
  auto read = decode_state_fields<EncodedAllocation>(bytes);
  if (!read) return tl::unexpected{read.error()};
  Allocator::State state{std::nullopt, std::move(read->availability), std::move(read->sales),
                         std::move(read->place)};
  if (read->order.empty()) return state;
  auto order = decode_state<Order>(read->order);
  if (!order) return tl::unexpected{order.error()};
  state.order = *std::move(order);
  return state;
}

}  // namespace usher
