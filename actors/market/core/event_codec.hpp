// The shop's codec (actors/runtime/codec/codec.hpp says what that is). An event's form is never
// changed once written: a new schema version is added, and decode() lifts old ones (its aggregate's
// file, such as ticket_codec.cpp, has the upcaster). Golden files of every version ever written are
// in tests/codec/golden.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <tl/expected.hpp>

#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/sales/seller.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/codec/codec.hpp"

namespace usher {

// Record types. Persisted: never renumber, never reuse.
enum class RecordType : std::uint16_t {
  ticket_created = 1,
  ticket_edited = 2,
  ticket_reserved = 3,
  ticket_released = 4,
  ticket_sold = 5,
  ticket_seat_held = 6,
  ticket_resale_reserved = 7,
  ticket_amended = 8,
  ticket_key_added = 12,
  ticket_key_revoked = 13,
  staff_link_granted = 14,
  staff_link_revoked = 15,
  order_placed = 16,
  order_payment_started = 17,
  order_payment_declined = 18,
  order_paid = 19,
  order_cancelled = 20,
  order_refund_due = 21,
  order_refunded = 22,
  order_refund_refused = 23,
  order_operator_settled = 24,
  order_intent_changed = 25,
  order_refund_changed = 26,
  order_dispute_changed = 27,
  order_transfer_reversed = 28,
  order_ticket_returned = 29,
  order_recheck_scheduled = 30,
  order_ticket_resold = 200,
  order_called_off = 201,
  account_signed_up = 32,
  account_signed_out = 33,
  account_updated = 34,
  mail_queued = 35,
  mail_deferred = 36,
  mail_finished = 37,
  audit_recorded = 38,
  seller_account_recorded = 40,
  // 48 and what is from 60,000 up are the runtime's.
};

// Whether every node reads payment terms, intents, refunds of sales and sellers. Until then no
// command that leads to them may be sent.
[[nodiscard]] bool all_nodes_read_payment_terms();

// A stream's name: one letter for the kind of aggregate, then the key's bytes.
template <>
inline constexpr char stream_kind<Ticket> = 't';
template <>
inline constexpr char stream_kind<Order> = 'o';
template <>
inline constexpr char stream_kind<Account> = 'a';
template <>
inline constexpr char stream_kind<Seller> = 'p';
[[nodiscard]] std::string stream_of(const TicketId& id);
[[nodiscard]] std::string stream_of(const OrderId& id);
[[nodiscard]] std::string stream_of(const Email& email);
[[nodiscard]] std::string stream_of(const SellerId& id);

// The slot that decides the shard.
[[nodiscard]] Slot slot_of(const TicketId& id);
[[nodiscard]] Slot slot_of(const OrderId& id);
[[nodiscard]] Slot slot_of(const Email& email);
[[nodiscard]] Slot slot_of(const SellerId& id);

// The inverse: nullopt for a name of another kind.
template <>
std::optional<TicketId> key_of<Ticket>(std::string_view stream);
template <>
std::optional<OrderId> key_of<Order>(std::string_view stream);
template <>
std::optional<Email> key_of<Account>(std::string_view stream);
template <>
std::optional<SellerId> key_of<Seller>(std::string_view stream);

[[nodiscard]] NewRecord encode(const Ticket::Event& event);
[[nodiscard]] NewRecord encode(const Order::Event& event);
[[nodiscard]] NewRecord encode(const Account::Event& event);
[[nodiscard]] NewRecord encode(const Seller::Event& event);

template <>
tl::expected<Ticket::Event, CodecError> decode_event<Ticket>(std::uint16_t, std::uint16_t,
                                                             std::string_view);
template <>
tl::expected<Order::Event, CodecError> decode_event<Order>(std::uint16_t, std::uint16_t,
                                                           std::string_view);
template <>
tl::expected<Account::Event, CodecError> decode_event<Account>(std::uint16_t, std::uint16_t,
                                                               std::string_view);
template <>
tl::expected<Seller::Event, CodecError> decode_event<Seller>(std::uint16_t, std::uint16_t,
                                                             std::string_view);

// States, for snapshots and view rows: the first byte is the schema version.
[[nodiscard]] std::string encode_state(const Ticket::State& state);
[[nodiscard]] std::string encode_state(const Order::State& state);
[[nodiscard]] std::string encode_state(const Account::State& state);
[[nodiscard]] std::string encode_state(const Seller::State& state);

template <>
tl::expected<Ticket::State, CodecError> decode_state<Ticket>(std::string_view);
template <>
tl::expected<Order::State, CodecError> decode_state<Order>(std::string_view);
template <>
tl::expected<Account::State, CodecError> decode_state<Account>(std::string_view);
template <>
tl::expected<Seller::State, CodecError> decode_state<Seller>(std::string_view);

// Commands, for the node that leads the shard: number and schema, then the fields.
[[nodiscard]] std::string encode_command(const Ticket::Command& command);
[[nodiscard]] std::string encode_command(const Order::Command& command);
[[nodiscard]] std::string encode_command(const Account::Command& command);
[[nodiscard]] std::string encode_command(const Seller::Command& command);

template <>
tl::expected<Ticket::Command, CodecError> decode_command<Ticket>(std::string_view);
template <>
tl::expected<Order::Command, CodecError> decode_command<Order>(std::string_view);
template <>
tl::expected<Account::Command, CodecError> decode_command<Account>(std::string_view);
template <>
tl::expected<Seller::Command, CodecError> decode_command<Seller>(std::string_view);

}  // namespace usher
