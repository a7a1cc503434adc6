// Decides which threads read a list. Searches and very long pages each have a worker pool and a
// fair queue of their own, so neither can occupy the readers of ordinary pages, histories and the
// feed. Also keeps the search index near the journal's end. Any thread may call.
#pragma once

#include <caf/actor.hpp>
#include <caf/fwd.hpp>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/search/query.hpp"
#include "actors/market/search/sort_key.hpp"
#include "actors/market/search/ticket_search.hpp"
#include "actors/runtime/shard_scan.hpp"

namespace usher {

class ListReaders {
 public:
  // A request for more rows is a bulk read.
  static constexpr std::size_t ordinary_rows_max = 200;
  // Background indexing starts when this many records are new. A search indexes the rest itself.
  static constexpr FeedSeq index_batch_records = 8'192;

  // The arguments must outlive the actors.
  ListReaders(caf::actor_system& system, const Runtime& runtime, const MarketOptions& options,
              MarketGauges& gauges);

  [[nodiscard]] const Runtime& runtime() const { return runtime_; }
  [[nodiscard]] const Journal& journal() const { return runtime_.journal; }

  // For Door::run_fresh and Door::run_stale.
  [[nodiscard]] const caf::actor& queue_for(const PageRequest& page) const;
  [[nodiscard]] const caf::actor& queue_for(const TicketSearch& request) const;
  // Blocks on the disk: call it from queue_for(request).
  [[nodiscard]] Answered<Page<TicketRow>> read_for_sale(const TicketSearch& request,
                                                        const ShardScan& scan) const;
  // The keys of the matching shows (show_entry.hpp). nullopt: the caller has to scan the list.
  [[nodiscard]] std::optional<std::vector<search::SortKey>> find_shows(const search::Query& query,
                                                                       const search::Window& window,
                                                                       const ShardScan& scan) const;
  // Until this ends, a look-up waits for the whole index.
  [[nodiscard]] bool is_loading_index() const;

  // Call at start-up and after each commit. Does not block.
  void update_index() const;

  // `others` and this object's actors, in the order in which to stop them.
  [[nodiscard]] std::vector<caf::actor> actors_after(std::vector<caf::actor> others) const;

 private:
  struct Pool {
    caf::actor workers;
    caf::actor queue;
  };
  struct Shared;
  class IndexRun;

  [[nodiscard]] Pool spawn_pool(caf::actor_system& system, const std::string& name) const;

  const Runtime& runtime_;
  const std::shared_ptr<Shared> shared_;  // jobs may outlive this object
  const Pool search_;
  const Pool bulk_;
};

}  // namespace usher
