#include "actors/market/search/ticket_index.hpp"

#include <algorithm>
#include <format>
#include <mutex>
#include <tuple>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/log_batch.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/search/show_entry.hpp"
#include "actors/runtime/projections/stored_state.hpp"

namespace usher::search {
namespace {

// `state` is null if the ticket is known not to be for sale.
void update_title(TitleIndex& titles, const TicketId& id, const Ticket::State* state) {
  if (state)
    if (const auto key = sort_key_of(id, *state)) return titles.put(*key, state->listing.title);
  const auto bytes = id.by_time();
  titles.erase({reinterpret_cast<const char*>(bytes.data()), bytes.size()});
}

}  // namespace

std::optional<SortKey> sort_key_of(const TicketId& id, const Ticket::State& state) {
  for (const ViewRow& row : rows_of(id, state))
    if (row.view == View::for_sale_by_price) return SortKey{row.key};
  return std::nullopt;
}

TicketId ticket_id_of(const SortKey& key) {
  const std::string_view by_time = key.by(SortBy::id);
  TicketId::Bytes bytes{};
  std::copy(by_time.begin(), by_time.end(), bytes.begin());
  // Undoes Id::by_time: the slot moves from the end to its place after the seconds.
  std::rotate(bytes.begin() + sizeof(std::uint32_t), bytes.end() - sizeof(Slot), bytes.end());
  return TicketId{bytes};
}

TicketIndex::TicketIndex(const Journal& journal, TicketIndexOptions options)
    : journal_(journal), options_(std::move(options)), shards_(journal.shard_count()) {}

std::vector<Offset> TicketIndex::journal_ends() const {
  std::vector<Offset> ends(journal_.shard_count());
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard)
    ends[shard] = journal_.shard_end(shard);
  return ends;
}

std::optional<std::vector<SortKey>> TicketIndex::find(const Query& query, const Window& window,
                                                      const ShardScan& scan, List list) {
  const std::vector<Offset> ends = journal_ends();
  Collector collector{query, window};
  do {
    const std::shared_lock lock{mutex_};
    if (!first_behind(ends)) {
      for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) {
        if (!scan.covers(shard)) continue;
        if (shards_[shard].phase != Phase::following || !is_wanted(shard)) return std::nullopt;
        (list == List::shows ? shards_[shard].shows : shards_[shard].titles).collect(collector);
      }
      return collector.take();
    }
  } while (step_towards(ends) != Step::unavailable);
  return std::nullopt;
}

TicketIndex::Step TicketIndex::step_towards(const std::vector<Offset>& ends) {
  const std::lock_guard lock{mutex_};
  if (journal_.feed_end() < suspended_until_) return Step::unavailable;
  drop_departed();
  const auto behind = first_behind(ends);
  if (!behind) return Step::done;
  const bool was_read = shards_[*behind].phase == Phase::following ? follow(*behind) : load_rows();
  enforce_memory_limit();
  return was_read ? Step::more : Step::unavailable;
}

void TicketIndex::drop_shard(ShardNumber shard) {
  const std::lock_guard lock{mutex_};
  shards_.at(shard) = {};
  enforce_memory_limit();
}

bool TicketIndex::is_wanted(ShardNumber shard) const {
  return journal_.holds(shard) && (!options_.is_readable || options_.is_readable(shard));
}

// A shard's log is the same when it returns, so entries that follow it stay valid. A load may have
// missed rows, though, if its shard left and returned between two steps.
void TicketIndex::drop_departed() {
  const std::uint64_t before = std::exchange(holdings_, journal_.holdings_version());
  for (ShardNumber number = 0; number < journal_.shard_count(); ++number) {
    Shard& shard = shards_[number];
    if (shard.phase == Phase::absent) continue;
    if (is_wanted(number) && (shard.phase == Phase::following || holdings_ <= before + 1)) continue;
    shard = {};
    enforce_memory_limit();
  }
}

bool TicketIndex::has_shard_in(Phase phase) const {
  return std::any_of(shards_.begin(), shards_.end(),
                     [&](const Shard& shard) { return shard.phase == phase; });
}

std::optional<ShardNumber> TicketIndex::first_behind(const std::vector<Offset>& ends) const {
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard)
    if ((shards_[shard].phase != Phase::following || shards_[shard].next < ends[shard]) &&
        is_wanted(shard))
      return shard;
  return std::nullopt;
}

void TicketIndex::enforce_memory_limit() {
  std::size_t bytes = 0, tickets = 0;
  for (const Shard& shard : shards_) {
    bytes += shard.titles.bytes() + shard.shows.bytes();
    tickets += shard.titles.size() + shard.shows.size();
  }
  bytes_ = bytes;
  if (bytes <= options_.bytes_max) return;
  for (Shard& shard : shards_) shard = {};
  bytes_ = 0;
  // Retrying no sooner than this costs at most one row read per record written.
  suspended_until_ = journal_.feed_end() + std::max(tickets, options_.step_rows);
  if (options_.log)
    options_.log(
        std::format("the search index exceeded its memory limit at {} tickets, so searches scan "
                    "the list: raise readers.search_index_bytes_max",
                    tickets));
}

// The list mixes all shards, so one pass loads every absent shard. The pass is not a consistent
// snapshot; follow() corrects whatever changed since it began.
bool TicketIndex::load_rows() {
  if (!has_shard_in(Phase::loading)) {
    loading_ = List::shows;
    loaded_until_.reset();
    for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard)
      if (shards_[shard].phase == Phase::absent && is_wanted(shard))
        shards_[shard] = {Phase::loading, journal_.shard_end(shard), {}};
  }
  RowQuery query;
  query.view = static_cast<std::uint8_t>(loading_ == List::shows ? View::shows_by_start
                                                                 : View::for_sale_by_time);
  query.after = loaded_until_;
  auto rows = journal_.read_rows(query, options_.step_rows);
  if (!rows) return false;
  if (!rows->empty()) query.after = rows->back().key;
  // In key order, consecutive tickets share blocks of the store and cache lines of the index.
  std::sort(rows->begin(), rows->end(), [](const Row& a, const Row& b) {
    return std::tie(a.shard, a.value) < std::tie(b.shard, b.value);
  });
  for (const Row& row : *rows)
    if (shards_[row.shard].phase == Phase::loading && !index_row(row)) return false;
  loaded_until_ = std::move(query.after);
  drop_departed();
  if (rows->size() == options_.step_rows) return true;
  if (loading_ == List::shows) {
    loading_ = List::tickets;
    loaded_until_.reset();
    return !has_shard_in(Phase::loading) || load_rows();
  }
  for (Shard& shard : shards_)
    if (shard.phase == Phase::loading) shard.phase = Phase::following;
  return true;
}

bool TicketIndex::index_row(const Row& row) {
  if (const auto show = id_of_stream<ShowId>(stream_kind<Show>, row.value))
    return index_stored_show(journal_, row.shard, *show, shards_[row.shard].shows);
  const auto id = key_of<Ticket>(row.value);
  return id && index_stored(row.shard, *id);
}

// A seat is listed only while it is on resale, which an amendment begins and a reservation ends.
static bool may_change_titles(std::uint16_t stored_type, std::string_view stream) {
  const auto type = static_cast<RecordType>(stored_type);
  return type == RecordType::show_edited || type == RecordType::show_moved ||
         (type != RecordType::ticket_seat_held && type != RecordType::ticket_sold &&
          key_of<Ticket>(stream));
}

bool TicketIndex::follow(ShardNumber number) {
  Shard& shard = shards_[number];
  const auto records =
      read_log_batch(journal_, number, shard.next, options_.step_rows, may_change_titles);
  if (records && !records->empty() &&
      std::all_of(records->begin(), records->end(),
                  [&](const Record& record) { return index_record(record); })) {
    shard.next = records->back().offset + 1;
    return true;
  }
  shard = {};  // reloading gets past a damaged record
  return false;
}

bool TicketIndex::index_record(const Record& record) {
  const auto type = static_cast<RecordType>(record.type);
  if (type == RecordType::show_edited || type == RecordType::show_moved) {
    const auto show = id_of_stream<ShowId>(stream_kind<Show>, record.stream);
    return show && index_stored_show(journal_, record.shard, *show, shards_[record.shard].shows);
  }
  const auto id = key_of<Ticket>(record.stream);
  if (!id || !may_change_titles(record.type, record.stream)) return true;
  TitleIndex& titles = shards_[record.shard].titles;
  // The most frequent events need no further read.
  if (type == RecordType::ticket_reserved) {
    update_title(titles, *id, nullptr);
  } else if (record.version == 1) {
    const auto event = decode_event<Ticket>(record.type, record.schema, record.payload);
    if (!event) return false;
    const Ticket::State state = Ticket::evolve(nullptr, *event);
    update_title(titles, *id, &state);
  } else {
    return index_stored(record.shard, *id);
  }
  return true;
}

bool TicketIndex::index_stored(ShardNumber shard, const TicketId& id) {
  const auto stored = stored_aggregate<Ticket>(journal_, shard, id);
  if (stored) update_title(shards_[shard].titles, id, stored->state.get());
  return stored.has_value();
}

}  // namespace usher::search
