// The wire format of the rows of the shop's lists. States and events use their stored formats.
#pragma once

#include <utility>

#include "actors/market/core/event_codec.hpp"
#include "actors/market/core/shared_fields.hpp"
#include "actors/market/events/subscription_codec.hpp"
#include "actors/market/sales/shop_lists.hpp"

namespace usher {

// `decoded` is an optional or an expected.
template <class T, class Decoded>
void assign_or_fail(ByteReader& in, T& target, Decoded decoded) {
  if (!decoded) return in.fail();
  target = *std::move(decoded);
}

template <class R>
void put_aggregate_row(ByteWriter& out, const R& row) {
  out.text(stream_of(row.id)).varint(row.version).text(encode_state(row.state));
}
template <class A, class R>
void get_aggregate_row(ByteReader& in, R& row) {
  assign_or_fail(in, row.id, key_of<A>(in.text()));
  row.version = in.varint();
  assign_or_fail(in, row.state, decode_state<A>(in.text()));
}

inline void put(ByteWriter& out, const TicketRow& row) { put_aggregate_row(out, row); }
inline void get(ByteReader& in, TicketRow& row) { get_aggregate_row<Ticket>(in, row); }

inline void put(ByteWriter& out, const OrderRow& row) { put_aggregate_row(out, row); }
inline void get(ByteReader& in, OrderRow& row) { get_aggregate_row<Order>(in, row); }

inline void put(ByteWriter& out, const TokenRow& row) { put_aggregate_row(out, row); }
inline void get(ByteReader& in, TokenRow& row) { get_aggregate_row<ServiceToken>(in, row); }

inline void put(ByteWriter& out, const SubscriptionRow& row) {
  put_aggregate_row(out, row);
  out.i64(row.oldest_at).varint(row.unsettled).varint(row.behind);
}
inline void get(ByteReader& in, SubscriptionRow& row) {
  get_aggregate_row<Subscription>(in, row);
  row.oldest_at = in.i64();
  row.unsettled = in.varint();
  row.behind = in.varint();
}

inline void put(ByteWriter& out, const UnsettledRow& row) {
  put(out, row.order);
  out.i64(row.since).u8(static_cast<std::uint8_t>(row.kind)).text(encode_state(row.state));
}
inline void get(ByteReader& in, UnsettledRow& row) {
  get(in, row.order);
  row.since = in.i64();
  row.kind = static_cast<ReminderName>(in.u8());
  if (!is_about_money(row.kind)) in.fail();
  assign_or_fail(in, row.state, decode_state<Order>(in.text()));
}

template <class A>
void put(ByteWriter& out, const HistoryEntry<A>& entry) {
  const NewRecord event = encode(entry.event);
  out.varint(entry.version).i64(entry.at).boolean(entry.follows_restore);
  out.u16(event.type).u16(event.schema).text(event.payload).text(encode_state(entry.state));
}
template <class A>
void get(ByteReader& in, HistoryEntry<A>& entry) {
  entry.version = in.varint();
  entry.at = in.i64();
  entry.follows_restore = in.boolean();
  const std::uint16_t type = in.u16(), schema = in.u16();
  assign_or_fail(in, entry.event, decode_event<A>(type, schema, in.text()));
  assign_or_fail(in, entry.state, decode_state<A>(in.text()));
}

template <class R>
void put(ByteWriter& out, const TicketChecked<R>& checked) {
  put(out, checked.row);
  out.boolean(checked.is_ticket_behind);
}
template <class R>
void get(ByteReader& in, TicketChecked<R>& checked) {
  get(in, checked.row);
  checked.is_ticket_behind = in.boolean();
}

inline void put(ByteWriter& out, TicketSort sort) { out.u8(static_cast<std::uint8_t>(sort)); }
inline void get(ByteReader& in, TicketSort& sort) {
  sort = static_cast<TicketSort>(in.u8());
  if (sort > TicketSort::dearest) in.fail();
}

}  // namespace usher
