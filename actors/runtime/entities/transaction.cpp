#include "actors/runtime/entities/transaction.hpp"

#include <caf/event_based_actor.hpp>
#include <iterator>

#include "actors/runtime/entities/locks.hpp"

namespace usher {
namespace {

template <class T>
void move_all(std::vector<T>& from, std::vector<T>& to) {
  to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
  from.clear();
}

Failure failure_of_append(StorageError error) {
  const bool may_be_written =
      error == StorageError::unavailable || error == StorageError::undecided;
  return may_be_written ? Failure::unknown : Failure::unavailable;
}

}  // namespace

Transaction::Transaction(Site site) : site_(std::move(site)) {
  append_.shard = site_.runtime->shards.shard_of(site_.slot);
  append_.epoch = site_.epoch;
}

void Transaction::add(std::string stream, Reader reader) {
  if (!participants_.try_emplace(stream).second) return;
  if (reader) unread_.push_back({stream, reader, std::nullopt});
  unlocked_.push_back(std::move(stream));
}

void Transaction::acquire(Done done) {
  if (unlocked_.empty()) return done(std::nullopt);
  site_.coordinator
      ->request(site_.runtime->shard_actor(site_.slot), caf::infinite,
                LockRequest{site_.epoch, unlocked_})
      .then(
          [this, done](LockAnswer answer) {
            if (!answer.is_granted) return done(Failure::unavailable);
            move_all(unlocked_, locked_);
            read_all(done);
          },
          [done](const caf::error&) { done(Failure::unavailable); });
}

void Transaction::read_all(const Done& done) {
  const Runtime& runtime = *site_.runtime;
  const auto unread = std::make_shared<std::vector<Unread>>(std::exchange(unread_, {}));
  const auto read_from = [unread, &journal = runtime.journal, shard = append_.shard](Reach reach) {
    for (Unread& each : *unread) {
      if (!each.found) each.found = each.reader(journal, shard, each.stream, reach);
      if (!each.found) return false;
    }
    return true;
  };
  const auto adopt = [this, unread, done](bool is_complete) {
    if (!is_complete) return done(Failure::unavailable);
    for (Unread& each : *unread) participants_.at(each.stream) = *std::move(each.found);
    done(std::nullopt);
  };
  if (unread->empty() || (runtime.options.recover_from_memory && read_from(Reach::memory)))
    return adopt(true);
  Job job{[read_from] { return caf::make_message(read_from(Reach::disk)); }};
  site_.coordinator->request(runtime.duty, caf::infinite, std::move(job))
      .then(adopt, [done](const caf::error&) { done(Failure::overloaded); });
}

// Parts stay in the order of their commands, so a replay derives the same rows and reminders.
void Transaction::append(StreamAppend&& part, Derived&& derived) {
  if (append_.streams.empty()) append_.streams.reserve(participants_.size());
  append_.streams.push_back(std::move(part));
  move_all(derived.births, append_.streams);
  move_all(derived.reminders, append_.reminders);
  move_all(derived.rows, append_.rows);
}

void Transaction::commit(Done done) {
  INVARIANT(unlocked_.empty());
  const Runtime& runtime = *site_.runtime;
  if (append_.streams.empty()) {
    if (!runtime.has_rounds) return finish(std::nullopt, done);
    site_.coordinator->request(runtime.journal_actor, caf::infinite, ReadRequest{append_.shard})
        .then(
            [this, done](ReadAnswer answer) {
              finish(answer.is_fresh ? std::nullopt : std::optional{Failure::unavailable}, done);
            },
            [this, done](const caf::error&) { finish(Failure::unavailable, done); });
    return;
  }
  if (!runtime.options.keep_snapshots)
    for (StreamAppend& part : append_.streams) part.state.reset();
  auto on_answer = [this, done](const AppendAnswer& answer) {
    finish(answer.outcome ? std::nullopt : std::optional{failure_of_append(answer.outcome.error())},
           done);
  };
  site_.coordinator
      ->request(runtime.journal_actor, caf::infinite,
                AppendRequest{std::exchange(append_, {}), site_.reminders})
      .then(std::move(on_answer),
            [this, done](const caf::error&) { finish(Failure::unknown, done); });
}

void Transaction::finish(std::optional<Failure> failure, const Done& done) {
  const Runtime& runtime = *site_.runtime;
  abort();
  // After a leader change the new leader's reminders perform them.
  if (!failure && runtime.epochs[runtime.shards.shard_of(site_.slot)] == site_.epoch) {
    const Outbox outbox{site_.coordinator, runtime};
    for (const auto& perform : effects_) perform(outbox);
  }
  done(failure);
}

void Transaction::abort() {
  if (locked_.empty()) return;
  site_.coordinator->send(site_.runtime->shard_actor(site_.slot),
                          Unlock{std::exchange(locked_, {})});
}

}  // namespace usher
