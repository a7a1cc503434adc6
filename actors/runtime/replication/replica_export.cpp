#include "actors/runtime/replication/replica_export.hpp"

#include <algorithm>
#include <caf/send.hpp>
#include <chrono>
#include <future>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "persistence/key_layout.hpp"

namespace usher {

// Outside the unnamed namespace, so that argument-dependent lookup finds fields().
struct ExportQuestion {
  // Each answer is a list of strings. For the first two it has a tail per shard, or an empty
  // string.
  enum class Kind : std::uint8_t { acknowledged_ends = 1, surviving_ends, records, kept_rows };
  Kind kind = Kind::acknowledged_ends;
  std::uint64_t shard = 0;
  LogIndex index = 0;  // a replica whose log ends before it refuses
  Offset from = 0, until = 0;
};
static ExportQuestion::Kind last_of(ExportQuestion::Kind) {
  return ExportQuestion::Kind::kept_rows;
}
static auto fields(As<ExportQuestion> auto& x) {
  return std::tie(x.kind, x.shard, x.index, x.from, x.until);
}

namespace {

using ExportKind = ExportQuestion::Kind;
using ExportAnswer = std::optional<std::vector<std::string>>;

constexpr DurationMs export_answer_ms = 10'000;

Told export_reply(const std::vector<std::string>& strings) {
  ByteWriter out;
  put(out, strings);
  return {0, out.take()};
}

Told exported_ends(const Runtime& runtime, ExportScope scope) {
  std::vector<std::string> ends(runtime.journal.shard_count());
  for (const ShardNumber shard : runtime.journal.held_shards()) {
    const auto image = runtime.journal.log_image(shard);
    if (image.logged.index == 0) continue;  // a new replica that has received nothing
    if (scope == ExportScope::surviving)
      ends[shard] = keys::tail_value(image.logged);
    else if (runtime.directory.is_readable(shard))
      ends[shard] = keys::tail_value(image.applied);
  }
  return export_reply(ends);
}

Answered<Told> exported_data(const Journal& journal, const ExportQuestion& question) {
  const auto shard = static_cast<ShardNumber>(question.shard);
  const ShardSource here = local_source(journal, shard);
  if (here.end.index < question.index) return failed_with(Failure::unavailable);
  const auto read = question.kind == ExportKind::kept_rows
                        ? here.kept_rows()
                        : read_logged(journal, shard, question.from, question.until);
  if (!read) return failed_with(Failure::unavailable);
  return export_reply(*read);
}

class ExportCall {
 public:
  ExportCall(const Runtime& runtime, NodeNumber node, const ExportQuestion& question) {
    ByteWriter out;
    put(out, question);
    runtime.forwarding->ask_node(
        node, AskFrame::What::replica_export, out.take(), runtime.clock.now_ms() + export_answer_ms,
        [promise = promise_](Answered<Told> told) {
          promise->set_value(told ? std::move(told->state) : std::string{});
        });
  }

  // Has its own deadline, because a node that is stopping may never call back.
  ExportAnswer wait() {
    if (answer_.wait_until(deadline_) != std::future_status::ready) return std::nullopt;
    auto strings = read_all<std::vector<std::string>>(answer_.get());
    return strings ? ExportAnswer{*std::move(strings)} : std::nullopt;
  }

 private:
  std::shared_ptr<std::promise<std::string>> promise_ =
      std::make_shared<std::promise<std::string>>();
  std::future<std::string> answer_ = promise_->get_future();
  std::chrono::steady_clock::time_point deadline_ =
      std::chrono::steady_clock::now() + std::chrono::milliseconds{export_answer_ms};
};

// If the replica fails or moves, another one takes over. The reader checks the hash chain.
ShardSource remote_source(const Runtime& runtime, NodeNumber holder, ShardNumber shard,
                          const keys::ShardTail& end) {
  const auto fetch = [&runtime, shard, end, node = std::make_shared<NodeNumber>(holder)](
                         ExportKind kind, Offset from) -> ShardSource::Strings {
    const ExportQuestion question{kind, shard, end.index, from, end.next};
    for (int tries = 0; tries <= nodes_max; ++tries) {
      if (auto answer = ExportCall{runtime, *node, question}.wait()) return *std::move(answer);
      *node = static_cast<NodeNumber>(*node % nodes_max + 1);
    }
    return tl::unexpected("no replica of shard " + std::to_string(shard) + " answers");
  };
  return {end, [fetch](Offset from) { return fetch(ExportKind::records, from); },
          [fetch] { return fetch(ExportKind::kept_rows, 0); }};
}

}  // namespace

ShardSources cluster_sources(const Runtime& runtime, ExportScope scope) {
  const ExportQuestion question{scope == ExportScope::surviving ? ExportKind::surviving_ends
                                                                : ExportKind::acknowledged_ends};
  // All at once, so that the ends are close in time. This node is first, and so wins ties.
  std::vector<std::pair<NodeNumber, ExportCall>> calls;
  for (int i = 0; i < nodes_max; ++i) {
    const auto node = static_cast<NodeNumber>((runtime.cluster.self - 1 + i) % nodes_max + 1);
    calls.emplace_back(node, ExportCall{runtime, node, question});
  }
  ShardSources sources(runtime.journal.shard_count());
  for (auto& [node, call] : calls) {
    const ExportAnswer ends = call.wait();
    if (!ends || ends->size() != sources.size()) continue;
    for (ShardNumber shard = 0; shard < runtime.journal.shard_count(); ++shard)
      if (const auto end = keys::read_tail_value((*ends)[shard]))
        keep_most_advanced(sources[shard], remote_source(runtime, node, shard, *end));
  }
  return sources;
}

// The cut is at the highest stamp that is acknowledged now. Each question carries that stamp, so
// after the second round every node stamps later records above it. The ends of the third round
// therefore include the causes of all records up to the cut.
tl::expected<ShardSources, std::string> consistent_cut(const Runtime& runtime) {
  const ShardSources first = cluster_sources(runtime, ExportScope::acknowledged);
  if (!missing_shards(first).empty()) return first;
  CommitStamp last = 0;
  for (const auto& source : first) last = std::max(last, source.value().end.stamp);
  runtime.journal.observe_stamp(last);
  static_cast<void>(cluster_sources(runtime, ExportScope::surviving));
  ShardSources sources = cluster_sources(runtime, ExportScope::acknowledged);
  if (!missing_shards(sources).empty()) return sources;
  for (ShardNumber shard = 0; shard < runtime.journal.shard_count(); ++shard) {
    auto cut = cut_after(last, shard, std::move(sources[shard].value()), first[shard].value().end);
    if (!cut) return tl::unexpected(std::move(cut.error()));
    sources[shard] = *std::move(cut);
  }
  return sources;
}

void answer_replica_export(const Runtime& runtime, const std::string& question,
                           Callback<Told> done) {
  const auto asked = read_all<ExportQuestion>(question);
  if (!asked || asked->shard >= runtime.journal.shard_count() || !runtime.fence)
    return done(failed_with(Failure::unavailable));
  if (asked->kind == ExportKind::surviving_ends)
    return done(exported_ends(runtime, ExportScope::surviving));
  if (asked->kind == ExportKind::acknowledged_ends)
    return runtime.fence([&runtime, done = std::move(done)](bool is_fresh) {
      if (!is_fresh) return done(failed_with(Failure::unavailable));
      done(exported_ends(runtime, ExportScope::acknowledged));
    });
  Job job;
  job.client = "replica export";  // takes turns with clients
  job.run = [&runtime, asked = *asked, done = std::move(done)] {
    done(exported_data(runtime.journal, asked));
    return caf::message{};
  };
  caf::anon_send(runtime.lists, std::move(job));
}

}  // namespace usher
