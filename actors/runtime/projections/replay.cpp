#include "actors/runtime/projections/replay.hpp"

namespace usher {

void ReplayedRows::take(const Derived& derived) {
  for (const auto& row : derived.rows) {
    auto stored = keys::row(row.view, row.key, number);
    if (row.value)
      rows[std::move(stored)] = *row.value;
    else
      rows.erase(stored);
  }
  for (const auto& change : derived.reminders) {
    auto stored = keys::reminder(number, change.key);
    if (change.set)
      reminders.insert(std::move(stored));
    else
      reminders.erase(stored);
  }
}

void ReplayChecks::report(ShardNumber shard, std::optional<Offset> offset, std::string what) {
  if (findings_.size() < findings_max_) findings_.push_back({shard, offset, std::move(what)});
}

void ReplayChecks::compare_rows(const Store& store, const ReplayedRows& replayed) {
  if (stored_rows_.are(replayed.rows, store, replayed.number)) return;
  auto missing = replayed.rows;
  StoredRows::for_each(replayed.number, store, [&](std::string_view key, std::string_view value) {
    const auto expected = missing.find(std::string{key});
    if (expected == missing.end())
      return report(replayed.number, {}, "P6: a row is left over: " + shown(key));
    if (expected->second != value) report(replayed.number, {}, "P6: a row differs: " + shown(key));
    missing.erase(expected);
  });
  for (const auto& [key, value] : missing)
    report(replayed.number, {}, "P6: a row is missing: " + shown(key));
}

void ReplayChecks::compare_reminders(const Store& store, const ReplayedRows& replayed) {
  const auto prefix = keys::shard_prefix(replayed.number);
  std::set<std::string> stored;
  for (auto reminders = store.scan(Family::reminders, keys::all_with(prefix)); reminders->valid();
       reminders->next())
    stored.emplace(reminders->key());
  for (const auto& key : replayed.reminders)
    if (!stored.contains(key))
      report(replayed.number, {}, "P6: a reminder is missing: " + shown(key));
  for (const auto& key : stored)
    if (!replayed.reminders.contains(key))
      report(replayed.number, {}, "P6: a reminder is left over: " + shown(key));
}

WriteBatch ReplayChecks::rebuild_rows(const Store& store, const ReplayedRows& replayed) {
  const ShardNumber number = replayed.number;
  WriteBatch batch;
  batch.erase(Family::meta, keys::underived(number));
  if (!stored_rows_.are(replayed.rows, store, number)) {
    if (stored_rows_.had_any(number))  // it reads those of all shards
      StoredRows::for_each(number, store, [&](std::string_view key, std::string_view) {
        batch.erase(Family::views, std::string{key});
      });
    for (auto& [key, value] : replayed.rows) batch.put(Family::views, key, value);
  }
  const auto prefix = keys::shard_prefix(number);
  for (const auto family : {Family::reminders, Family::snapshots})
    for (auto cursor = store.scan(family, keys::all_with(prefix)); cursor->valid(); cursor->next())
      batch.erase(family, std::string{cursor->key()});
  for (const auto& key : replayed.reminders) batch.put(Family::reminders, key, {});
  return batch;
}

}  // namespace usher
