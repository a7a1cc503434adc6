#include "actors/market/search/list_readers.hpp"

#include <atomic>
#include <caf/send.hpp>
#include <utility>

#include "actors/market/search/sale_scan.hpp"
#include "actors/market/search/ticket_index.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/scheduling/fair_line.hpp"
#include "actors/runtime/scheduling/worker_pool.hpp"

namespace usher {

struct ListReaders::Shared {
  Shared(const Runtime& runtime, const MarketOptions& options, MarketGauges& market_gauges)
      : index(runtime.journal,
              {.bytes_max = options.search_index_bytes_max,
               .log = runtime.log,
               .is_readable =
                   [&runtime](ShardNumber shard) { return runtime.directory.is_readable(shard); }}),
        scan_rows_max(options.search_rows_max),
        gauges(market_gauges) {}

  Answered<Page<TicketRow>> read(const TicketSearch& request, const ShardScan& scan) {
    if (!request.text.empty()) {
      auto page = search::search_page(index, request, scan);
      gauges.search_index_bytes = index.bytes();
      if (page) return *std::move(page);
      ++gauges.search_scans;
    }
    const std::size_t rows_max = scan.share_of(scan_rows_max, index.journal().shard_count());
    return list_tickets_for_sale(index.journal(), request, rows_max, scan);
  }

  [[nodiscard]] bool is_batch_due() const {
    return index.journal().feed_end() >= last_run_at + index_batch_records ||
           index.journal().holdings_version() != last_holdings;
  }

  search::TicketIndex index;
  const std::size_t scan_rows_max;
  MarketGauges& gauges;
  std::atomic<FeedSeq> last_run_at{0};          // the feed's end when the last IndexRun began
  std::atomic<std::uint64_t> last_holdings{0};  // likewise: a departed shard frees its entries
  std::atomic<bool> is_indexing{false};         // an IndexRun exists
  std::atomic<bool> has_run{false};             // one has ended
};

// Indexes up to the journal's present end as a chain of short jobs, so that shutdown never waits
// for a whole load. The run ends with its last job, whether that was executed or refused.
class ListReaders::IndexRun : public std::enable_shared_from_this<IndexRun> {
 public:
  IndexRun(std::shared_ptr<Shared> shared, caf::actor queue)
      : shared_(std::move(shared)), queue_(std::move(queue)) {
    aim_at_end();
  }
  ~IndexRun() {
    shared_->has_run = true;
    shared_->is_indexing = false;
  }
  IndexRun(const IndexRun&) = delete;
  IndexRun& operator=(const IndexRun&) = delete;

  void enqueue() {
    Job job;
    job.client = "search index";
    job.trace = {};
    job.run = [self = shared_from_this()] {
      self->step();
      return caf::message{};
    };
    caf::anon_send(queue_, std::move(job));
  }

 private:
  void aim_at_end() {
    shared_->last_run_at = shared_->index.journal().feed_end();
    shared_->last_holdings = shared_->index.journal().holdings_version();
    ends_ = shared_->index.journal_ends();
  }

  void step() {
    using Step = search::TicketIndex::Step;
    const Step result = shared_->index.step_towards(ends_);
    shared_->gauges.search_index_bytes = shared_->index.bytes();
    if (result == Step::more) return enqueue();
    if (result == Step::unavailable || !shared_->is_batch_due()) return;
    aim_at_end();
    enqueue();
  }

  const std::shared_ptr<Shared> shared_;
  const caf::actor queue_;
  std::vector<Offset> ends_;
};

ListReaders::ListReaders(caf::actor_system& system, const Runtime& runtime,
                         const MarketOptions& options, MarketGauges& gauges)
    : runtime_(runtime),
      shared_(std::make_shared<Shared>(runtime, options, gauges)),
      search_(spawn_pool(system, "search readers")),
      bulk_(spawn_pool(system, "bulk readers")) {}

// With the limits of the runtime's list readers. Threads start on first use.
ListReaders::Pool ListReaders::spawn_pool(caf::actor_system& system,
                                          const std::string& name) const {
  const RuntimeOptions& options = runtime_.options;
  Gauges& gauges = runtime_.gauges;
  const std::size_t threads = options.reader_threads;
  Pool pool;
  pool.workers = spawn_worker_pool(system, options, gauges,
                                   {.name = name, .workers = threads, .queue_max = threads},
                                   nullptr, runtime_.log);
  pool.queue =
      spawn_fair_line(system, pool.workers,
                      {.name = "the queue of " + name,
                       .limits = {threads, options.reader_queue_max, 3 * options.stalled_append_ms},
                       .simulated = options.simulated},
                      {&gauges.reader_queue, &gauges.failures, &gauges.actor_failed}, runtime_.log);
  return pool;
}

const caf::actor& ListReaders::queue_for(const PageRequest& page) const {
  return page.limit > ordinary_rows_max ? bulk_.queue : runtime_.lists;
}

const caf::actor& ListReaders::queue_for(const TicketSearch& request) const {
  return request.text.empty() ? queue_for(request.page) : search_.queue;
}

Answered<Page<TicketRow>> ListReaders::read_for_sale(const TicketSearch& request,
                                                     const ShardScan& scan) const {
  return shared_->read(request, scan);
}

std::optional<std::vector<search::SortKey>> ListReaders::find_shows(const search::Query& query,
                                                                    const search::Window& window,
                                                                    const ShardScan& scan) const {
  auto keys = shared_->index.find(query, window, scan, search::TicketIndex::List::shows);
  shared_->gauges.search_index_bytes = shared_->index.bytes();
  if (!keys) ++shared_->gauges.search_scans;
  return keys;
}

bool ListReaders::is_loading_index() const { return shared_->is_indexing && !shared_->has_run; }

void ListReaders::update_index() const {
  if (shared_->is_batch_due() && !shared_->is_indexing.exchange(true))
    std::make_shared<IndexRun>(shared_, search_.queue)->enqueue();
}

std::vector<caf::actor> ListReaders::actors_after(std::vector<caf::actor> others) const {
  others.insert(others.end(), {search_.queue, search_.workers, bulk_.queue, bulk_.workers});
  return others;
}

}  // namespace usher
