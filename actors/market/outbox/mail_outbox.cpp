#include "actors/market/outbox/mail_outbox.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <numeric>
#include <set>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/outbox/mail_hosting.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"
#include "persistence/key_layout.hpp"

namespace usher {

namespace outbox_query {
namespace {

RowQuery rows_in(MailLane lane) {
  return {static_cast<std::uint8_t>(View::outbox), outbox_lane(lane), {}};
}

struct OutboxLane {
  static constexpr QueryId id = QueryNumber::outbox_lane;
  using Item = MailRow;
  bool urgent = false;
  std::uint64_t limit = 0;

  [[nodiscard]] RowQuery rows() const {
    return rows_in(urgent ? MailLane::urgent : MailLane::ordinary);
  }
  ListPlan plan(const Runtime& runtime) const {
    return ListPlan{runtime.lists, "mail", limit}.partial_if(true);
  }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    return read_view_page<Mail, Item>(runtime.journal, rows(), {limit, {}}, scan);
  }
};

// The same for the other two lanes. Both queries are part of the peer protocol.
struct LaterLane {
  static constexpr QueryId id = QueryNumber::later_outbox_lane;
  using Item = MailRow;
  bool is_bulk = false;
  std::uint64_t limit = 0;

  [[nodiscard]] RowQuery rows() const {
    return rows_in(is_bulk ? MailLane::bulk : MailLane::links);
  }
  [[nodiscard]] ListPlan plan(const Runtime& runtime) const {
    return ListPlan{runtime.lists, "mail", limit}.partial_if(true);
  }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    return read_view_page<Mail, Item>(runtime.journal, rows(), {limit, {}}, scan);
  }
};

struct FailedMail {
  static constexpr QueryId id = QueryNumber::failed_mail;
  using Item = MailRow;
  PageRequest page;

  ListPlan plan(const Runtime& runtime) const {
    return paged(runtime.lists, page, keys_descending);
  }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{
        static_cast<std::uint8_t>(View::failed_mail), {}, {}, Direction::descending};
    return read_view_page<Mail, Item>(runtime.journal, query, page, scan);
  }
};

struct OrderMail {
  static constexpr QueryId id = QueryNumber::mail_of_order;
  using Item = MailRow;
  OrderId order;
  PageRequest page;

  ListPlan plan(const Runtime& runtime) const {
    return {runtime.lists, page.client, page.limit, keys_descending,
            runtime.shards.shard_of(order.slot())};
  }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{
        static_cast<std::uint8_t>(View::mail_by_order), raw_key(order), {}, Direction::descending};
    return read_view_page<Mail, Item>(runtime.journal, query, page, scan);
  }
};

struct TicketMail {
  static constexpr QueryId id = QueryNumber::ticket_mail;
  using Item = MailRow;
  UserId to;

  ListPlan plan(const Runtime& runtime) const { return {runtime.lists, to.text, 1}; }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{static_cast<std::uint8_t>(View::outbox), {}, {}};
    return read_view_page<Mail, Item>(
        runtime.journal, query, {1, {}}, scan, [] { return false; },
        [this](const MailRow& row) {
          return row.state.request.to == to && delivers_tickets(row.state.request.kind);
        });
  }
};

// One row for each shard that has mail.
struct OutboxSizes {
  static constexpr QueryId id = QueryNumber::outbox_sizes;
  using Item = std::uint64_t;

  ListPlan plan(const Runtime& runtime) const {
    return ListPlan{runtime.lists, "mail"}.partial_if(true);
  }
  Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{
        static_cast<std::uint8_t>(View::outbox), {}, {}, Direction::ascending, scan.shards()};
    const auto rows = runtime.journal.read_rows(query, MailOutbox::counted_mails_max);
    if (!rows) return failed_with(Failure::unavailable);
    std::map<ShardNumber, std::uint64_t> sizes;
    for (const Row& row : *rows) ++sizes[row.shard];
    Page<Item> page;
    for (const auto& [shard, size] : sizes) {
      scan.add_entry(keys::shard_prefix(shard));
      page.rows.push_back(size);
    }
    return page;
  }
};

// The shards of the lane's first rows, by this node's own replicas.
template <class Lane>
Task<ShardSet> shards_with_mail(Door& door, Lane lane, ShardSet shards) {
  const auto read = [&journal = door.runtime().journal, lane,
                     shards = std::move(shards)]() -> Answered<ShardSet> {
    RowQuery query = lane.rows();
    query.shards = &shards;
    const auto rows = journal.read_rows(query, lane.limit);
    if (!rows) return failed_with(Failure::unavailable);
    std::set<ShardNumber> found;
    for (const Row& row : *rows) found.insert(row.shard);
    return ShardSet(found.begin(), found.end());
  };
  return from_callback<ShardSet>([&door, read](Callback<ShardSet> done) {
    door.run_stale(door.runtime().lists, "mail", std::move(done), read);
  });
}

// A list confirms the leadership of each shard that it reads. A leader has all mail of its shards,
// so it first leaves out those without any.
template <class Lane>
Task<Page<MailRow>> read_lane(RemoteQueries& queries, Lane lane, ShardSet shards) {
  const Runtime& runtime = queries.runtime();
  const auto leads = [&runtime](ShardNumber shard) { return runtime.epochs[shard] != 0; };
  if (!shards.empty() && std::ranges::all_of(shards, leads)) {
    shards = co_await shards_with_mail(queries.door(), lane, shards);
    if (shards.empty()) co_return Page<MailRow>{};
  }
  co_return co_await read_list(queries, runtime, lane, std::move(shards));
}

}  // namespace
}  // namespace outbox_query

MailOutbox::MailOutbox(RemoteQueries& queries) : queries_(queries) {
  define_lists<outbox_query::OutboxLane, outbox_query::LaterLane, outbox_query::OutboxSizes,
               outbox_query::FailedMail, outbox_query::TicketMail, outbox_query::OrderMail>(
      queries, queries.runtime());
}

Task<Seen<Mail>> MailOutbox::ask(MailId id, Mail::Command command, AskOptions options) const {
  // A shop without mail keeps none, so the answer has no state.
  if (std::holds_alternative<Mail::Queue>(command) && !queries_.runtime().options.attaches)
    return answered<Seen<Mail>>(Seen<Mail>{});
  return usher::ask<Mail>(queries_.door(), id, std::move(command), options);
}

Task<Page<MailRow>> MailOutbox::next(std::size_t limit, ShardSet shards) const {
  using outbox_query::OutboxLane, outbox_query::LaterLane, outbox_query::read_lane;
  auto page = co_await read_lane(queries_, OutboxLane{true, limit}, shards);
  auto ordinary = co_await read_lane(queries_, OutboxLane{false, limit}, shards);
  auto links = co_await read_lane(queries_, LaterLane{false, limit}, shards);
  auto bulk = co_await read_lane(queries_, LaterLane{true, limit}, shards);
  for (std::size_t i = 0; i < limit; ++i)
    for (Page<MailRow>* lane : {&ordinary, &links})
      if (i < lane->rows.size()) page.rows.push_back(std::move(lane->rows[i]));
  std::ranges::move(bulk.rows, std::back_inserter(page.rows));
  co_return page;
}

Task<Page<MailRow>> MailOutbox::failed(PageRequest page) const {
  return read_list(queries_, queries_.runtime(), outbox_query::FailedMail{std::move(page)});
}

Task<Page<MailRow>> MailOutbox::mail_of(OrderId order, PageRequest page) const {
  return read_list(queries_, queries_.runtime(), outbox_query::OrderMail{order, std::move(page)});
}

Task<bool> MailOutbox::has_tickets_for(UserId user) const {
  const outbox_query::TicketMail query{std::move(user)};
  const auto page = co_await read_list(queries_, queries_.runtime(), query);
  co_return !page.rows.empty();
}

Task<std::uint64_t> MailOutbox::size(ShardSet shards) const {
  const auto sizes =
      co_await read_list(queries_, queries_.runtime(), outbox_query::OutboxSizes{}, shards);
  co_return std::accumulate(sizes.rows.begin(), sizes.rows.end(), std::uint64_t{0});
}

}  // namespace usher
