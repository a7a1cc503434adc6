#include "actors/market/migration/account_rewrite.hpp"

#include "actors/market/accounts/address_streams.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/once.hpp"
#include "actors/runtime/projections/page_of_rows.hpp"

namespace usher {
namespace {

void replace_payload(Record& record, NewRecord event) {
  record.schema = event.schema;
  record.payload = std::move(event.payload);
}

}  // namespace

AccountRewrite::AccountRewrite(const Journal& from) {
  const auto note = [this](const Email& address) {
    fingerprints_.insert(fingerprint_of({address.text}));
    return true;
  };
  // The index of streams may be damaged, and then the copy is what repairs the store.
  for (ShardNumber shard = 0; shard < from.shard_count(); ++shard)
    static_cast<void>(for_each_address_stream(from, shard, note));
}

std::expected<void, std::string> AccountRewrite::rewrite(Record& record) {
  if (record.stream.starts_with(stream_kind<RequestKey>)) rewrite_claim(record);
  const auto key = key_of<Account>(record.stream);
  if (!key || key->id()) return {};
  return rewrite_account(Email{key->text}, record);
}

void AccountRewrite::rewrite_claim(Record& record) const {
  auto event = decode_event<RequestKey>(record.type, record.schema, record.payload);
  auto* claimed = event ? std::get_if<RequestKey::Claimed>(&*event) : nullptr;
  if (!claimed || !fingerprints_.contains(claimed->fingerprint)) return;
  claimed->fingerprint = {};
  replace_payload(record, encode(*event));
}

std::expected<void, std::string> AccountRewrite::rewrite_account(const Email& address,
                                                                 Record& record) {
  auto event = decode_event<Account>(record.type, record.schema, record.payload);
  if (!event) return std::unexpected(std::string{words_of(event.error())});
  Stream& stream = streams_[address];
  stream.account = Account::evolve(&stream.account, *event);
  stream.last = record.version;
  const AccountKey key{stream.account.user};
  if (auto* signed_up = std::get_if<Account::SignedUp>(&*event)) {
    // The address could not find an account in another slot. No release draws such an id.
    const bool can_move = key.id() && slot_of(key) == slot_of_text(address.text);
    if (record.version == 1 ? can_move : stream.first != 0) stream.first = record.version;
    signed_up->email = signed_up->password_hash = "";
  }
  if (stream.first == 0) return {};
  if (auto* updated = std::get_if<Account::Updated>(&*event)) updated->new_hash.clear();
  record.stream = stream_of(key);
  record.version -= stream.first - 1;
  replace_payload(record, encode(*event));
  return {};
}

std::vector<StreamAppend> AccountRewrite::details() const {
  std::vector<StreamAppend> appends;
  for (const auto& [address, stream] : streams_) {
    const Account::State& account = stream.account;
    const std::string& email = account.closing ? account.closing->email : account.email;
    if (stream.first == 0 || (account.closed && email.empty())) continue;
    const Account::Event details = Account::DetailsSet{address.text, email, account.password_hash};
    appends.push_back(
        {stream_of(AccountKey{account.user}), stream.last - stream.first + 1, {encode(details)}});
  }
  return appends;
}

std::expected<bool, std::string> lacks_account_details(const Journal& journal) {
  bool lacks = false;
  const auto take = [&](const Row&, RowState<Account>&& found) {
    lacks = lacks || (!found.state.closed && !found.state.address);
  };
  const RowQuery rows{static_cast<std::uint8_t>(View::accounts_by_slot), {}, {}};
  if (!read_page_of<Account>(journal, rows, [&] { return lacks; }, take, ShardScan{}))
    return std::unexpected{std::string{"the accounts cannot be read"}};
  return lacks;
}

}  // namespace usher
