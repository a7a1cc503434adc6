// The stored form of sellers. Never change a list of fields: add a schema version (forms.hpp).
#include "actors/market/core/event_codec.hpp"
#include "actors/market/sales/payment_fields.hpp"

namespace usher {

static auto fields(As<PayoutAccount> auto& x) { return std::tie(x.mode, x.id, x.ready); }
static auto fields(As<Seller::RecordAccount> auto& x) { return std::tie(x.account); }
static auto fields(As<Seller::AccountRecorded> auto& x) { return std::tie(x.account); }
static auto fields(As<Seller::State> auto& x) { return std::tie(x.accounts); }

template <>
struct RecordForm<Seller::AccountRecorded> : RecordNumber<RecordType::seller_account_recorded> {};
template <>
struct RecordForm<Seller::RecordAccount> : CommandNumber<1> {};

NewRecord encode(const Seller::Event& event) { return encode_event(event); }

template <>
tl::expected<Seller::Event, CodecError> decode_event<Seller>(std::uint16_t type,
                                                             std::uint16_t schema,
                                                             std::string_view payload) {
  return decode_any(std::type_identity<Seller::Event>{}, type, schema, payload);
}

std::string encode_state(const Seller::State& state) { return encode_state_fields(state); }

template <>
tl::expected<Seller::State, CodecError> decode_state<Seller>(std::string_view bytes) {
  return decode_state_fields<Seller::State>(bytes);
}

std::string encode_command(const Seller::Command& command) {
  return encode_command_fields(command);
}

template <>
tl::expected<Seller::Command, CodecError> decode_command<Seller>(std::string_view bytes) {
  return decode_command_fields<Seller::Command>(bytes);
}

}  // namespace usher
