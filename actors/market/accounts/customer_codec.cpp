// Never change a list of fields: add a schema version (forms.hpp).
#include "actors/market/accounts/customer_codec.hpp"

#include "actors/market/core/event_codec.hpp"
#include "actors/market/core/shared_fields.hpp"
#include "actors/runtime/codec/stream_name.hpp"

namespace usher {

bool all_nodes_read_customer_records() {
  constexpr std::uint16_t version_of_customer_records = 12;
  return cluster_version >= version_of_customer_records;
}

// ---- mail

static auto fields(As<MailRequest> auto& x) {
  return std::tie(x.kind, x.to, x.about, x.title, x.amount, x.quantity, x.until);
}
static auto fields(As<Mail::Defer> auto& x) { return std::tie(x.error); }
static auto fields(As<Mail::Finish> auto& x) { return std::tie(x.outcome); }
static auto fields(As<Mail::Queued> auto& x) { return std::tie(x.request, x.at); }
static auto fields(As<Mail::Deferred> auto& x) { return std::tie(x.error, x.due); }
static auto fields(As<Mail::Finished> auto& x) { return std::tie(x.outcome); }
static auto fields(As<Mail::State> auto& x) {
  return std::tie(x.request, x.queued_at, x.due, x.attempts, x.error, x.outcome);
}

template <>
struct RecordForm<Mail::Defer> : CommandNumber<1> {};
template <>
struct RecordForm<Mail::Finish> : CommandNumber<2> {};
template <>
struct RecordForm<Mail::Queued> : RecordNumber<RecordType::mail_queued> {};
template <>
struct RecordForm<Mail::Deferred> : RecordNumber<RecordType::mail_deferred> {};
template <>
struct RecordForm<Mail::Finished> : RecordNumber<RecordType::mail_finished> {};

std::string stream_of(const MailId& id) { return stream_name(stream_kind<Mail>, id.bytes()); }
template <>
std::optional<MailId> key_of<Mail>(std::string_view stream) {
  return id_of_stream<MailId>(stream_kind<Mail>, stream);
}
std::string encode_state(const Mail::State& state) { return encode_state_fields(state); }
template <>
tl::expected<Mail::State, CodecError> decode_state<Mail>(std::string_view bytes) {
  return decode_state_fields<Mail::State>(bytes);
}
std::string encode_command(const Mail::Command& command) { return encode_command_fields(command); }
template <>
tl::expected<Mail::Command, CodecError> decode_command<Mail>(std::string_view bytes) {
  return decode_command_fields<Mail::Command>(bytes);
}
NewRecord encode(const Mail::Event& event) { return encode_event(event); }
template <>
tl::expected<Mail::Event, CodecError> decode_event<Mail>(std::uint16_t type, std::uint16_t schema,
                                                         std::string_view payload) {
  return decode_any(std::type_identity<Mail::Event>{}, type, schema, payload);
}

// ---- audit entries

static auto fields(As<AuditEntry::State> auto& x) {
  return std::tie(x.action, x.target, x.reason, x.client, x.at);
}
static auto fields(As<AuditEntry::Record> auto& x) { return std::tie(x.entry); }
static auto fields(As<AuditEntry::Recorded> auto& x) { return std::tie(x.entry); }

template <>
struct RecordForm<AuditEntry::Record> : CommandNumber<1> {};
template <>
struct RecordForm<AuditEntry::Recorded> : RecordNumber<RecordType::audit_recorded> {};

std::string stream_of(const AuditId& id) {
  return stream_name(stream_kind<AuditEntry>, id.bytes());
}
template <>
std::optional<AuditId> key_of<AuditEntry>(std::string_view stream) {
  return id_of_stream<AuditId>(stream_kind<AuditEntry>, stream);
}
std::string encode_state(const AuditEntry::State& state) { return encode_state_fields(state); }
template <>
tl::expected<AuditEntry::State, CodecError> decode_state<AuditEntry>(std::string_view bytes) {
  return decode_state_fields<AuditEntry::State>(bytes);
}
std::string encode_command(const AuditEntry::Command& command) {
  return encode_command_fields(command);
}
template <>
tl::expected<AuditEntry::Command, CodecError> decode_command<AuditEntry>(std::string_view bytes) {
  return decode_command_fields<AuditEntry::Command>(bytes);
}
NewRecord encode(const AuditEntry::Event& event) { return encode_event(event); }
template <>
tl::expected<AuditEntry::Event, CodecError> decode_event<AuditEntry>(std::uint16_t type,
                                                                     std::uint16_t schema,
                                                                     std::string_view payload) {
  return decode_any(std::type_identity<AuditEntry::Event>{}, type, schema, payload);
}

// ---- waiting rooms

static auto fields(As<WaitingRoom::Rules> auto& x) {
  return std::tie(x.shoppers_max, x.per_second, x.grace_ms, x.admission_ms, x.created_at,
                  x.opens_at, x.is_selling);
}
static auto fields(As<WaitingRoom::Place> auto& x) { return std::tie(x.stage, x.arrival, x.until); }
static auto fields(As<WaitingRoom::Visit> auto& x) {
  return std::tie(x.action, x.visitor, x.claimed, x.rules);
}
static auto fields(As<WaitingRoom::State> auto& x) {
  return std::tie(x.place, x.position, x.wait_ms, x.poll_ms, x.waiting, x.shopping);
}

template <>
struct RecordForm<WaitingRoom::Visit> : CommandNumber<1> {};

std::string stream_of(const RoomId& id) {
  return stream_name(stream_kind<WaitingRoom>, id.bytes());
}
template <>
std::optional<RoomId> key_of<WaitingRoom>(std::string_view stream) {
  return id_of_stream<RoomId>(stream_kind<WaitingRoom>, stream);
}
std::string encode_state(const WaitingRoom::State& state) { return encode_state_fields(state); }
template <>
tl::expected<WaitingRoom::State, CodecError> decode_state<WaitingRoom>(std::string_view bytes) {
  return decode_state_fields<WaitingRoom::State>(bytes);
}
std::string encode_command(const WaitingRoom::Command& command) {
  return encode_command_fields(command);
}
template <>
tl::expected<WaitingRoom::Command, CodecError> decode_command<WaitingRoom>(std::string_view bytes) {
  return decode_command_fields<WaitingRoom::Command>(bytes);
}

}  // namespace usher
