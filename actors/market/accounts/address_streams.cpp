#include "actors/market/accounts/address_streams.hpp"

#include "actors/market/core/codec.hpp"
#include "persistence/key_layout.hpp"

namespace usher {

bool for_each_address_stream(const Journal& journal, ShardNumber shard,
                             const std::function<bool(const Email&)>& visit) {
  const auto moment = journal.store().moment();
  KeyRange rest = keys::all_with(keys::shard_prefix(shard));
  auto cursor = moment->scan(Family::streams, rest);
  while (cursor->valid()) {
    const auto key = keys::read_stream_key(cursor->key());
    if (!key) return false;
    const auto account = key_of<Account>(key->stream);
    if (!account) {
      // Streams are grouped by the length of their names: skip to the next group of accounts.
      const std::string group = ByteWriter{}.u16(shard).varint(key->stream.size()).take();
      rest.lower = group + stream_kind<Account>;
      if (cursor->key() > rest.lower) rest.lower = keys::behind(group);
      cursor = moment->scan(Family::streams, rest);
      continue;
    }
    if (key->version == 1 && !account->id() && !visit(Email{account->text})) return true;
    cursor->next();
  }
  return !cursor->error();
}

}  // namespace usher
