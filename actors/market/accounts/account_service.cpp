#include "actors/market/accounts/account_service.hpp"

#include "actors/market/accounts/account_hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "persistence/key_layout.hpp"

namespace usher {

namespace account_detail {
namespace {

// A user id has the slot of its address, so only names with that slot are read. An index would
// lack the accounts that earlier releases stored.
struct AccountOf {
  static constexpr QueryId id = QueryNumber::account_of;
  using Item = AccountRow;
  OrderId user;  // user ids have this form

  ListPlan plan(const Runtime& runtime) const {
    return {runtime.lists, "accounts", 1, keys_ascending, runtime.shards.shard_of(user.slot())};
  }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const ShardNumber shard = runtime.shards.shard_of(user.slot());
    if (!scan.covers(shard)) return failed_with(Failure::unavailable);
    const auto moment = runtime.journal.store().moment();
    KeyRange rest = keys::all_with(keys::shard_prefix(shard));
    auto cursor = moment->scan(Family::streams, rest);
    while (cursor->valid()) {
      const auto key = keys::read_stream_key(cursor->key());
      if (!key) return failed_with(Failure::unavailable);
      if (!key->stream.starts_with(stream_kind<Account>)) {
        // Streams are grouped by the length of their names: skip to the next group of accounts.
        const std::string group = ByteWriter{}.u16(shard).varint(key->stream.size()).take();
        rest.lower = group + stream_kind<Account>;
        if (cursor->key() > rest.lower) rest.lower = keys::behind(group);
        cursor = moment->scan(Family::streams, rest);
        continue;
      }
      if (key->version == 1 && slot_of_text(key->stream.substr(1)) == user.slot()) {
        const Email name = *key_of<Account>(key->stream);
        const auto account = stored_aggregate<Account>(runtime.journal, shard, name);
        if (!account || !account->state) return failed_with(Failure::unavailable);
        if (account->state->user.text == user.hex()) {
          scan.add_entry({});
          return Page<Item>{{Item{name, account->version, *account->state}}, {}};
        }
      }
      cursor->next();
    }
    if (cursor->error()) return failed_with(Failure::unavailable);
    return Page<Item>{};
  }
};

struct StoredAccount {
  Version version = 0;  // 0: there is none
  std::string state;
};

struct RecentAccount {
  static constexpr QueryId id = QueryNumber::recent_account;
  std::string stream;
  DurationMs lag_ms_max = 0;

  std::optional<std::string> read(const Runtime& runtime, const ShardSet& shards,
                                  Reach reach) const {
    const auto key = key_of<Account>(stream);
    if (!key || shards.front() != runtime.shards.shard_of(slot_of(*key))) return std::nullopt;
    const auto account = stored_aggregate<Account>(runtime.journal, shards.front(), *key, reach);
    if (!account) return std::nullopt;
    if (!account->state) return query_bytes(StoredAccount{});
    return query_bytes(StoredAccount{account->version, encode_state(*account->state)});
  }
};

class Service final : public AccountService {
 public:
  explicit Service(RemoteQueries& queries) : queries_(queries) {
    define_list<AccountOf>(queries, queries.runtime());
    define_recent<RecentAccount>(queries);
  }

  void ask(Email id, Account::Command command, AskOptions options,
           Callback<Seen<Account>> done) override {
    if (!all_nodes_read(command)) return done(awaits_upgrade());
    if (std::holds_alternative<Account::Update>(command) && !all_nodes_read_customer_records())
      return done(failed_with(Failure::unavailable));
    queries_.door().ask<Account>(std::move(id), std::move(command), options, std::move(done));
  }

  void get(Email id, TimeMs deadline, Callback<Seen<Account>> done) override {
    queries_.door().get<Account>(std::move(id), deadline, std::move(done));
  }

  // Asks the leader's replica, so that the check depends on no node that get() would not need.
  void get_recent(Email id, DurationMs lag_ms_max, TimeMs deadline,
                  Callback<Seen<Account>> done) override {
    Door& door = queries_.door();
    const ShardNumber shard = queries_.runtime().shards.shard_of(slot_of(id));
    const NodeNumber leader = queries_.runtime().leaders[shard];
    if (queries_.holds(shard) || leader == 0)
      return door.get_recent<Account>(std::move(id), lag_ms_max, deadline, std::move(done));
    const QueryRequest request{
        RecentAccount::id, {shard}, query_bytes(RecentAccount{stream_of(id), lag_ms_max})};
    queries_.ask_node(leader, request,
                      [&door, id = std::move(id), deadline,
                       done = std::move(done)](const Answered<std::string>& bytes) {
                        auto stored = read_all<StoredAccount>(bytes.value_or(""));
                        if (!stored) return door.get<Account>(id, deadline, done);
                        if (stored->version == 0)
                          return done(tl::unexpected(Refusal{Rejection::not_found, 0, {}}));
                        done(seen_in<Account>(Told{stored->version, std::move(stored->state)}));
                      });
  }

  void account_of(UserId user, Callback<AccountRow> done) override {
    const auto id = OrderId::parse(user.text);
    if (!id) return done(rejected_as(Rejection::not_found));
    if (!all_nodes_read_customer_records()) return done(failed_with(Failure::unavailable));
    auto first = [done = std::move(done)](Answered<Page<AccountRow>> page) {
      if (!page) return done(tl::unexpected(page.error()));
      if (page->rows.empty()) return done(rejected_as(Rejection::not_found));
      done(std::move(page->rows.front()));
    };
    run_list(queries_, queries_.runtime(), AccountOf{*id}, std::move(first));
  }

 private:
  RemoteQueries& queries_;
};

}  // namespace
}  // namespace account_detail

std::unique_ptr<AccountService> make_account_service(RemoteQueries& queries) {
  return std::make_unique<account_detail::Service>(queries);
}

}  // namespace usher
