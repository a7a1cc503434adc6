// Replays every record of a data directory and compares what follows from them with what is stored
// and with the promises: the part of `verify` that knows aggregates, and all of `rebuild`. Keeps
// the state of every aggregate in memory; offline only.
//
// An application instantiates ReplayOf<App> in one place. It says what it checks of all aggregates
// of a shard together, and what it counts beside these:
//   struct Tally : ReplayCounts { ... };
//   static void check(const ReplayedShard<App>& shard, Tally& tally, const ReplayReport& report);
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/runtime/application.hpp"
#include "actors/runtime/projections/derivation.hpp"
#include "actors/runtime/projections/stored_rows.hpp"
#include "persistence/journal/verify.hpp"
#include "persistence/key_layout.hpp"

namespace usher {

struct ReplayCounts {
  std::uint64_t reminders = 0, rows = 0, snapshots = 0;
};
using ReplayReport = std::function<void(std::string what)>;

template <class A>
struct Replayed {
  Version version = 0;
  typename A::State state;
};
template <class A>
using ReplayedStates = std::unordered_map<std::string, Replayed<A>>;  // by stream

// What the records of one shard come to.
struct ReplayedRows {
  ShardNumber number = 0;
  std::map<std::string, std::string> rows;  // by stored key
  std::set<std::string> reminders;          // stored keys
  bool is_readable = true;                  // false: what follows from some event is not known

  [[nodiscard]] bool has(const ReminderKey& reminder) const {
    return reminders.contains(keys::reminder(number, reminder));
  }
  void take(const Derived& derived);
};
template <class App>
struct ReplayedShard : ReplayedRows {
  ForEachAggregate<App, ReplayedStates> states;

  template <class A>
  const ReplayedStates<A>& of() const {
    return std::get<ReplayedStates<A>>(states);
  }
  template <class A>
  ReplayedStates<A>& of() {
    return std::get<ReplayedStates<A>>(states);
  }
};

// The part of ReplayOf<App> that does not depend on the application.
class ReplayChecks {
 public:
  [[nodiscard]] const std::vector<Finding>& findings() const { return findings_; }

 protected:
  explicit ReplayChecks(std::size_t findings_max) : findings_max_(findings_max) {}
  void report(ShardNumber shard, std::optional<Offset> offset, std::string what);
  void compare_rows(const Store& store, const ReplayedRows& replayed);
  void compare_reminders(const Store& store, const ReplayedRows& replayed);
  // Replaces the rows and reminders, and erases the snapshots.
  WriteBatch rebuild_rows(const Store& store, const ReplayedRows& replayed);

 private:
  StoredRows stored_rows_;
  std::vector<Finding> findings_;
  std::size_t findings_max_;
};

template <class App>
class ReplayOf : public ReplayChecks {
 public:
  using Tally = typename App::Tally;

  explicit ReplayOf(std::size_t findings_max = 1'000);
  ~ReplayOf();
  ReplayOf(const ReplayOf&) = delete;
  ReplayOf& operator=(const ReplayOf&) = delete;

  // In journal order within each shard.
  void see(const Record& record);

  // Some of the shard's records are missing or damaged: what the others come to is not what was.
  void miss_records(ShardNumber number);

  // After the last record of a shard: what the application checks, that versions have no gap (P5),
  // and the stored rows, reminders and snapshots of that shard against the replayed ones (P6).
  // Frees the shard's states.
  void finish_shard(const Store& store, ShardNumber number);

  // Instead of comparing: the puts and erases that make the stored derived data of the shard equal
  // to the replayed, snapshots included. Nobody else may write between the shards.
  [[nodiscard]] WriteBatch rebuild_shard(const Store& store, ShardNumber number);

  [[nodiscard]] const Tally& counts() const { return counts_; }

 private:
  ReplayedShard<App>& shard(ShardNumber number) {
    if (!shard_) {
      shard_ = std::make_unique<ReplayedShard<App>>();
      shard_->number = number;
    }
    return *shard_;
  }

  template <class A>
  void apply(const Record& record, ReplayedShard<App>& shard) {
    const auto key = key_of<A>(record.stream);
    const auto event = decode_event<A>(record.type, record.schema, record.payload);
    if (!key || !event) {
      shard.is_readable = false;
      return report(record.shard, record.offset,
                    std::string{words_of(key ? event.error() : CodecError::malformed)});
    }
    auto& states = shard.template of<A>();
    const auto found = states.find(record.stream);
    const auto* before = found == states.end() ? nullptr : &found->second;
    const Version version = before ? before->version : 0;
    if (record.version != version + 1)
      return report(record.shard, record.offset, "P5: the versions of the stream have a gap");
    if constexpr (requires { &Hosted<A>::audit; })  // an application's check of single events
      if (auto fault = before ? Hosted<A>::audit(*key, before->state, *event) : ""; !fault.empty())
        report(record.shard, record.offset, std::move(fault));
    auto after = A::evolve(before ? &before->state : nullptr, *event);
    const auto derived =
        derive<A>(*key, before ? &before->state : nullptr, version, std::span{&*event, 1}, after);
    shard.take(derived);
    states.insert_or_assign(record.stream, Replayed<A>{record.version, std::move(after)});
  }

  template <class A>
  void compare_snapshot(const Store& store, ShardNumber number, const std::string& stream,
                        const Replayed<A>& replayed) {
    const auto value = store.get(Family::snapshots, keys::snapshot(number, stream));
    if (!value || !*value) return;
    ++counts_.snapshots;
    const auto snapshot = keys::read_snapshot_value(**value);
    // One that is damaged counts as none: Verification tells of it. So does one whose schema this
    // program does not read, as it does for whoever reads it: the events give the state again. One
    // of an earlier schema is lifted.
    if (!snapshot) return;
    const auto state = decode_state<A>(snapshot->state);
    if (!state && state.error() == CodecError::unknown_schema) return;
    if (snapshot->version != replayed.version || !state ||
        encode_state(*state) != encode_state(replayed.state))
      report(number, {}, "P6: a snapshot differs from the replay: " + shown(stream));
  }

  std::unique_ptr<ReplayedShard<App>> shard_;  // the one being replayed
  Tally counts_;
};

// These are defined outside the class, because `extern template` does not apply to inline members.

template <class App>
ReplayOf<App>::ReplayOf(std::size_t findings_max) : ReplayChecks(findings_max) {}
template <class App>
ReplayOf<App>::~ReplayOf() = default;

template <class App>
void ReplayOf<App>::see(const Record& record) {
  const bool is_known = with_aggregate_of(
      AllAggregates<App>{}, record.stream,
      [&]<class A>(std::type_identity<A>) { apply<A>(record, shard(record.shard)); });
  if (is_known) return;
  shard(record.shard).is_readable = false;
  report(record.shard, record.offset, "a stream has an unknown aggregate type");
}

template <class App>
void ReplayOf<App>::finish_shard(const Store& store, ShardNumber number) {
  auto& replayed = shard(number);
  App::check(replayed, counts_, [&](std::string what) { report(number, {}, std::move(what)); });
  compare_rows(store, replayed);
  compare_reminders(store, replayed);
  const auto check_snapshots = [&]<class A>(const ReplayedStates<A>& states) {
    for (const auto& [stream, each] : states) compare_snapshot(store, number, stream, each);
  };
  std::apply([&](const auto&... each) { (check_snapshots(each), ...); }, replayed.states);
  counts_.rows += replayed.rows.size();
  counts_.reminders += replayed.reminders.size();
  shard_.reset();
}

template <class App>
WriteBatch ReplayOf<App>::rebuild_shard(const Store& store, ShardNumber number) {
  auto& replayed = shard(number);
  // What another program made of its records is better than half of it.
  if (!replayed.is_readable) {
    report(number, {}, "not rebuilt, as not all of its events could be read");
    shard_.reset();
    return {};
  }
  WriteBatch batch = rebuild_rows(store, replayed);
  const auto put_snapshots = [&]<class A>(const ReplayedStates<A>& states) {
    for (const auto& [stream, each] : states)
      batch.put(Family::snapshots, keys::snapshot(number, stream),
                keys::snapshot_value(each.version, encode_state(each.state)));
    counts_.snapshots += states.size();
  };
  std::apply([&](const auto&... each) { (put_snapshots(each), ...); }, replayed.states);
  counts_.rows += replayed.rows.size();
  counts_.reminders += replayed.reminders.size();
  shard_.reset();
  return batch;
}

template <class App>
void ReplayOf<App>::miss_records(ShardNumber number) {
  shard(number).is_readable = false;
}

}  // namespace usher
