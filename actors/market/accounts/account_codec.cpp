// The stored form of accounts. Never change a list of event fields: add a schema version
// (forms.hpp).
#include "actors/market/core/event_codec.hpp"
#include "actors/market/core/shared_fields.hpp"
#include "actors/runtime/codec/forms.hpp"

namespace usher {

static auto fields(As<Account::SignedUp> auto& x) {
  return std::tie(x.user, x.email, x.password_hash, x.at);
}
static auto fields(As<Account::SignedOut> auto& x) {
  return std::tie(x.user, x.session_version, x.at);
}
static auto fields(As<Account::State> auto& x) {
  return std::tie(x.user, x.email, x.password_hash, x.created_at, x.session_version, x.confirmed,
                  x.blocked, x.closed, x.was_closed, x.confirmations_requested, x.resets_requested);
}
static auto fields(As<Account::Updated> auto& x) { return std::tie(x.change, x.new_hash, x.at); }

// ---- schema 2: before accounts could be confirmed, blocked or closed

struct AccountStateV2 {
  UserId user;
  std::string email;
  std::string password_hash;
  TimeMs created_at = 0;
  std::uint64_t session_version = 0;
};
static auto fields(As<AccountStateV2> auto& x) {
  return std::tie(x.user, x.email, x.password_hash, x.created_at, x.session_version);
}
static Account::State lifted(AccountStateV2 old) {
  return {std::move(old.user), std::move(old.email), std::move(old.password_hash), old.created_at,
          old.session_version};
}
static AccountStateV2 lowered(const Account::State& account) {
  return {account.user, account.email, account.password_hash, account.created_at,
          account.session_version};
}

// ---- schema 1: before anybody could sign out everywhere

struct AccountStateV1 {  // not in a nameless namespace: fields() is found by its own
  UserId user;
  std::string email;
  std::string password_hash;
  TimeMs created_at = 0;
};
static auto fields(As<AccountStateV1> auto& x) {
  return std::tie(x.user, x.email, x.password_hash, x.created_at);
}
static AccountStateV2 lifted(AccountStateV1 old) {
  return {std::move(old.user), std::move(old.email), std::move(old.password_hash), old.created_at,
          0};
}
template <>
struct Earlier<Account::State> : EarlierForms<AccountStateV1, AccountStateV2> {
  static constexpr std::uint16_t since = 12;
};

template <>
struct RecordForm<Account::Updated> : RecordNumber<RecordType::account_updated> {};

template <>
struct RecordForm<Account::SignedUp> : RecordNumber<RecordType::account_signed_up> {};

template <>
struct RecordForm<Account::SignedOut> : RecordNumber<RecordType::account_signed_out> {};

NewRecord encode(const Account::Event& event) { return encode_event(event); }

template <>
tl::expected<Account::Event, CodecError> decode_event<Account>(std::uint16_t type,
                                                               std::uint16_t schema,
                                                               std::string_view payload) {
  return decode_any(std::type_identity<Account::Event>{}, type, schema, payload);
}

// This node may learn of an upgrade after another has sent it an Update, which must not be lost.
std::string encode_state(const Account::State& state) {
  if (lifted(lowered(state)) == state) return encode_state_fields(state);
  ByteWriter out;
  put(out.u8(newest_schema<Account::State>), state);
  return out.take();
}

template <>
tl::expected<Account::State, CodecError> decode_state<Account>(std::string_view bytes) {
  return decode_state_fields<Account::State>(bytes);
}

// ---- commands: never use a number again

static auto fields(As<Account::SignUp> auto& x) {
  return std::tie(x.user, x.email, x.password_hash);
}
static auto fields(As<Account::SignOut> auto& x) { return std::tie(x.user, x.session_version); }
static auto fields(As<Account::Update> auto& x) {
  return std::tie(x.user, x.change, x.checked_hash, x.new_hash);
}

template <>
struct RecordForm<Account::SignUp> : CommandNumber<1> {};
template <>
struct RecordForm<Account::SignOut> : CommandNumber<2> {};
template <>
struct RecordForm<Account::Update> : CommandNumber<3> {};

std::string encode_command(const Account::Command& command) {
  return encode_command_fields(command);
}

template <>
tl::expected<Account::Command, CodecError> decode_command<Account>(std::string_view bytes) {
  return decode_command_fields<Account::Command>(bytes);
}

}  // namespace usher
