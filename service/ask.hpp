// An application's requests to its aggregates and its journal, as tasks
// (actors/runtime/tasks/task.hpp). ask() and get() come from the runtime's door_tasks.hpp. The door
// must outlive the tasks.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/door.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Creates an A under a new ID, and gives what was drawn. Short IDs can collide: the journal refuses
// to create a stream that exists, and another ID is drawn. `as(drawn)` gives the key and the
// command. It may be called on any thread, so it must not use the request.
template <class A, class Draw, class As>
Task<Draw> create(Door& door, AskOptions options, As as) {
  constexpr int draws_max = 3;
  for (int draws = 1;; ++draws) {
    const auto drawn = door.new_id<Draw>();
    auto [key, command] = as(drawn);
    const auto answer = co_await attempt(ask<A>(door, std::move(key), std::move(command), options));
    if (answer) co_return drawn;
    const bool is_taken = answer.error().why == decltype(Refusal::why){rejections::already_exists};
    if (!is_taken || draws == draws_max) co_return std::unexpected{answer.error()};
  }
}

template <class A>
using History = std::vector<HistoryEntry<A>>;

// The events after version `piece.after`, as the journal counts.
template <class A>
Task<History<A>> history(Door& door, typename A::Key key, Piece piece) {
  return from_callback<History<A>>(
      [&door, key = std::move(key), piece = std::move(piece)](Callback<History<A>> done) mutable {
        door.history<A>(std::move(key), std::move(piece), std::move(done));
      });
}

// `read(journal)`, which gives an Answered<T>, by one of the runtime's readers. Clients take turns
// with them. Unavailable on a node that lacks a shard: only a registered query can run elsewhere.
template <class T, class Read>
Task<T> read_by(Door& door, std::string client, Read read) {
  auto begin = [&door, client = std::move(client),
                read = std::move(read)](Callback<T> done) mutable {
    const auto& runtime = door.runtime();
    door.run(runtime.lists, client, std::move(done),
             [&runtime, read = std::move(read)]() -> Answered<T> {
               if (!runtime.directory.are_all_readable()) return failed_with(Failure::unavailable);
               Answered<T> result = read(runtime.journal);
               if (!runtime.directory.are_all_readable()) return failed_with(Failure::unavailable);
               return result;
             });
  };
  return from_callback<T>(std::move(begin));
}

}  // namespace usher
