// The stored form of orders. Never change a list of event fields: add a schema version (forms.hpp).
#include <algorithm>

#include "actors/market/core/event_codec.hpp"
#include "actors/market/sales/payment_fields.hpp"
#include "actors/runtime/codec/forms.hpp"

namespace usher {

static constexpr Order::Status last_of(Order::Status) { return Order::Status::cancelled; }
static constexpr Order::Reason last_of(Order::Reason) { return Order::Reason::show_cancelled; }
static constexpr Order::PaymentStatus last_of(Order::PaymentStatus) {
  return Order::PaymentStatus::written_off;
}
static constexpr Order::Verdict last_of(Order::Verdict) { return Order::Verdict::refunded; }

static auto fields(As<Order::Bought> auto& x) {
  return std::tie(x.id, x.title, x.price, x.version);
}
static auto fields(As<OrderedSeat> auto& x) {
  return std::tie(x.ticket, x.price, x.category, x.section, x.row, x.number, x.capacity);
}
static auto fields(As<OrderedShow> auto& x) {
  return std::tie(x.id, x.seller, x.seats, x.limit_per_buyer, x.is_offer);
}
static auto fields(As<OrderedResale> auto& x) {
  return std::tie(x.seller, x.reseller, x.by_payout);
}
static auto fields(As<TicketResale> auto& x) {
  return std::tie(x.ticket, x.to, x.price, x.by_payout, x.at);
}
static auto fields(As<Order::TicketResold> auto& x) { return std::tie(x.buyer, x.resale); }
static auto fields(As<Order::CalledOff> auto& x) { return std::tie(x.buyer); }
static auto fields(As<Order::Placed> auto& x) {
  return std::tie(x.ticket, x.buyer, x.at, x.deadline, x.show, x.resale);
}
static auto fields(As<Order::PaymentStarted> auto& x) {
  return std::tie(x.buyer, x.payment, x.token, x.at, x.terms);
}
static auto fields(As<Order::PaymentDeclined> auto& x) {
  return std::tie(x.buyer, x.payment, x.reason, x.code);
}
static auto fields(As<Order::Paid> auto& x) { return std::tie(x.buyer, x.payment, x.charge, x.at); }
static auto fields(As<Order::Cancelled> auto& x) {
  return std::tie(x.buyer, x.ticket, x.reason, x.at);
}
static auto fields(As<Order::RefundDue> auto& x) {
  return std::tie(x.buyer, x.payment, x.charge, x.at);
}
static auto fields(As<Order::Refunded> auto& x) { return std::tie(x.buyer, x.payment); }
static auto fields(As<Order::RefundRefused> auto& x) {
  return std::tie(x.buyer, x.payment, x.reason, x.at);
}
static auto fields(As<Order::OperatorSettled> auto& x) {
  return std::tie(x.buyer, x.payment, x.verdict, x.note, x.at);
}
static auto fields(As<Order::IntentChanged> auto& x) {
  return std::tie(x.buyer, x.payment, x.intent);
}
static auto fields(As<Order::RefundChanged> auto& x) {
  return std::tie(x.buyer, x.payment, x.refund);
}
static auto fields(As<Order::DisputeChanged> auto& x) {
  return std::tie(x.buyer, x.payment, x.dispute);
}
static auto fields(As<Order::TransferReversed> auto& x) {
  return std::tie(x.buyer, x.payment, x.reversed);
}
static auto fields(As<Order::TicketReturned> auto& x) { return std::tie(x.buyer, x.returned); }
static auto fields(As<Order::RecheckScheduled> auto& x) {
  return std::tie(x.buyer, x.payment, x.due);
}

static auto fields(As<Order::Payment> auto& x) {
  return std::tie(x.id, x.status, x.token, x.detail, x.at, x.code, x.terms, x.intent, x.refunds,
                  x.disputes, x.reversed, x.recheck_at);
}
static auto fields(As<Order::State> auto& x) {
  return std::tie(x.ticket, x.buyer, x.status, x.placed_at, x.deadline, x.ended_at, x.payments,
                  x.returns, x.show, x.resale, x.resold, x.is_called_off);
}

// ---- schema 1: before a refusal had a code

struct OrderPaymentDeclinedV1 {  // not in a nameless namespace: fields() is found by their own
  UserId buyer;
  PaymentId payment;
  std::string reason;
};
struct OrderPaymentV1 {
  PaymentId id;
  Order::PaymentStatus status = Order::PaymentStatus::started;
  std::string token;
  std::string detail;
  TimeMs at = 0;
};
struct OrderStateV1 {
  Order::State state;  // but for its payments
  std::vector<OrderPaymentV1> payments;
};

static auto fields(As<OrderPaymentDeclinedV1> auto& x) {
  return std::tie(x.buyer, x.payment, x.reason);
}
static auto fields(As<OrderPaymentV1> auto& x) {
  return std::tie(x.id, x.status, x.token, x.detail, x.at);
}
static auto fields(As<OrderStateV1> auto& x) {
  auto& order = x.state;
  return std::tie(order.ticket, order.buyer, order.status, order.placed_at, order.deadline,
                  order.ended_at, x.payments);
}

static Order::PaymentDeclined lifted(OrderPaymentDeclinedV1 old) {
  return {std::move(old.buyer), old.payment, std::move(old.reason), {}};
}
static Order::State lifted(OrderStateV1 old) {
  for (auto& each : old.payments)
    old.state.payments.push_back(
        {each.id, each.status, std::move(each.token), std::move(each.detail), each.at, {}});
  return std::move(old.state);
}

// ---- before terms, intents and refunds of sales
// A value that uses none of them is still written in this form, which every node reads. The content
// decides, not `cluster_version`: a leader may learn of the new version later than the node that
// sends it a command, and must not drop the terms.

struct OrderPaymentStartedV1 {
  Order::PaymentStarted event;
};
struct OrderStartPaymentV1 {
  Order::StartPayment command;
};
struct OrderPaymentV2 {
  Order::Payment payment;
};
struct OrderStateV2 {
  Order::State state;  // without its payments
  std::vector<OrderPaymentV2> payments;
};

static auto plain_fields(As<Order::PaymentStarted> auto& x) {
  return std::tie(x.buyer, x.payment, x.token, x.at);
}
static auto plain_fields(As<Order::StartPayment> auto& x) {
  return std::tie(x.payment, x.payer, x.token);
}
static auto plain_fields(As<Order::Payment> auto& x) {
  return std::tie(x.id, x.status, x.token, x.detail, x.at, x.code);
}
static auto plain_fields(As<Order::State> auto& x) {
  return std::tie(x.ticket, x.buyer, x.status, x.placed_at, x.deadline, x.ended_at);
}

static auto fields(As<OrderPaymentStartedV1> auto& x) { return plain_fields(x.event); }
static auto fields(As<OrderStartPaymentV1> auto& x) { return plain_fields(x.command); }
static auto fields(As<OrderPaymentV2> auto& x) { return plain_fields(x.payment); }
static auto fields(As<OrderStateV2> auto& x) {
  return std::tuple_cat(plain_fields(x.state), std::tie(x.payments));
}

static Order::PaymentStarted lifted(OrderPaymentStartedV1 old) { return std::move(old.event); }
static Order::StartPayment lifted(OrderStartPaymentV1 old) { return std::move(old.command); }
static Order::State lifted(OrderStateV2 old) {
  for (auto& each : old.payments) old.state.payments.push_back(std::move(each.payment));
  return std::move(old.state);
}

// ---- before shows and resales: likewise

struct OrderPlacedV1 {
  Order::Placed event;
};
struct OrderStateV3 {
  Order::State state;
};

static auto plain_fields(As<Order::Placed> auto& x) {
  return std::tie(x.ticket, x.buyer, x.at, x.deadline);
}
static auto fields(As<OrderPlacedV1> auto& x) { return plain_fields(x.event); }
static auto fields(As<OrderStateV3> auto& x) {
  return std::tuple_cat(plain_fields(x.state), std::tie(x.state.payments, x.state.returns));
}
static Order::Placed lifted(OrderPlacedV1 old) { return std::move(old.event); }
static Order::State lifted(OrderStateV3 old) { return std::move(old.state); }

template <class T>
static void put_plain(ByteWriter& out, const T& value) {
  std::apply([&](const auto&... field) { (put(out, field), ...); }, plain_fields(value));
}

static bool is_plain_payment(const Order::Payment& payment) {
  return payment.terms == PaymentTerms{} && payment.intent == Intent{} && payment.refunds.empty() &&
         payment.disputes.empty() && payment.reversed == Money{} && payment.recheck_at == 0;
}

bool all_nodes_read_payment_terms() {
  constexpr std::uint16_t version_of_payment_terms = 12;
  return cluster_version >= version_of_payment_terms;
}

template <>
struct Earlier<Order::PaymentStarted> : EarlierForms<OrderPaymentStartedV1> {};
template <>
struct Earlier<Order::StartPayment> : EarlierForms<OrderStartPaymentV1> {};
template <>
struct Earlier<Order::PaymentDeclined> : EarlierForms<OrderPaymentDeclinedV1> {};
template <>
struct Earlier<Order::State> : EarlierForms<OrderStateV1, OrderStateV2, OrderStateV3> {};
template <>
struct Earlier<Order::Placed> : EarlierForms<OrderPlacedV1> {};

template <>
struct RecordForm<Order::Placed> : RecordNumber<RecordType::order_placed> {};
template <>
struct RecordForm<Order::PaymentStarted> : RecordNumber<RecordType::order_payment_started> {};
template <>
struct RecordForm<Order::PaymentDeclined> : RecordNumber<RecordType::order_payment_declined> {};
template <>
struct RecordForm<Order::Paid> : RecordNumber<RecordType::order_paid> {};
template <>
struct RecordForm<Order::Cancelled> : RecordNumber<RecordType::order_cancelled> {};
template <>
struct RecordForm<Order::RefundDue> : RecordNumber<RecordType::order_refund_due> {};
template <>
struct RecordForm<Order::Refunded> : RecordNumber<RecordType::order_refunded> {};
template <>
struct RecordForm<Order::RefundRefused> : RecordNumber<RecordType::order_refund_refused> {};
template <>
struct RecordForm<Order::OperatorSettled> : RecordNumber<RecordType::order_operator_settled> {};
template <>
struct RecordForm<Order::IntentChanged> : RecordNumber<RecordType::order_intent_changed> {};
template <>
struct RecordForm<Order::RefundChanged> : RecordNumber<RecordType::order_refund_changed> {};
template <>
struct RecordForm<Order::DisputeChanged> : RecordNumber<RecordType::order_dispute_changed> {};
template <>
struct RecordForm<Order::TransferReversed> : RecordNumber<RecordType::order_transfer_reversed> {};
template <>
struct RecordForm<Order::TicketReturned> : RecordNumber<RecordType::order_ticket_returned> {};
template <>
struct RecordForm<Order::RecheckScheduled> : RecordNumber<RecordType::order_recheck_scheduled> {};
template <>
struct RecordForm<Order::TicketResold> : RecordNumber<RecordType::order_ticket_resold> {};
template <>
struct RecordForm<Order::CalledOff> : RecordNumber<RecordType::order_called_off> {};

NewRecord encode(const Order::Event& event) {
  const auto* placed = std::get_if<Order::Placed>(&event);
  if (placed && !placed->show && !placed->resale) {
    ByteWriter plain;
    put_plain(plain, *placed);
    return {static_cast<std::uint16_t>(RecordType::order_placed), /*schema=*/1, plain.take()};
  }
  const auto* started = std::get_if<Order::PaymentStarted>(&event);
  if (!started || started->terms != PaymentTerms{}) return encode_event(event);
  ByteWriter out;
  put_plain(out, *started);
  return {static_cast<std::uint16_t>(RecordType::order_payment_started), /*schema=*/1, out.take()};
}

template <>
tl::expected<Order::Event, CodecError> decode_event<Order>(std::uint16_t type, std::uint16_t schema,
                                                           std::string_view payload) {
  return decode_any(std::type_identity<Order::Event>{}, type, schema, payload);
}

std::string encode_state(const Order::State& state) {
  const auto& payments = state.payments;
  if (state.show || state.resale || !state.resold.empty() || state.is_called_off)
    return encode_state_fields(state);
  ByteWriter out;
  if (!state.returns.empty() || !std::all_of(payments.begin(), payments.end(), is_plain_payment)) {
    out.u8(3);  // OrderStateV3
    put_plain(out, state);
    put(out, payments);
    put(out, state.returns);
    return out.take();
  }
  out.u8(2);  // OrderStateV2
  put_plain(out, state);
  out.varint(payments.size());
  for (const auto& payment : payments) put_plain(out, payment);
  return out.take();
}

template <>
tl::expected<Order::State, CodecError> decode_state<Order>(std::string_view bytes) {
  return decode_state_fields<Order::State>(bytes);
}

// ---- commands: never use a number again

static constexpr ReminderName last_of(ReminderName) { return ReminderName::recheck; }

static auto fields(As<Order::StartPayment> auto& x) {
  return std::tie(x.payment, x.payer, x.token, x.terms);
}
static auto fields(As<Order::Captured> auto& x) { return std::tie(x.charge); }
static auto fields(As<Order::Refused> auto& x) { return std::tie(x.reason, x.code); }
static auto fields(As<Order::SettlePayment> auto& x) { return std::tie(x.payment, x.outcome); }
static auto fields(As<Order::SettleRefund> auto& x) { return std::tie(x.payment, x.refusal); }
static auto fields(As<Order::SettleByOperator> auto& x) {
  return std::tie(x.payment, x.verdict, x.charge, x.note);
}
static auto fields(As<Order::LetGo> auto& x) { return std::tie(x.payment, x.at_once); }
static auto fields(As<Order::Cancel> auto& x) { return std::tie(x.by); }
static auto fields(As<Order::Remind> auto& x) { return std::tie(x.name); }
static auto fields(As<Order::Observe> auto& x) {
  return std::tie(x.payment, x.endpoint, x.report, x.refund);
}
static auto fields(As<Order::RequestRefund> auto& x) {
  return std::tie(x.refund, x.by_operator, x.tickets, x.relist);
}
static auto fields(As<Order::Place> auto& x) {
  return std::tie(x.ticket, x.buyer, x.deadline, x.show);
}
static auto fields(As<Order::CallOff> auto&) { return std::tie(); }
static auto fields(As<Order::ChargeNotFound> auto& x) {
  return std::tie(x.payment, x.interval_ms_min);
}

template <>
struct RecordForm<Order::StartPayment> : CommandNumber<1> {};
template <>
struct RecordForm<Order::SettlePayment> : CommandNumber<2> {};
template <>
struct RecordForm<Order::SettleRefund> : CommandNumber<3> {};
template <>
struct RecordForm<Order::SettleByOperator> : CommandNumber<4> {};
template <>
struct RecordForm<Order::Cancel> : CommandNumber<5> {};
template <>
struct RecordForm<Order::Remind> : CommandNumber<6> {};
template <>
struct RecordForm<Order::LetGo> : CommandNumber<7> {};
template <>
struct RecordForm<Order::Observe> : CommandNumber<8> {};
template <>
struct RecordForm<Order::RequestRefund> : CommandNumber<9> {};
template <>
struct RecordForm<Order::ChargeNotFound> : CommandNumber<10> {};
template <>
struct RecordForm<Order::Place> : CommandNumber<11> {};
template <>
struct RecordForm<Order::NoteResale> : CommandNumber<12> {};
template <>
struct RecordForm<Order::CallOff> : CommandNumber<13> {};

std::string encode_command(const Order::Command& command) {
  const auto* start = std::get_if<Order::StartPayment>(&command);
  if (!start || start->terms != PaymentTerms{}) return encode_command_fields(command);
  ByteWriter out;
  out.u16(RecordForm<Order::StartPayment>::type).u16(1);  // OrderStartPaymentV1
  put_plain(out, *start);
  return out.take();
}

template <>
tl::expected<Order::Command, CodecError> decode_command<Order>(std::string_view bytes) {
  return decode_command_fields<Order::Command>(bytes);
}

}  // namespace usher
