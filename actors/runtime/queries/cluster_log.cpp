#include "actors/runtime/queries/cluster_log.hpp"

#include <algorithm>
#include <utility>

#include "actors/runtime/queries/query_codec.hpp"
#include "actors/runtime/queries/remote_queries.hpp"

namespace usher {
namespace log_query {
namespace {

constexpr QueryId id = 0xfe00;

struct Arguments {
  LogRange range;
  bool is_fenced = false;
  std::string client;
};
auto fields(As<Arguments> auto& x) {
  return std::tie(x.range.after, x.range.until, x.range.limit, x.is_fenced, x.client);
}

std::optional<RemoteQueries::Task> prepare(const RemoteQueries& queries, std::string_view bytes) {
  const auto arguments = read_all<Arguments>(bytes);
  if (!arguments) return std::nullopt;
  const Journal& journal = queries.runtime().journal;
  const LogRange& range = arguments->range;
  if (range.after.size() != journal.shard_count() || range.limit > log_page_records_max ||
      (!range.until.empty() && range.until.size() != journal.shard_count()))
    return std::nullopt;

  RemoteQueries::Task task{queries.runtime().lists, arguments->client, {}, arguments->is_fenced};
  if (!range.until.empty() && !has_reached(queries.runtime(), range.until)) task.is_fenced = true;
  task.read = [&journal, range](const ShardSet& shards) -> Answered<std::string> {
    auto part = read_log_part(journal, shards, range);
    if (!part) return failed_with(Failure::unavailable);
    return *std::move(part);
  };
  // An idle tail needs no reader thread.
  task.peek = [&journal, range](const ShardSet& shards) -> std::optional<std::string> {
    const auto has_news = [&](ShardNumber each) {
      return journal.shard_end(each) > range.after[each];
    };
    if (range.limit > 0 && std::any_of(shards.begin(), shards.end(), has_news)) return std::nullopt;
    return read_log_part(journal, shards, {});
  };
  return task;
}

}  // namespace
}  // namespace log_query

bool has_reached(const Runtime& runtime, const LogPosition& position) {
  const ShardSet shards = runtime.directory.readable();
  return std::all_of(shards.begin(), shards.end(), [&](ShardNumber shard) {
    return runtime.journal.shard_end(shard) >= position[shard];
  });
}

ClusterLog::ClusterLog(RemoteQueries& queries) : queries_(queries) {
  queries.define(log_query::id,
                 [&queries](std::string_view bytes) { return log_query::prepare(queries, bytes); });
}

LogPosition ClusterLog::start() const { return LogPosition(queries_.runtime().shards.count()); }

void ClusterLog::read(LogRange range, Mode mode, const std::string& client,
                      Callback<LogPage> done) const {
  range.limit = std::min(range.limit, log_page_records_max);
  QueryRequest request{log_query::id, queries_.all_shards(),
                       query_bytes(log_query::Arguments{range, mode == Mode::fenced, client})};
  auto merge = [range = std::move(range),
                done = std::move(done)](const Answered<RemoteQueries::Results>& parts) {
    if (!parts) return done(std::unexpected(parts.error()));
    auto page = merge_log_parts(*parts, range);
    if (!page) return done(failed_with(Failure::unavailable));
    done(*std::move(page));
  };
  if (mode == Mode::reachable)
    return queries_.gather_reachable(std::move(request), std::move(merge));
  queries_.gather(std::move(request), std::move(merge));
}

}  // namespace usher
