// The search index of one node: an in-memory projection of the tickets for sale and the public
// shows. Each shard is loaded from the stored list, and then follows that shard's journal by
// offset. It therefore does not matter whether records arrive by a local write, by replication or
// by snapshot transfer. Thread-safe. Blocks on the disk: for reader threads. See
// docs/decisions/0049-search-index.md.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <shared_mutex>
#include <string>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/search/ticket_search.hpp"
#include "actors/market/search/title_index.hpp"
#include "actors/runtime/shard_scan.hpp"
#include "persistence/journal.hpp"

namespace usher::search {

// nullopt: the ticket is not for sale.
[[nodiscard]] std::optional<SortKey> sort_key_of(const TicketId& id, const Ticket::State& state);
[[nodiscard]] TicketId ticket_id_of(const SortKey& key);

struct TicketIndexOptions {
  std::size_t bytes_max = 0;      // checked after each step; beyond it the index is discarded
  std::size_t step_rows = 8'192;  // rows or records read by one step
  std::function<void(const std::string&)> log = {};  // warnings; may be empty
  // Whether a shard that the journal holds is complete. Empty: all are.
  std::function<bool(ShardNumber)> is_readable = {};
};

class TicketIndex {
 public:
  enum class List : std::uint8_t { tickets, shows };

  TicketIndex(const Journal& journal, TicketIndexOptions options);

  [[nodiscard]] const Journal& journal() const { return journal_; }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }

  // The first matches in the window, reflecting everything applied to the journal before the call.
  // nullopt: the index is over its memory limit, or a shard could not be read.
  [[nodiscard]] std::optional<std::vector<SortKey>> find(const Query& query, const Window& window,
                                                         const ShardScan& scan = {},
                                                         List list = List::tickets);

  // Does a bounded part of the work that the next find() would have to do to reach `ends`.
  enum class Step : std::uint8_t { done, more, unavailable };
  Step step_towards(const std::vector<Offset>& ends);
  [[nodiscard]] std::vector<Offset> journal_ends() const;  // by shard

  // Frees a shard's entries. The next step loads what the store then holds of that shard.
  void drop_shard(ShardNumber shard);

 private:
  enum class Phase : std::uint8_t { absent, loading, following };
  struct Shard {
    Phase phase = Phase::absent;
    Offset next = 0;  // the first record not yet indexed
    TitleIndex titles;
    TitleIndex shows = {};
  };

  [[nodiscard]] bool is_wanted(ShardNumber shard) const;

  // These need the mutex. A false result of the last five means that a read failed.
  [[nodiscard]] bool has_shard_in(Phase phase) const;
  [[nodiscard]] std::optional<ShardNumber> first_behind(const std::vector<Offset>& ends) const;
  void drop_departed();
  void enforce_memory_limit();
  bool load_rows();
  bool index_row(const Row& row);
  bool follow(ShardNumber number);
  bool index_record(const Record& record);
  bool index_stored(ShardNumber shard, const TicketId& id);

  const Journal& journal_;
  const TicketIndexOptions options_;
  std::atomic<std::size_t> bytes_{0};

  std::shared_mutex mutex_;  // guards the members below
  std::vector<Shard> shards_;
  List loading_ = List::shows;               // first the shows, then the tickets
  std::optional<std::string> loaded_until_;  // the last row key read for the loading shards
  std::uint64_t holdings_ = 0;               // Journal::holdings_version() at the last step
  FeedSeq suspended_until_ = 0;              // after the memory limit was exceeded
};

// One page of search results. Blocks on the disk: for reader threads.
// Has the order and cursors of list_tickets_for_sale, and only the last page is short.
// nullopt: the index could not answer, and the caller has to scan the list.
[[nodiscard]] std::optional<Page<TicketRow>> search_page(TicketIndex& index,
                                                         const TicketSearch& request,
                                                         const ShardScan& scan = {});

}  // namespace usher::search
