#include "actors/market/accounts/account_service.hpp"

#include "actors/market/accounts/account_hosting.hpp"
#include "actors/market/accounts/address_streams.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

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
    Answered<Page<Item>> page = Page<Item>{};
    const auto look_at = [&](const Email& name) {
      if (slot_of_text(name.text) != user.slot()) return true;
      const auto account = stored_aggregate<Account>(runtime.journal, shard, name);
      if (account && account->state && account->state->user.text != user.hex()) return true;
      if (account && account->state) {
        scan.add_entry({});
        page->rows.push_back({name, account->version, *account->state});
      } else {
        page = failed_with(Failure::unavailable);
      }
      return false;
    };
    if (!for_each_address_stream(runtime.journal, shard, look_at))
      return failed_with(Failure::unavailable);
    return page;
  }
};

// No key contains the address or a hash of it, because RocksDB copies keys into its manifest.
struct HolderOf {
  static constexpr QueryId id = QueryNumber::address_holder;
  using Item = AddressHolder;
  std::string address;

  ListPlan plan(const Runtime& runtime) const {
    return {runtime.readers, "accounts", 1, keys_ascending,
            runtime.shards.shard_of(slot_of_text(address))};
  }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const Slot slot = slot_of_text(address);
    if (!scan.covers(runtime.shards.shard_of(slot))) return failed_with(Failure::unavailable);
    AddressHolder holder;
    const auto take = [&](const Row&, RowState<Account>&& found) {
      ++holder.accounts_in_slot;
      if (found.state.address.value_or("") == address)
        holder.account = AccountRow{std::move(found.key), found.version, std::move(found.state)};
    };
    const RowQuery rows{static_cast<std::uint8_t>(View::accounts_by_slot), slot_prefix(slot), {}};
    if (!read_page_of<Account>(runtime.journal, rows, [] { return false; }, take, scan))
      return failed_with(Failure::unavailable);
    scan.add_entry({});
    return Page<Item>{{std::move(holder)}, {}};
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
    define_lists<AccountOf, HolderOf>(queries, queries.runtime());
    define_recent<RecentAccount>(queries);
  }

  Task<Seen<Account>> ask(AccountKey id, Account::Command command, AskOptions options) override {
    return usher::ask<Account>(queries_.door(), std::move(id), std::move(command), options);
  }

  Task<Seen<Account>> get(AccountKey id, TimeMs deadline) override {
    return usher::get<Account>(queries_.door(), std::move(id), deadline);
  }

  Task<Seen<Account>> get_recent(AccountKey id, DurationMs lag_ms_max, TimeMs deadline) override {
    return from_callback<Seen<Account>>(
        [this, id = std::move(id), lag_ms_max, deadline](Callback<Seen<Account>> done) mutable {
          read_recent(std::move(id), lag_ms_max, deadline, std::move(done));
        });
  }

  Task<AccountRow> account_of(UserId user) override {
    const auto id = OrderId::parse(user.text);
    if (!id) co_return rejected_as(Rejection::not_found);
    constexpr DurationMs wait_ms = 5'000;
    const auto account = co_await attempt(get(user, queries_.runtime().clock.now_ms() + wait_ms));
    if (account) co_return AccountRow{user, account->version, *account->state};
    if (!is(account.error(), Rejection::not_found)) co_return std::unexpected{account.error()};
    co_return co_await first_of(AccountOf{*id});
  }

  Task<AddressHolder> holder_of(Email address) override {
    return first_of(HolderOf{std::move(address.text)});
  }

 private:
  // Asks the leader's replica, so that the check depends on no node that get() would not need.
  void read_recent(AccountKey id, DurationMs lag_ms_max, TimeMs deadline,
                   Callback<Seen<Account>> done) {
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
                          return done(std::unexpected(Refusal{Rejection::not_found, 0, {}}));
                        done(seen_in<Account>(Told{stored->version, std::move(stored->state)}));
                      });
  }

  template <class Query>
  Task<typename Query::Item> first_of(Query query) {
    auto page = co_await read_list(queries_, queries_.runtime(), std::move(query));
    if (page.rows.empty()) co_return rejected_as(Rejection::not_found);
    co_return std::move(page.rows.front());
  }

  RemoteQueries& queries_;
};

}  // namespace
}  // namespace account_detail

std::unique_ptr<AccountService> make_account_service(RemoteQueries& queries) {
  return std::make_unique<account_detail::Service>(queries);
}

}  // namespace usher
