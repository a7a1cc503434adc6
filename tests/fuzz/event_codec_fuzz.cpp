// Events, states and stream names in the journal, and commands and states between nodes. Any bytes
// are refused, or they are exactly what the writer writes for the value that was read, unless their
// schema is an older one. An input is a record type or command number and a schema version (two
// bytes each), then the payload. It is also tried as a state and as a name.
#include <cstdint>
#include <cstdlib>
#include <variant>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"
#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/domain/admission/ticket_keys.hpp"
#include "actors/market/domain/codes/voucher.hpp"
#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/domain/invoices/invoicer.hpp"
#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/domain/ledger/treasury.hpp"
#include "actors/market/domain/organisations/organisation.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/shows/production.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/shows/waiter.hpp"
#include "actors/market/events/delivery/delivery.hpp"
#include "actors/market/events/subscriptions/position.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/runtime/codec/versioned.hpp"
#include "base/bytes.hpp"
#include "tests/fuzz/target.hpp"

namespace event_codec_fuzz {

namespace {

using namespace usher;

void demand(bool promise) {
  if (!promise) std::abort();
}

template <class A>
bool check_event(std::uint16_t type, std::uint16_t schema, std::string_view payload) {
  const auto event = decode_event<A>(type, schema, payload);
  if (!event) return false;
  const NewRecord again = encode(*event);
  // An erased record has no payload, whatever its schema was, and reads as an empty event.
  if ((schema & erasable_flag) != 0 && payload.empty()) {
    demand(again.type == type && (again.schema & erasable_flag) != 0);
    demand(std::visit([]<class Event>(const Event& each) { return each == Event{}; }, *event));
  } else {
    // An old schema is lifted; what is written is the newest one.
    demand(again.type == type && again.schema >= schema);
    if (again.schema == schema) demand(again.payload == payload);
  }
  const auto same = decode_event<A>(again.type, again.schema, again.payload);
  demand(same && *same == *event);
  return true;
}

// A state starts with its schema.
void check_rewritten_state(std::string_view bytes, std::string_view again) {
  demand(ByteReader{again}.u8() >= ByteReader{bytes}.u8());
  if (again.front() == bytes.front()) demand(again == bytes);
}

template <class A>
void check_state(std::string_view bytes) {
  auto state = decode_state<A>(bytes);
  if (!state) return;
  const auto again = encode_state(*state);
  check_rewritten_state(bytes, again);
  if constexpr (std::is_same_v<A, Voucher>)
    if (state->reservations.size() > Voucher::listed_max) state = state->summary();
  demand(decode_state<A>(again) == state);
}

void check_position(std::string_view bytes) {
  const auto position = decode_position(bytes);
  if (!position) return;
  const auto again = encode(*position);
  check_rewritten_state(bytes, again);
  demand(decode_position(again) == position);
}

// For states that cannot be compared: the rewritten form is a fixed point.
template <class A>
std::optional<std::string> rewritten_state(std::string_view bytes) {
  const auto state = decode_state<A>(bytes);
  if (!state) return std::nullopt;
  const auto again = encode_state(*state);
  const auto same = decode_state<A>(again);
  demand(same && encode_state(*same) == again);
  return again;
}

void check_answers(std::string_view bytes) {
  if (const auto again = rewritten_state<Delivery>(bytes)) check_rewritten_state(bytes, *again);
  // An allocator's answer embeds an order's state, whose own schema may be an older one.
  if (const auto again = rewritten_state<Allocator>(bytes))
    demand(*again == bytes || decode_state<Allocator>(bytes)->order);
}

template <class A>
void check_command(std::uint16_t number, std::uint16_t schema, std::string_view bytes) {
  const auto command = decode_command<A>(bytes);
  if (!command) return;
  const std::string again = encode_command(*command);
  ByteReader head{again};
  demand(head.u16() == number);
  const std::uint16_t new_schema = head.u16();
  demand(new_schema > schema || again == bytes);
  const auto same = decode_command<A>(again);
  demand(same && encode_command(*same) == again);
}

template <class A>
bool check_name(std::string_view name) {
  const auto key = key_of<A>(name);
  if (key) demand(stream_of(*key) == name);
  return key.has_value();
}

template <class... As>
void check_all(std::uint16_t type, std::uint16_t schema, std::string_view payload,
               std::string_view bytes) {
  // A record belongs to one kind of aggregate, and so does a name.
  demand((check_event<As>(type, schema, payload) + ...) <= 1);
  demand((check_name<As>(bytes) + ...) <= 1);
  (check_state<As>(bytes), ...);
  (check_command<As>(type, schema, bytes), ...);
}

// Added fields, nested in every way that the codec supports.
struct Part {
  std::string name;
  AddedField<std::uint64_t> age = {};
};
struct Whole {
  std::vector<Part> list;
  std::optional<Part> maybe;
  std::variant<bool, Part> either;
  AddedField<Part, 15> added = {};
};

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string_view bytes{reinterpret_cast<const char*>(data), size};
  ByteReader reader{bytes};
  const std::uint16_t type = reader.u16();
  const std::uint16_t schema = reader.u16();
  const std::string_view payload = reader.rest();
  check_all<Ticket, Order, Account, RequestKey, Show, Seller, Waiter, DoorStaff, TicketKeys,
            Subscription, ServiceToken, Mail, AuditEntry, Treasury, Organisation, Production,
            Voucher, Invoicer>(type, schema, payload, bytes);
  check_command<Allocator>(type, schema, bytes);
  check_command<Delivery>(type, schema, bytes);
  check_answers(bytes);
  check_position(bytes);
  if (const auto whole = read_versioned_state<Whole>(bytes))
    demand(write_versioned_state(*whole) == bytes);
  return 0;
}

const usher::fuzz::Target registration{"event_codec", test_one_input};

}  // namespace event_codec_fuzz
