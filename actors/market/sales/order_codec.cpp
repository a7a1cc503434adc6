// The stored form of orders.
#include <algorithm>

#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/sales/order.hpp"

namespace usher {

static constexpr Order::Status last_of(Order::Status) { return Order::Status::cancelled; }
static constexpr Order::Reason last_of(Order::Reason) { return Order::Reason::by_operator; }
static constexpr Order::PaymentStatus last_of(Order::PaymentStatus) {
  return Order::PaymentStatus::unapplied;
}
static constexpr Order::Verdict last_of(Order::Verdict) { return Order::Verdict::refunded; }
static constexpr ReminderName last_of(ReminderName) { return ReminderName::follow_baskets; }
static constexpr Order::Instruction last_of(Order::Instruction) {
  return Order::Instruction::accept;
}

// ---- earlier schemas

// How many members each struct had before payment terms, shows and resales.
namespace plain_members {
constexpr std::size_t placed = 4;
constexpr std::size_t payment_started = 4;
constexpr std::size_t start_payment = 3;
constexpr std::size_t payment = 6;
constexpr std::size_t state_before_payments = 6;
constexpr std::size_t state_with_returns = 8;
}  // namespace plain_members

template <std::size_t PaymentMembers>
struct PlainOrderState {
  Order::State value;
};
template <std::size_t PaymentMembers>
static void get(ByteReader& in, PlainOrderState<PaymentMembers>& old) {
  get_first(plain_members::state_before_payments, in, old.value);
  for (std::uint64_t left = in.varint(); left > 0 && in.ok(); --left)
    get_first(PaymentMembers, in, old.value.payments.emplace_back());
}
template <std::size_t PaymentMembers>
static Order::State lifted(PlainOrderState<PaymentMembers>&& old) {
  return std::move(old.value);
}

// In schema 1 of these two, a refusal had no code.
template <>
struct Earlier<Order::PaymentDeclined> : EarlierForms<FirstMembers<Order::PaymentDeclined, 3>> {};
template <>
struct Earlier<Order::State>
    : EarlierForms<PlainOrderState<5>, PlainOrderState<plain_members::payment>,
                   FirstMembers<Order::State, plain_members::state_with_returns>> {};

template <>
struct Earlier<Order::Placed> : EarlierForms<FirstMembers<Order::Placed, plain_members::placed>> {};
template <>
struct Earlier<Order::PaymentStarted>
    : EarlierForms<FirstMembers<Order::PaymentStarted, plain_members::payment_started>> {};
template <>
struct Earlier<Order::StartPayment>
    : EarlierForms<FirstMembers<Order::StartPayment, plain_members::start_payment>> {};

// A value that uses none of the later members is still written in the schema that every node reads.
// The content decides, not `cluster_version`: a leader may learn of the new version later than the
// node that sends it a command, and must not drop the terms.
//
// Every release that knows a later schema has chosen it by these rules. The readers therefore
// refuse a later schema whose content does not need it, so that a value has one encoding. Changing
// a rule would make stored records unreadable.

// The readers check the content before added fields are applied to it.
static_assert(!has_added_fields<PaymentTerms> && !has_added_fields<Intent>,
              "compare only the members that are not added fields");

static bool is_plain(const Order::Placed& event) { return !event.show && !event.resale; }
static bool is_plain(const Order::PaymentStarted& event) { return event.terms == PaymentTerms{}; }
static bool is_plain(const Order::StartPayment& command) { return command.terms == PaymentTerms{}; }

static std::uint8_t put_schema(ByteWriter& out, const Order::Placed& event) {
  if (!is_plain(event)) return put_declared_schema(out, event);
  put_first(plain_members::placed, out, event);
  return 1;
}
static std::uint8_t put_schema(ByteWriter& out, const Order::PaymentStarted& event) {
  if (!is_plain(event)) return put_declared_schema(out, event);
  put_first(plain_members::payment_started, out, event);
  return 1;
}
static std::uint8_t put_schema(ByteWriter& out, const Order::StartPayment& command) {
  if (!is_plain(command)) return put_declared_schema(out, command);
  put_first(plain_members::start_payment, out, command);
  return 1;
}

template <class T>
static bool get_plain_or_later(int schema, ByteReader& in, T& value) {
  if (!get_declared_schema(schema, in, value)) return false;
  if (schema > 1 && is_plain(value)) in.fail();
  return true;
}
static bool get_schema(int schema, ByteReader& in, Order::Placed& event) {
  return get_plain_or_later(schema, in, event);
}
static bool get_schema(int schema, ByteReader& in, Order::PaymentStarted& event) {
  return get_plain_or_later(schema, in, event);
}
static bool get_schema(int schema, ByteReader& in, Order::StartPayment& command) {
  return get_plain_or_later(schema, in, command);
}

static bool is_plain_payment(const Order::Payment& payment) {
  return payment.terms == PaymentTerms{} && payment.intent == Intent{} && payment.refunds.empty() &&
         payment.disputes.empty() && payment.reversed == Money{} && payment.recheck_at == 0;
}

static_assert(newest_schema<Order::State> == 4, "give the new schema a rule below");
// The oldest schema that holds the state, from 2 on.
static int schema_for(const Order::State& state) {
  if (state.show || state.resale || !state.resold.empty() || state.is_called_off) return 4;
  const auto& payments = state.payments;
  const bool are_plain = std::all_of(payments.begin(), payments.end(), is_plain_payment);
  return are_plain && state.returns.empty() ? 2 : 3;
}

static std::uint8_t put_schema(ByteWriter& out, const Order::State& state) {
  const int schema = schema_for(state);
  if (schema == 4) return put_declared_schema(out, state);
  if (schema == 3) {
    put_first(plain_members::state_with_returns, out, state);
    return 3;
  }
  put_first(plain_members::state_before_payments, out, state);
  out.varint(state.payments.size());
  for (const auto& payment : state.payments) put_first(plain_members::payment, out, payment);
  return 2;
}
static bool get_schema(int schema, ByteReader& in, Order::State& state) {
  if (!get_declared_schema(schema, in, state)) return false;
  if (schema > schema_for(state)) in.fail();
  return true;
}

USHER_CODEC(Order)

}  // namespace usher
