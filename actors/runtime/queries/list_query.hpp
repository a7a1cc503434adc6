// A paged list as a remote query. The list is a struct Q that holds its arguments and has:
//   static constexpr QueryId id
//   using Item                                   a row; Q and Item have a form (forms.hpp)
//   ListPlan plan(const Context&) const
//   Answered<Page<Item>> read(const Context&, const ShardScan&) const
//   std::string share_key() const                optional, for public lists: concurrent remote
//                                                reads with equal keys share an execution
// Keys are unique across shards, and a cursor is a key in hex. The context is the application's
// own, and must outlive the node's readers.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/queries/query_codec.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "base/hex.hpp"

namespace usher {

auto fields(As<PageRequest> auto& x) { return std::tie(x.limit, x.after, x.client); }
auto fields(As<Piece> auto& x) { return std::tie(x.after, x.limit, x.client); }

inline constexpr std::size_t list_limit_max = 1 << 24;  // that a peer may request

struct ListPlan {
  caf::actor queue;    // of the readers that run it
  std::string client;  // for fair queueing
  std::size_t limit = list_limit_max;
  KeyOrder order = keys_ascending;
  std::optional<ShardNumber> shard = {};  // the only one to read; nullopt: all
  // These two apply to local reads. A remote read is always fenced, and has its own deadline.
  bool may_be_stale = false;
  std::optional<TimeMs> start_by = {};
};

namespace detail {

template <class Item>
Answered<std::string> encode_list_page(const Answered<Page<Item>>& page,
                                       std::vector<ShardScan::Entry> entries) {
  if (!page) return tl::unexpected(page.error());
  EncodedPage encoded;
  std::size_t row = 0;
  for (auto& entry : entries) {
    ByteWriter out;
    for (std::size_t i = 0; i < entry.rows; ++i) put(out, page->rows.at(row++));
    encoded.entries.push_back({std::move(entry.key), out.take()});
  }
  if (row != page->rows.size()) return failed_with(Failure::unavailable);  // rows without a key
  if (page->next) encoded.stopped_at = from_hex(*page->next).value();
  return encode(encoded);
}

template <class Item>
Callback<std::vector<std::string>> merging_pages(const ListPlan& plan, Callback<Page<Item>> done) {
  return [order = plan.order, limit = plan.limit,
          done = std::move(done)](const Answered<std::vector<std::string>>& pages) {
    if (!pages) return done(tl::unexpected(pages.error()));
    const auto merged = merge_pages(*pages, order, limit);
    if (!merged) return done(failed_with(Failure::unavailable));
    Page<Item> page;
    for (const auto& entry : merged->entries)
      for (ByteReader in{entry.rows}; !in.done();) {
        get(in, page.rows.emplace_back());
        if (!in.ok()) return done(failed_with(Failure::unavailable));
      }
    if (merged->stopped_at) page.next = to_hex(*merged->stopped_at);
    done(std::move(page));
  };
}

template <class Q>
void gather_list(RemoteQueries& queries, const Q& query, const ListPlan& plan,
                 Callback<Page<typename Q::Item>> done) {
  QueryRequest request{Q::id, plan.shard ? ShardSet{*plan.shard} : queries.all_shards(),
                       query_bytes(query)};
  auto merge = merging_pages(plan, std::move(done));
  if constexpr (requires { query.share_key(); })
    queries.gather_shared(query.share_key(), std::move(request), std::move(merge));
  else
    queries.gather(std::move(request), std::move(merge));
}

inline bool is_local(const RemoteQueries& queries, const ListPlan& plan) {
  return plan.shard ? queries.holds(*plan.shard) : queries.holds_all();
}

}  // namespace detail

template <class Q, class Context>
void define_list(RemoteQueries& queries, const Context& context) {
  queries.define(Q::id, [&context](std::string_view bytes) -> std::optional<RemoteQueries::Task> {
    ByteReader in{bytes};
    Q query{};
    get(in, query);
    if (!in.done()) return std::nullopt;
    const ListPlan plan = query.plan(context);
    if (plan.limit == 0 || plan.limit > list_limit_max) return std::nullopt;
    auto read = [&context, query = std::move(query)](const ShardSet& shards) {
      std::vector<ShardScan::Entry> entries;
      const auto page = query.read(context, ShardScan{shards, entries});
      return detail::encode_list_page(page, std::move(entries));
    };
    return RemoteQueries::Task{plan.queue, plan.client, std::move(read)};
  });
}

// Serializes nothing if this node holds the shards.
template <class Q, class Context>
void run_list(RemoteQueries& queries, const Context& context, Q query,
              Callback<Page<typename Q::Item>> done) {
  const ListPlan plan = query.plan(context);
  if (!detail::is_local(queries, plan))
    return detail::gather_list(queries, query, plan, std::move(done));
  using Result = Answered<Page<typename Q::Item>>;
  Door& door = queries.door();
  const auto shared = std::make_shared<const Q>(std::move(query));
  if (const Runtime& runtime = door.runtime(); runtime.forwarding)
    done = [&queries, &journal = runtime.journal, holdings = runtime.journal.holdings_version(),
            shared, plan, then = std::move(done)](Result page) {
      if (detail::is_local(queries, plan) && journal.holdings_version() == holdings)
        return then(std::move(page));
      detail::gather_list(queries, *shared, plan, then);  // a replica moved during the read
    };
  auto read = [&context, &clock = door.runtime().clock, start_by = plan.start_by,
               shared]() -> Result {
    if (start_by && clock.now_ms() > *start_by) return failed_with(Failure::timed_out);
    return shared->read(context, ShardScan{});
  };
  if (plan.may_be_stale && !door.must_fence_stale_reads())
    return door.run_stale(plan.queue, plan.client, std::move(done), std::move(read));
  door.run_fresh(plan.queue, plan.client, std::move(done), std::move(read),
                 plan.shard ? ShardSet{*plan.shard} : ShardSet{});
}

}  // namespace usher
