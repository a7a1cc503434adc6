#include "actors/market/shows/allocation/allocator_host.hpp"

#include <list>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/ledger/totals/running_totals.hpp"
#include "actors/market/shows/allocation/allocation_batch.hpp"
#include "actors/market/shows/allocation/clearing_batch.hpp"
#include "actors/market/shows/allocation/stock_cache.hpp"
#include "actors/market/shows/show_hosting.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/exactly_once.hpp"

namespace usher {
namespace {

class AllocatorActor {
 public:
  AllocatorActor(caf::event_based_actor* self, AggregateHost<Allocator>::Place place)
      : self_(self), place_(std::move(place)), runtime_(*place_.runtime) {}

  void on_ask(Ask<Allocator> ask) {
    if (has_left_) return unheard_.emplace_back(std::move(ask)), void();
    if (std::holds_alternative<Allocator::Refresh>(ask.command)) is_stale_ = true;
    if (is_deposed_) return refuse(ask, Failure::unavailable);
    if (waiting_.size() >= runtime_.options.asks_in_flight_max)
      return refuse(ask, Failure::overloaded);
    waiting_.push_back(std::move(ask));
    schedule();
  }

  void on(Passivate) {
    is_leaving_ = true;
    schedule();
  }
  void on(Deposed) {
    is_leaving_ = is_deposed_ = true;
    for (auto& ask : std::exchange(waiting_, {})) refuse(ask, Failure::unavailable);
    schedule();
  }
  void on(Overdue overdue) {
    for (auto& request : requests_)
      if (overdue.now > request.ask.options.deadline) refuse(request.ask, Failure::unknown);
    for (auto& ask : waiting_)
      if (overdue.now > ask.options.deadline) refuse(ask, Failure::timed_out);
    waiting_.remove_if([](const Ask<Allocator>& ask) { return !ask.done; });
  }
  void on(Farewell) {
    if (const auto idle = idle_stock_.lock()) stocks().drop(idle.get());
    self_->send(place_.shard_actor, Gone<Allocator>{place_.key, std::move(unheard_), {}});
    self_->quit();
  }

  // The commands are taken first, so that the show is read after they were sent.
  void start_batch() {
    take_requests();
    if (!stock_) stock_ = idle_stock_.lock();
    if (is_deposed_) return finish(Failure::unavailable);
    const bool is_published = stock_ && stock_->inventory.show().stage != Show::Stage::draft;
    if (!std::exchange(is_stale_, false) && is_published) return run_batch();

    const auto read = std::make_shared<Answered<std::shared_ptr<Stock>>>(std::exchange(stock_, {}));
    Job job{[read, &journal = runtime_.journal, shard = place_.shard, show = place_.key.show] {
      *read = read_stock(journal, shard, show, **read);
      return caf::make_message(read->has_value());
    }};
    self_->request(runtime_.readers, caf::infinite, std::move(job))
        .then(
            [this, read](bool is_read) {
              if (!is_read) return finish(Failure::unavailable);
              stock_ = **read;
              run_batch();
            },
            [this](const caf::error&) { finish(Failure::overloaded); });
  }

 private:
  StockCache& stocks() const { return *static_cast<MarketGauges&>(runtime_.gauges).stocks; }

  static bool clears(const Ask<Allocator>& ask) {
    return ClearingBatch::order_in(ask.command) != nullptr;
  }

  // A batch has the kind of the oldest command. It passes over the others, so that refunds during a
  // sale do not cut its batches short.
  void take_requests() {
    if (waiting_.empty()) return;
    const bool is_clearing = clears(waiting_.front());
    const std::size_t most =
        is_clearing ? ClearingBatch::requests_max : AllocationBatch::tickets_max;
    std::size_t taken = 0;
    for (auto ask = waiting_.begin(); ask != waiting_.end() && taken < most;) {
      if (clears(*ask) != is_clearing) {
        ++ask;
        continue;
      }
      taken += AllocationBatch::tickets_in(ask->command);
      requests_.push_back({std::move(*ask)});
      ask = waiting_.erase(ask);
    }
  }

  // By a message to itself, so that the batch includes all that is in the mailbox.
  void schedule() {
    if (is_busy_ || has_left_) return;
    if (!waiting_.empty() || has_more_) {
      is_busy_ = true;
      self_->send(self_, Flush{});
    } else if (is_leaving_) {
      has_left_ = true;
      self_->send(place_.shard_actor, Leaving<Allocator>{place_.key});
    }
  }

  void run_batch() {
    Transaction::Site site{self_, &runtime_, slot_of(place_.key), place_.epoch, place_.reminders};
    if (!requests_.empty() && clears(requests_.front().ask)) {
      clearing_ = std::make_unique<ClearingBatch>(std::move(site), place_.key.show, stock_.get(),
                                                  requests_);
      return clearing_->run([this](std::optional<Failure> failure) { finish(failure); });
    }
    batch_ = std::make_unique<AllocationBatch>(std::move(site), stock_.get(), requests_);
    batch_->run([this](std::optional<Failure> failure) { finish(failure); });
  }

  void finish(std::optional<Failure> failure) {
    // Only an allocation batch knows whether a cancellation or a follow-up has more to do.
    has_more_ = !failure && (batch_ ? batch_->has_more() : stock_ != nullptr);
    if (batch_ && batch_->has_replanned()) is_stale_ = true;
    batch_.reset();
    clearing_.reset();
    const auto previous = std::exchange(idle_stock_, {}).lock();
    if (failure) stock_.reset();
    if (previous && previous != stock_) stocks().drop(previous.get());
    const auto first_waiting = waiting_.begin();
    for (auto& request : std::exchange(requests_, {})) {
      if (!request.ask.done) continue;
      if (failure)
        refuse(request.ask, *failure);
      else if (!request.answer)
        waiting_.insert(first_waiting, std::move(request.ask));
      else if (*request.answer && std::holds_alternative<Allocator::ReadSales>(request.ask.command))
        answer_with_sales(*request.answer->value().state, std::move(request.ask.done));
      else
        request.ask.done(*std::move(request.answer));
    }
    report_cancellation();
    if (stock_) stocks().keep(stock_, stock_->bytes());
    idle_stock_ = stock_;
    if (!has_more_ && waiting_.empty()) stock_.reset();
    is_busy_ = false;
    schedule();
  }

  void report_cancellation() {
    if (!stock_ || has_more_) return;
    const Show::State& show = stock_->inventory.show();
    if (show.stage == Show::Stage::cancelled && !show.cancellation_finished)
      Outbox{self_, runtime_}.tell_here<Show>(place_.key.show, Show::FinishCancellation{});
  }

  void answer_with_sales(const Allocator::State& counts, Callback<Seen<Allocator>> asker) const {
    const auto done =
        exactly_once<Seen<Allocator>>(runtime_, std::move(asker), Failure::overloaded);
    RunningTotals* totals = static_cast<MarketGauges&>(runtime_.gauges).totals;
    Job job{[counts, done, totals, show = place_.key.show] {
      done(totals->sales_of(show).transform([&counts](ShowSales sales) {
        auto answer = std::make_shared<Allocator::State>(counts);
        answer->sales = std::move(sales);
        return Seen<Allocator>{1, std::move(answer)};
      }));
      return caf::message{};
    }};
    job.client = "sales of " + place_.key.show.hex();
    job.refused = [done](DurationMs) { done(failed_with(Failure::overloaded)); };
    job.abandoned = [done] { done(failed_with(Failure::unavailable)); };
    caf::anon_send(runtime_.lists, std::move(job));
  }

  static void refuse(Ask<Allocator>& ask, Failure failure) {
    if (const auto done = std::exchange(ask.done, {})) done(failed_with(failure));
  }

  caf::event_based_actor* self_;
  AggregateHost<Allocator>::Place place_;
  const Runtime& runtime_;
  std::shared_ptr<Stock> stock_;     // while there is work
  std::weak_ptr<Stock> idle_stock_;  // expired: it must be read
  std::list<Ask<Allocator>> waiting_;
  std::vector<AllocationBatch::Request> requests_;  // of the batch in flight
  std::unique_ptr<AllocationBatch> batch_;
  std::unique_ptr<ClearingBatch> clearing_;                          // instead
  std::list<std::variant<Ask<Allocator>, Get<Allocator>>> unheard_;  // for its successor
  bool is_stale_ = false;                                            // the show has changed
  bool is_busy_ = false;
  bool has_more_ = false;
  bool is_leaving_ = false;
  bool is_deposed_ = false;
  bool has_left_ = false;
};

}  // namespace

caf::behavior AggregateHost<Allocator>::make(caf::event_based_actor* self, Place place) {
  needs_a_restart(self, *place.runtime, "the allocator of a show");  // it may hold locks
  const auto actor = std::make_shared<AllocatorActor>(self, std::move(place));
  return {
      [actor](Ask<Allocator>& ask) { actor->on_ask(std::move(ask)); },
      [](const Get<Allocator>& get) { get.done(failed_with(Failure::unavailable)); },
      [actor](Flush) { actor->start_batch(); },
      [actor](const Notice& notice) {
        std::visit([&actor](const auto& what) { actor->on(what); }, notice);
      },
  };
}

// Sent before the seller is answered, so no later order sees the old prices.
void Hosted<Show>::perform(const Outbox& outbox, const ShowId& id, const Show::Effect&) {
  outbox.tell_here<Allocator>({id}, Allocator::Refresh{});
}

template struct Compiled<Allocator>;
template struct Compiled<SaleProgress>;
template struct Compiled<Waiter>;

}  // namespace usher
