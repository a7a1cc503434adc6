#include "actors/runtime/replication/comparison.hpp"

#include <algorithm>
#include <caf/send.hpp>
#include <optional>
#include <utility>
#include <vector>

#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/roles.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "base/bytes.hpp"
#include "base/log/log.hpp"
#include "persistence/journal/erasure.hpp"

namespace usher {

struct ComparedRecords {  // not in a nameless namespace: fields() is found by its own
  std::uint64_t shard = 0;
  Offset from = 0;
  Offset until = 0;
};
static auto fields(As<ComparedRecords> auto& x) { return std::tie(x.shard, x.from, x.until); }
static auto fields(As<RecordsSum> auto& x) { return std::tie(x.until, x.hash); }

namespace {

constexpr std::size_t piece_bytes_max = 256 << 10;
constexpr std::size_t audited_records = 64;  // with each piece
constexpr DurationMs answer_ms_max = 10'000;
constexpr const char* comparing_client = "the comparison of nodes";  // takes turns with clients

template <class T>
std::string bytes_of(const T& value) {
  ByteWriter out;
  put(out, value);
  return out.take();
}

void complain(std::string_view what, const ComparedRecords& records, NodeNumber node) {
  log::error(
      what,
      {{"shard", records.shard}, {"from", records.from}, {"until", records.until}, {"node", node}});
}

// Of no records: the first can't be read, and that has been said. nullopt: the shard has left.
std::optional<RecordsSum> sum_here(const Runtime& runtime, const ComparedRecords& records) {
  const auto sum = sum_of_records(runtime.journal, static_cast<ShardNumber>(records.shard),
                                  records.from, records.until, piece_bytes_max);
  if (sum && sum->until > records.from) return *sum;
  if (runtime.journal.shard_end(static_cast<ShardNumber>(records.shard)) < records.until)
    return std::nullopt;
  complain("a stored record is unreadable", {records.shard, records.from, records.from + 1},
           runtime.cluster.self);
  return RecordsSum{records.from, {}};
}

// Calls `unlike` for each that holds something else.
template <class Unlike>
void compare_with_others(const Runtime& runtime, const ComparedRecords& records,
                         const RecordsSum& here, Unlike unlike) {
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    if (node == runtime.cluster.self) continue;
    runtime.forwarding->ask_node(
        node, AskFrame::What::records, bytes_of(records), runtime.clock.now_ms() + answer_ms_max,
        [records, here, node, unlike](const Answered<Told>& told) {
          if (!told || told->state.empty()) return;  // it is not there, or lacks some yet
          const auto there = read_all<RecordsSum>(told->state);
          if (there && *there == here) return;
          complain("replicas hold different records: run `usher cluster verify` for details",
                   records, node);
          unlike();
        });
  }
}

}  // namespace

std::expected<RecordsSum, StorageError> sum_of_records(const Journal& journal, ShardNumber shard,
                                                       Offset from, Offset until,
                                                       std::size_t bytes_max) {
  const auto records = journal.read_bytes(shard, from, until, bytes_max);
  if (!records) return std::unexpected(records.error());
  ByteWriter all;
  for (const std::string& record : *records) all.text(erased(record).value_or(record));
  return RecordsSum{from + records->size(), hash_of(all.view())};
}

void answer_comparison(const Runtime& runtime, const std::string& question, Callback<Told> done) {
  const auto records = read_all<ComparedRecords>(question);
  if (!records) return done(failed_with(Failure::unavailable));
  Job job;
  job.client = comparing_client;
  job.run = [&runtime, records = *records, done = std::move(done)] {
    const bool has_all =
        runtime.journal.shard_end(static_cast<ShardNumber>(records.shard)) >= records.until;
    const auto sum = has_all ? sum_here(runtime, records) : std::nullopt;
    done(Told{0, sum ? bytes_of(*sum) : std::string{}});
    return caf::message{};
  };
  caf::anon_send(runtime.lists, std::move(job));
}

void Comparison::look(const Runtime& runtime) {
  const auto now = Steady::now();
  if (every_.count() == 0 || now < due_ || !under_way_.expired()) return;
  due_ = now + every_;
  const std::shared_ptr<void> under_way = std::make_shared<char>();
  under_way_ = under_way;
  compare(runtime, under_way);
  Job job;
  job.client = comparing_client;
  job.run = [&runtime, under_way, seen = seen_] {
    audit(runtime, *seen);
    return caf::message{};
  };
  if (runtime.is_derived_wrongly) caf::anon_send(runtime.lists, std::move(job));
}

// The aggregates that were born in the next records, so each once in a round.
void Comparison::audit(const Runtime& runtime, Seen& seen) {
  const Journal& journal = runtime.journal;
  std::size_t left = audited_records;
  for (ShardNumber shards = 0; shards < journal.shard_count() && left > 0; ++shards) {
    const ShardNumber shard = seen.audited_shard;
    const auto records =
        journal.read_shard(shard, seen.audited_until, left).value_or(std::vector<Record>{});
    for (const Record& record : records) {
      if (record.version != 1 || !runtime.is_derived_wrongly(journal, shard, record.stream))
        continue;
      complain(
          "a snapshot or view row does not match the journal: stop this node and run `usher "
          "rebuild`",
          {shard, record.offset, record.offset + 1}, runtime.cluster.self);
      seen.unlike.fetch_add(1);
    }
    left -= records.size();
    seen.audited_until = left == 0 ? records.back().offset + 1 : 0;
    if (left > 0)
      seen.audited_shard = static_cast<ShardNumber>((shard + 1u) % journal.shard_count());
  }
}

// The next piece of what is led here; after the last one of a shard the first of the next.
void Comparison::compare(const Runtime& runtime, const std::shared_ptr<void>& under_way) {
  for (std::size_t shards = 0; shards <= runtime.leaders.size(); ++shards) {
    const Offset from = seen_->next.load(), until = runtime.journal.shard_end(shard_);
    if (runtime.leaders[shard_].load() == runtime.cluster.self && from < until) {
      Job job;
      job.client = comparing_client;
      job.run = [&runtime, under_way, seen = seen_,
                 records = ComparedRecords{shard_, from, until}]() mutable {
        const auto sum = sum_here(runtime, records);
        if (!sum) return caf::message{};
        const RecordsSum& here = *sum;
        const bool is_readable = here.until > records.from;
        // What can't be read is found again in the next round; what lies behind it comes next.
        records.until = is_readable ? here.until : records.from + 1;
        seen->next = records.until;
        const auto unlike = [seen] { seen->unlike.fetch_add(1); };
        is_readable ? compare_with_others(runtime, records, here, unlike) : unlike();
        return caf::message{};
      };
      return caf::anon_send(runtime.lists, std::move(job));
    }
    seen_->next = 0;
    shard_ = static_cast<ShardNumber>((shard_ + 1u) % runtime.leaders.size());
  }
}

}  // namespace usher
