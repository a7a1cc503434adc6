// When the running totals load, write and delete their checkpoints.
#include <algorithm>
#include <format>
#include <limits>

#include "actors/market/core/codec.hpp"
#include "actors/market/ledger/totals/running_totals.hpp"
#include "base/invariant.hpp"
#include "base/read_file.hpp"

namespace usher {
namespace stored_totals {
namespace {

Answered<bool> is_in_log(const Journal& journal, ShardNumber shard, const ReadPosition& position) {
  if (position.next == 0) return true;
  const auto last = journal.read_shard(shard, position.next - 1, 1);
  if (!last) return failed_with(Failure::unavailable);
  return !last->empty() && ReadPosition::after(last->front()) == position;
}

// Without a usable file, the part starts at the beginning of the log.
template <class Part>
Answered<void> load(const Journal& journal, ShardNumber shard, const std::filesystem::path& file,
                    Part& part) {
  const std::string bytes = file.empty() ? "" : read_file(file).value_or("");
  if (auto stored = Part::decode(bytes)) {
    const auto fits = is_in_log(journal, shard, stored->position);
    if (!fits) return std::unexpected{fits.error()};
    if (*fits) {
      part.position = stored->position;
      part.value = std::move(stored->value);
      part.stored_next = part.position.next;
      part.stored_bytes = bytes.size();
    }
  }
  part.is_loaded = true;
  return {};
}

template <class Part>
Answered<void> store(const std::filesystem::path& file, Part& part, bool is_urgent) {
  INVARIANT(part.is_loaded && part.position.next >= part.stored_next);
  const Offset due = std::max(RunningTotals::checkpoint_records_min,
                              part.stored_bytes / RunningTotals::checkpoint_bytes_per_record_max);
  if (part.position.next - part.stored_next < (is_urgent ? 1 : due)) return {};
  const std::string bytes = part.encode();
  if (!write_checkpoint(file, bytes)) return failed_with(Failure::unavailable);
  part.stored_next = part.position.next;
  part.stored_bytes = bytes.size();
  return {};
}

template <class Part>
void discard(const std::filesystem::path& file, Part& part) {
  std::error_code failed;
  std::filesystem::remove(file, failed);
  if (!failed) part.stored_next = part.stored_bytes = 0;
}

}  // namespace
}  // namespace stored_totals

std::filesystem::path RunningTotals::file_of(ShardNumber shard, Reading part) const {
  if (folder_.empty()) return {};
  return folder_ / std::format("{}.{}", shard, part == Reading::books ? "books" : "names");
}

Answered<void> RunningTotals::resume(ShardNumber shard, Followed& followed, Reading reading) const {
  // While a node runs, only a log that was dropped can be replaced.
  if (const auto holdings = journal_.holdings_version(); followed.holdings != holdings) {
    const auto fits =
        stored_totals::is_in_log(journal_, shard,
                                 std::ranges::max(followed.books.position, followed.names.position,
                                                  {}, &ReadPosition::next));
    if (!fits) return std::unexpected{fits.error()};
    if (!*fits) followed = Followed{};
    followed.holdings = holdings;
  }
  const auto load = [&](auto& part) -> Answered<void> {
    if (part.is_loaded) return {};
    return stored_totals::load(journal_, shard, file_of(shard, reading), part);
  };
  return reading == Reading::books ? load(followed.books) : load(followed.names);
}

RunningTotals::Saved RunningTotals::save(ShardNumber shard, Saving saving) {
  INVARIANT(!folder_.empty());
  const std::lock_guard lock{shards_[shard].mutex};
  Followed& followed = shards_[shard].followed;
  const auto books = file_of(shard, Reading::books), names = file_of(shard, Reading::names);
  const bool erases = saving >= Saving::with_erased_names;

  auto saved = catch_up(shard, followed, Reading::books, records_per_save_max);
  if (saved) saved = stored_totals::store(books, followed.books, saving == Saving::changed);
  if (saved) {
    saved = catch_up(shard, followed, Reading::names, records_per_save_max);
    const Offset stored_next = followed.names.stored_next;
    const bool has_erased_name = stored_next > 0 && followed.last_erasure >= stored_next;
    if (saved)
      saved = stored_totals::store(names, followed.names,
                                   saving == Saving::changed || (erases && has_erased_name));
  }
  if (!saved && is(saved.error(), Failure::overloaded)) return Saved::still_behind;

  // A file of names that cannot be kept up to date may contain an erased one.
  if (erases) {
    remove_unfinished_checkpoint(names);
    if (!saved || followed.names.stored_next == 0) stored_totals::discard(names, followed.names);
  }
  if (journal_.holds(shard)) return saved ? Saved::done : Saved::failed;
  stored_totals::discard(books, followed.books);
  stored_totals::discard(names, followed.names);
  return Saved::done;
}

bool RunningTotals::has_wrong_checkpoint(ShardNumber shard) {
  Followed resumed, replayed;
  replayed.books.is_loaded = replayed.names.is_loaded = true;
  constexpr auto whole_log = std::numeric_limits<std::size_t>::max();
  for (const Reading reading : {Reading::books, Reading::names}) {
    if (!catch_up(shard, replayed, reading, whole_log)) return false;  // the log is at fault
    if (!catch_up(shard, resumed, reading, whole_log)) return true;
  }
  return resumed.books.value.totals != replayed.books.value.totals ||
         resumed.names.value != replayed.names.value;
}

}  // namespace usher
