// What the shop's lists share. A query's fields and rows are part of the peer protocol, and states
// and events travel in their stored formats. docs/decisions/0055-remote-queries.md shows how to add
// a list.
#pragma once

#include <utility>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/codec/members.hpp"
#include "actors/runtime/projections/history.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "actors/runtime/queries/list_query.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// `decoded` is an optional or an expected.
template <class T, class Decoded>
void assign_or_fail(ByteReader& in, T& target, Decoded decoded) {
  if (!decoded) return in.fail();
  target = *std::move(decoded);
}

template <class R>
void put_aggregate_row(ByteWriter& out, const R& row) {
  out.text(stream_of(row.id)).varint(row.version).text(encode_state(row.state));
}
template <class A, class R>
void get_aggregate_row(ByteReader& in, R& row) {
  assign_or_fail(in, row.id, key_of<A>(in.text()));
  row.version = in.varint();
  assign_or_fail(in, row.state, decode_state<A>(in.text()));
}

template <class A>
void put(ByteWriter& out, const AggregateRow<A>& row) {
  put_aggregate_row(out, row);
}
template <class A>
void get(ByteReader& in, AggregateRow<A>& row) {
  get_aggregate_row<A>(in, row);
}

template <class A>
void put(ByteWriter& out, const HistoryEntry<A>& entry) {
  const NewRecord event = encode(entry.event);
  out.varint(entry.version).i64(entry.at).boolean(entry.follows_restore);
  out.u16(event.type).u16(event.schema).text(event.payload).text(encode_state(entry.state));
}
template <class A>
void get(ByteReader& in, HistoryEntry<A>& entry) {
  entry.version = in.varint();
  entry.at = in.i64();
  entry.follows_restore = in.boolean();
  const std::uint16_t type = in.u16(), schema = in.u16();
  assign_or_fail(in, entry.event, decode_event<A>(type, schema, in.text()));
  assign_or_fail(in, entry.state, decode_state<A>(in.text()));
}

inline ListPlan paged(const caf::actor& queue, const PageRequest& page,
                      KeyOrder order = keys_ascending) {
  return ListPlan{queue, page.client, page.limit, order}.partial_if(page.may_be_partial);
}

inline ListPlan history_plan(const Runtime& runtime, Slot slot, const Piece& piece) {
  return {runtime.lists, piece.client, piece.limit, keys_ascending, runtime.shards.shard_of(slot)};
}

// A history lies in one shard, so it travels as a single entry.
template <class A>
Answered<Page<HistoryEntry<A>>> history_page(const Runtime& runtime, const typename A::Key& key,
                                             const Piece& piece, const ShardScan& scan) {
  const ShardNumber shard = runtime.shards.shard_of(slot_of(key));
  if (!scan.covers(shard)) return failed_with(Failure::unavailable);
  auto entries = read_history<A>(runtime.journal, shard, key, piece.after, piece.limit);
  if (!entries) return std::unexpected(std::move(entries.error()));
  scan.add_entry({}, entries->size());
  return Page<HistoryEntry<A>>{*std::move(entries), {}};
}

// run_list() as a task. `queries` and `context` must outlive it.
template <class Query, class Context>
Task<Page<typename Query::Item>> read_list(RemoteQueries& queries, const Context& context,
                                           Query query, ShardSet only = {}) {
  using Rows = Page<typename Query::Item>;
  return from_callback<Rows>([&queries, &context, query = std::move(query),
                              only = std::move(only)](Callback<Rows> done) mutable {
    run_list(queries, context, std::move(query), std::move(done), std::move(only));
  });
}

template <class Query>
void CompiledList<Query>::define(RemoteQueries& queries) {
  define_list<Query>(queries, queries.runtime());
}
template <class Query>
Task<Page<typename Query::Item>> CompiledList<Query>::read(RemoteQueries& queries, Query&& query) {
  return read_list(queries, queries.runtime(), std::move(query));
}

template <class R>
Task<std::vector<R>> rows_only(Task<Page<R>> reading) {
  auto page = co_await std::move(reading);
  co_return std::move(page.rows);
}

template <class... Queries, class Context>
void define_lists(RemoteQueries& queries, const Context& context) {
  (define_list<Queries>(queries, context), ...);
}

// A query that a replica answers from memory, without a read fence, if it lags by less than
// Q::lag_ms_max.
template <class Q>
void define_recent(RemoteQueries& queries) {
  queries.define(Q::id, [&queries](std::string_view bytes) -> std::optional<RemoteQueries::Task> {
    auto parsed = read_all<Q>(bytes);
    if (!parsed) return std::nullopt;
    const auto query = std::make_shared<const Q>(*std::move(parsed));
    const Runtime& runtime = queries.runtime();
    RemoteQueries::Task task{runtime.readers, {}, {}, !queries.door().may_peek(query->lag_ms_max)};
    task.peek = [&runtime, query](const ShardSet& shards) {
      return query->read(runtime, shards, Reach::memory);
    };
    task.read = [&runtime, query](const ShardSet& shards) -> Answered<std::string> {
      auto result = query->read(runtime, shards, Reach::disk);
      if (!result) return failed_with(Failure::unavailable);
      return *std::move(result);
    };
    return task;
  });
}

}  // namespace usher
