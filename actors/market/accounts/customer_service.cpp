#include "actors/market/accounts/customer_service.hpp"

#include <numeric>
#include <utility>

#include "actors/market/accounts/customer_hosting.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_codec.hpp"
#include "actors/market/shows/show_hosting.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "actors/runtime/queries/list_query.hpp"
#include "persistence/key_layout.hpp"

namespace usher {

template <class A>
void put(ByteWriter& out, const CustomerRow<A>& row) {
  put_aggregate_row(out, row);
}
template <class A>
void get(ByteReader& in, CustomerRow<A>& row) {
  get_aggregate_row<A>(in, row);
}

namespace customer_query {
namespace {

// The ids and fields below are part of the peer protocol: never reuse an id.

// A user id has the slot of its address, so only names with that slot are read. An index would
// lack the accounts that earlier releases stored.
struct AccountOf {
  static constexpr QueryId id = 40;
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
auto fields(As<AccountOf> auto& x) { return std::tie(x.user); }

struct OutboxLane {
  static constexpr QueryId id = 41;
  using Item = MailRow;
  bool urgent = false;
  std::uint64_t limit = 0;

  ListPlan plan(const Runtime& runtime) const { return {runtime.lists, "mail", limit}; }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{static_cast<std::uint8_t>(views::outbox), outbox_lane(urgent), {}};
    return read_view_page<Mail, Item>(runtime.journal, query, {limit, {}}, scan);
  }
};
auto fields(As<OutboxLane> auto& x) { return std::tie(x.urgent, x.limit); }

// One row for each shard that has mail.
struct OutboxSizes {
  static constexpr QueryId id = 42;
  using Item = std::uint64_t;

  ListPlan plan(const Runtime& runtime) const { return {runtime.lists, "mail"}; }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{static_cast<std::uint8_t>(views::outbox), {}, {}};
    const auto rows = runtime.journal.read_rows(query, CustomerService::counted_mails_max);
    if (!rows) return failed_with(Failure::unavailable);
    std::map<ShardNumber, std::uint64_t> sizes;
    for (const Row& row : *rows)
      if (scan.covers(row.shard)) ++sizes[row.shard];
    Page<Item> page;
    for (const auto& [shard, size] : sizes) {
      scan.add_entry(keys::shard_prefix(shard));
      page.rows.push_back(size);
    }
    return page;
  }
};
auto fields(As<OutboxSizes> auto&) { return std::tie(); }

struct AuditLog {
  static constexpr QueryId id = 43;
  using Item = AuditRow;
  PageRequest page;

  ListPlan plan(const Runtime& runtime) const {
    return {runtime.lists, page.client, page.limit, keys_descending};
  }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{
        static_cast<std::uint8_t>(views::audit_log), {}, {}, Direction::descending};
    return read_view_page<AuditEntry, Item>(runtime.journal, query, page, scan);
  }
};
auto fields(As<AuditLog> auto& x) { return std::tie(x.page); }

template <class Q>
void run_if_upgraded(RemoteQueries& queries, Q query, Callback<Page<typename Q::Item>> done) {
  if (!all_nodes_read_customer_records()) return done(failed_with(Failure::unavailable));
  run_list(queries, queries.door().runtime(), std::move(query), std::move(done));
}

template <class A>
void ask_if_upgraded(RemoteQueries& queries, typename A::Key id, typename A::Command command,
                     AskOptions options, Callback<Seen<A>> done) {
  if (!all_nodes_read_customer_records()) return done(failed_with(Failure::unavailable));
  queries.door().ask<A>(std::move(id), std::move(command), options, std::move(done));
}

}  // namespace
}  // namespace customer_query

CustomerService::CustomerService(RemoteQueries& queries) : queries_(queries) {
  const Runtime& runtime = queries.door().runtime();
  define_list<customer_query::AccountOf>(queries, runtime);
  define_list<customer_query::OutboxLane>(queries, runtime);
  define_list<customer_query::OutboxSizes>(queries, runtime);
  define_list<customer_query::AuditLog>(queries, runtime);
}

void CustomerService::ask(Email id, Account::Command command, AskOptions options,
                          Callback<Seen<Account>> done) const {
  customer_query::ask_if_upgraded(queries_, std::move(id), std::move(command), options,
                                  std::move(done));
}
void CustomerService::ask(MailId id, Mail::Command command, AskOptions options,
                          Callback<Seen<Mail>> done) const {
  customer_query::ask_if_upgraded(queries_, id, std::move(command), options, std::move(done));
}
void CustomerService::ask(AuditId id, AuditEntry::Command command, AskOptions options,
                          Callback<Seen<AuditEntry>> done) const {
  customer_query::ask_if_upgraded(queries_, id, std::move(command), options, std::move(done));
}
void CustomerService::ask(RoomId id, WaitingRoom::Command command, AskOptions options,
                          Callback<Seen<WaitingRoom>> done) const {
  customer_query::ask_if_upgraded(queries_, id, command, options, std::move(done));
}

void CustomerService::recent_show(ShowId id, TimeMs deadline, Callback<Seen<Show>> done) const {
  if (!all_nodes_read_customer_records()) return done(failed_with(Failure::unavailable));
  constexpr DurationMs show_lag_ms_max = 250;
  Door& door = queries_.door();
  auto then = [&door, id, deadline, done = std::move(done)](Answered<Seen<Show>> show) mutable {
    if (show && show->state->stage == Show::Stage::published) return done(std::move(show));
    door.get<Show>(id, deadline, std::move(done));
  };
  door.get_recent<Show>(id, show_lag_ms_max, deadline, std::move(then));
}

void CustomerService::account_of(UserId user, Callback<AccountRow> done) const {
  auto first = [done = std::move(done)](Answered<Page<AccountRow>> page) {
    if (!page) return done(tl::unexpected(page.error()));
    if (page->rows.empty()) return done(tl::unexpected(Refusal{Rejection::not_found, 0, {}}));
    done(std::move(page->rows.front()));
  };
  const auto id = OrderId::parse(user.text);
  if (!id) return first(Page<AccountRow>{});
  customer_query::run_if_upgraded(queries_, customer_query::AccountOf{*id}, std::move(first));
}

void CustomerService::outbox(std::size_t limit, Callback<Page<MailRow>> done) const {
  auto read_others = [&queries = queries_, limit,
                      done = std::move(done)](Answered<Page<MailRow>> urgent) {
    if (!urgent) return done(std::move(urgent));
    auto join = [first = std::move(urgent->rows), done](Answered<Page<MailRow>> page) {
      if (page) page->rows.insert(page->rows.begin(), first.begin(), first.end());
      done(std::move(page));
    };
    customer_query::run_if_upgraded(queries, customer_query::OutboxLane{false, limit},
                                    std::move(join));
  };
  customer_query::run_if_upgraded(queries_, customer_query::OutboxLane{true, limit},
                                  std::move(read_others));
}

void CustomerService::outbox_size(Callback<std::uint64_t> done) const {
  auto sum = [done = std::move(done)](const Answered<Page<std::uint64_t>>& sizes) {
    if (!sizes) return done(tl::unexpected(sizes.error()));
    done(std::accumulate(sizes->rows.begin(), sizes->rows.end(), std::uint64_t{0}));
  };
  customer_query::run_if_upgraded(queries_, customer_query::OutboxSizes{}, std::move(sum));
}

void CustomerService::audit_log(PageRequest page, Callback<Page<AuditRow>> done) const {
  customer_query::run_if_upgraded(queries_, customer_query::AuditLog{std::move(page)},
                                  std::move(done));
}

}  // namespace usher
