#include "actors/runtime/replication/feed_publisher.hpp"

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/stateful_actor.hpp>
#include <iterator>
#include <memory>
#include <utility>

#include "actors/runtime/failures.hpp"
#include "actors/runtime/messages.hpp"

namespace usher {
namespace {

class FeedPublisher {
 public:
  using Self = caf::stateful_actor<FeedPublisher>;

  static caf::behavior make(Self* self, const Runtime* runtime, FeedSeq told) {
    // Whoever listens would miss what was not handed on, and not know it.
    needs_a_restart(self, *runtime, "the feed");
    self->state.self_ = self;
    self->state.runtime_ = runtime;
    self->state.told_ = told;
    return {
        [self](FeedBatch& batch) { self->state.publish(std::move(batch.records)); },
        [self](Stop) {
          self->quit();
          return Stopped{};
        },
    };
  }

 private:
  static constexpr std::size_t page = 1'000;

  void publish(std::vector<FeedRecord> records) {
    if (has_given_up_) return;
    if (!runtime_->journal.has_feed()) return hand_on(std::move(records));
    if (records.front().seq > told_ + 1) return read_before(std::move(records));
    const auto before_gap = std::ranges::adjacent_find(
        records, [](const FeedRecord& a, const FeedRecord& b) { return b.seq > a.seq + 1; });
    if (before_gap == records.end()) return hand_on(std::move(records));
    std::vector<FeedRecord> rest{std::make_move_iterator(before_gap + 1),
                                 std::make_move_iterator(records.end())};
    records.erase(before_gap + 1, records.end());
    hand_on(std::move(records));
    read_before(std::move(rest));
  }

  void hand_on(std::vector<FeedRecord> records) {
    told_ = records.back().seq;
    runtime_->on_committed(std::move(records));
  }

  // Most records of a large copy are on the disk alone. They are read by the reader on duty, whose
  // line is never full: what strangers ask for must leave no hole, by which sign-outs would not be
  // heard of, nor the ends of orders.
  void read_before(std::vector<FeedRecord> records) {
    const std::size_t missing = records.front().seq - told_ - 1;
    Job job;
    job.run = [runtime = runtime_, after = told_, limit = std::min(missing, page)] {
      auto read = runtime->journal.read_feed(after, limit);
      return caf::make_message(FeedBatch{read ? *std::move(read) : std::vector<FeedRecord>{}});
    };
    const auto rest = std::make_shared<std::vector<FeedRecord>>(std::move(records));
    self_->request(runtime_->duty, caf::infinite, std::move(job))
        .await(
            [this, rest](FeedBatch& read) {
              if (!runtime_->journal.has_feed()) return hand_on(std::move(*rest));
              if (read.records.empty()) return give_up();
              hand_on(std::move(read.records));
              publish(std::move(*rest));
            },
            [this](const caf::error&) { give_up(); });
  }

  // Streams end with the node, and go on from where they are.
  void give_up() {
    has_given_up_ = true;
    if (runtime_->gauges.is_stopping) return;  // the reader on duty has gone first
    if (runtime_->log) runtime_->log("the feed can't be read: restart the node");
    runtime_->gauges.actor_failed.store(true);
  }

  Self* self_ = nullptr;
  const Runtime* runtime_ = nullptr;
  FeedSeq told_ = 0;
  bool has_given_up_ = false;
};

}  // namespace

caf::actor spawn_feed_publisher(caf::actor_system& system, const Runtime& runtime) {
  return system.spawn(FeedPublisher::make, &runtime, runtime.journal.feed_end());
}

}  // namespace usher
