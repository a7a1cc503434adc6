#include "actors/market/admission/key_ring.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/admission/admission_hosting.hpp"
#include "actors/market/admission/ticket_code.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"
#include "base/bytes.hpp"

namespace usher {
namespace key_ring {
namespace {

constexpr std::string_view news_prefix = "ticket-keys:";

// Other data may be encrypted under the same data key.
std::string secret_from(const std::string& data_key) {
  return hmac_of(data_key, "usher: seeds of signing keys");
}

KeyRing::Counts counts_of(const TicketKeys::State& ring) {
  KeyRing::Counts counts;
  for (const SigningKey& key : ring.keys) {
    if (key.revoked) continue;
    if (!key.sealed_seed) ++counts.unencrypted;
    if (!key.has_seed()) ++counts.unreadable;
  }
  return counts;
}

}  // namespace
}  // namespace key_ring

KeyRing::KeyRing(RemoteQueries& queries, std::vector<std::string> data_keys)
    : queries_(queries),
      data_keys_(std::move(data_keys)),
      shard_(queries.runtime().shards.shard_of(slot_of(TicketKeysId{}))) {}

TicketKeys::State KeyRing::decrypted(TicketKeys::State keys,
                                     std::span<const std::string> data_keys) {
  for (SigningKey& key : keys.keys) {
    if (!key.sealed_seed) continue;
    for (const std::string& data_key : data_keys) {
      const auto seed = unseal(key_ring::secret_from(data_key), *key.sealed_seed);
      if (seed && seed->size() == key.seed.size())
        std::copy(seed->begin(), seed->end(), key.seed.begin());
    }
  }
  return keys;
}

bool KeyRing::opens_stored_keys(const Journal& journal, std::span<const std::string> data_keys) {
  const ShardNumber shard = ShardMap{journal.shard_count()}.shard_of(slot_of(TicketKeysId{}));
  if (!journal.holds(shard)) return true;
  const auto stored = stored_aggregate<TicketKeys>(journal, shard, {});
  return !stored || !stored->state ||
         key_ring::counts_of(decrypted(*stored->state, data_keys)).unreadable == 0;
}

Seen<TicketKeys> KeyRing::learn(const Seen<TicketKeys>& stored, Steady::time_point expires) {
  const std::lock_guard lock{mutex_};
  expires_ = std::max(expires_, expires);
  if (stored.version <= stored_.version) return copy_;
  stored_ = stored;
  copy_ = {stored.version,
           std::make_shared<const TicketKeys::State>(decrypted(*stored.state, data_keys_))};
  if (const auto& log = queries_.runtime().log;
      log && key_ring::counts_of(*copy_.state).unreadable > 0)
    log("USHER_DATA_KEY does not decrypt a signing key, so this node can scan its tickets but not "
        "show or mail them: add the data key that it was created with");
  return copy_;
}

Task<Seen<TicketKeys>> KeyRing::get(bool may_be_cached, TimeMs deadline) {
  // The runtime's steady clock, which a simulation controls.
  const auto& forwarding = queries_.runtime().forwarding;
  const auto asked_at = forwarding
                            ? Steady::time_point{std::chrono::milliseconds{forwarding->steady_ms()}}
                            : Steady::now();
  std::unique_lock lock{mutex_};
  const Seen<TicketKeys> last = copy_;
  const bool is_recent = asked_at < expires_;
  lock.unlock();
  if (may_be_cached && is_recent && last.state) co_return last;
  const auto ring = co_await attempt(usher::get<TicketKeys>(queries_.door(), {}, deadline));
  if (ring) co_return learn(*ring, asked_at + std::chrono::milliseconds{lag_ms_max});
  const Runtime& runtime = queries_.runtime();
  if (std::holds_alternative<Rejection>(ring.error().why)) {
    const TicketKeys::Command add =
        TicketKeys::Add{new_signing_key(runtime.clock.now_ms()), /*only_as_first=*/true};
    co_return co_await change(add, deadline);
  }
  // No key can be revoked without that shard either.
  const bool is_silent = runtime.directory.is_placed() && runtime.leaders[shard_] == 0;
  if (is_silent && last.state) co_return last;
  co_return ring;
}

Task<Seen<TicketKeys>> KeyRing::change(TicketKeys::Command command, TimeMs deadline) {
  auto* add = std::get_if<TicketKeys::Add>(&command);
  if (add && !data_keys_.empty()) {
    auto& seed = add->key.seed;
    std::string sealed =
        seal(key_ring::secret_from(data_keys_.front()), std::string{seed.begin(), seed.end()});
    if (sealed.empty()) co_return failed_with(Failure::unavailable);
    add->key.sealed_seed = std::move(sealed);
    seed = {};
  }
  const AskOptions options{deadline, {}};
  const auto ring =
      co_await usher::ask<TicketKeys>(queries_.door(), {}, std::move(command), options);
  co_return learn(ring);
}

void KeyRing::refresh() {
  const Runtime& runtime = queries_.runtime();
  if (runtime.journal.holds(shard_))
    if (const auto here = stored_aggregate<TicketKeys>(runtime.journal, shard_, {});
        here && here->state)
      learn(*here);
  if (!runtime.directory.is_placed()) return;
  if (runtime.leaders[shard_] != 0) {
    // This also creates the first key, before an outage could prevent that.
    if (!runtime.journal.holds(shard_))
      get(/*may_be_cached=*/false, runtime.clock.now_ms() + lag_ms_max).start([](const auto&) {});
    return;
  }
  std::unique_lock lock{mutex_};
  const Seen<TicketKeys> stored = stored_;
  lock.unlock();
  if (!stored.state) return;
  ByteWriter news;
  news.raw(key_ring::news_prefix).varint(stored.version).text(encode_state(*stored.state));
  runtime.forwarding->tell_others(news.take());
}

void KeyRing::replace_plain_signer() {
  std::unique_lock lock{mutex_};
  const bool is_plain = copy_.state && !copy_.state->keys.back().sealed_seed;
  lock.unlock();
  if (!is_plain) return;
  const TimeMs soon = queries_.runtime().clock.now_ms() + lag_ms_max;
  const TicketKeys::Add add{.key = new_signing_key(soon), .only_after_plain = true};
  change(add, soon).start([](const auto&) {});
}

bool KeyRing::hear(std::string_view news) {
  if (!news.starts_with(key_ring::news_prefix)) return false;
  ByteReader in{news.substr(key_ring::news_prefix.size())};
  const Version version = in.varint();
  auto keys = decode_state<TicketKeys>(in.text());
  if (in.done() && keys && !keys->keys.empty())
    learn({version, std::make_shared<const TicketKeys::State>(*std::move(keys))});
  return true;
}

bool KeyRing::can_sign(TimeMs now) const {
  const std::lock_guard lock{mutex_};
  return !copy_.state || copy_.state->signer_of(CodeId::draw(now * 1'000, 0, 0)).has_seed();
}

KeyRing::Counts KeyRing::counts() const {
  const std::lock_guard lock{mutex_};
  return copy_.state ? key_ring::counts_of(*copy_.state) : Counts{};
}

template struct Compiled<TicketKeys>;

}  // namespace usher
