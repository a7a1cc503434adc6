#include "actors/runtime/replication/replica_export.hpp"

#include <algorithm>
#include <caf/send.hpp>
#include <chrono>
#include <format>
#include <future>
#include <memory>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "persistence/journal/erasure.hpp"
#include "persistence/journal/kept_copies.hpp"
#include "persistence/journal/record_codec.hpp"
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

Told exported_ends(const Runtime& runtime, ExportScope scope, const ShardSet& shards) {
  std::vector<std::string> ends(runtime.journal.shard_count());
  for (const ShardNumber shard : shards) {
    if (!runtime.journal.holds(shard)) continue;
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
    return std::unexpected(std::format("no replica of shard {} answers", shard));
  };
  return {end, [fetch](Offset from) { return fetch(ExportKind::records, from); },
          [fetch] { return fetch(ExportKind::kept_rows, 0); }};
}

// A standalone node does not lock its tails, so they are read from the last records. The number of
// records stands in for the log index. A shard that cannot be read is missing.
ShardSources standalone_sources(const Journal& journal) {
  constexpr std::size_t piece_bytes = 128 << 10;
  while (journal.is_applying()) std::this_thread::yield();  // that turn may be half counted
  ShardSources sources(journal.shard_count());
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
    ShardSource source;
    const Offset end = journal.shard_end(shard);
    source.read = [&journal, shard, end](Offset from) -> ShardSource::Strings {
      auto records = journal.read_bytes(shard, from, end, piece_bytes);
      if (!records) return shard_fault(shard, name_of(records.error()));
      return *std::move(records);
    };
    source.kept_rows = [&journal, shard]() -> ShardSource::Strings {
      auto rows = read_kept_rows(journal.store(), shard);
      if (!rows) return shard_fault(shard, name_of(rows.error()));
      return *std::move(rows);
    };
    if (end > 0) {
      const auto bytes = source.read(end - 1);
      if (!bytes || bytes->empty()) continue;
      const auto record = decode_record(bytes->front(), shard, end - 1);
      if (!record) continue;
      source.end = {end, record->epoch, record->time, chain_hash_of(bytes->front()), end};
    }
    sources[shard] = std::move(source);
  }
  return sources;
}

void answer_acknowledged_ends(const Runtime& runtime, Callback<Told> done) {
  ShardSet shards = runtime.live_shards();
  const bool is_degraded = shards.size() < runtime.shards.count();
  if (is_degraded)
    std::erase_if(shards, [&](ShardNumber shard) { return !runtime.directory.is_readable(shard); });
  auto answer = [&runtime, shards, done = std::move(done)](bool is_fresh) {
    if (!is_fresh) return done(failed_with(Failure::unavailable));
    done(exported_ends(runtime, ExportScope::acknowledged, shards));
  };
  if (!is_degraded) return runtime.fence(std::move(answer));
  if (shards.empty()) return answer(true);
  runtime.fence_shards(std::move(shards), std::move(answer));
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
std::expected<ShardSources, std::string> consistent_cut(const Runtime& runtime) {
  const auto acknowledged = [&runtime] {
    return runtime.forwarding ? cluster_sources(runtime, ExportScope::acknowledged)
                              : standalone_sources(runtime.journal);
  };
  const ShardSources first = acknowledged();
  CommitStamp last = 0;
  for (const auto& source : first)
    if (source) last = std::max(last, source->end.stamp);
  runtime.journal.observe_stamp(last);
  if (runtime.forwarding) static_cast<void>(cluster_sources(runtime, ExportScope::surviving));
  ShardSources sources = acknowledged();
  for (ShardNumber shard = 0; shard < runtime.journal.shard_count(); ++shard) {
    const auto& earlier = first[shard];
    auto later = std::exchange(sources[shard], std::nullopt);
    if (!earlier || !later) continue;
    auto cut = cut_after(last, shard, *std::move(later), earlier->end);
    if (!cut) return std::unexpected(std::move(cut.error()));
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
    return done(exported_ends(runtime, ExportScope::surviving, runtime.journal.held_shards()));
  if (asked->kind == ExportKind::acknowledged_ends)
    return answer_acknowledged_ends(runtime, std::move(done));
  Job job;
  job.client = "replica export";  // takes turns with clients
  job.run = [&runtime, asked = *asked, done = std::move(done)] {
    done(exported_data(runtime.journal, asked));
    return caf::message{};
  };
  caf::anon_send(runtime.lists, std::move(job));
}

}  // namespace usher
