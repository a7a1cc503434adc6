// A question to an application's actors as something that a coroutine awaits. A door is whatever
// has the asks of actors/runtime/door.hpp: the runtime's own, or an interface in front of it. It
// outlives every request.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/answers.hpp"
#include "http/front/await.hpp"

namespace usher {

// `start` gets the callback to hand on.
template <class T, class Start>
asio::awaitable<Answered<T>> answer_of(Start start) {
  return http::awaited<Answered<T>>(std::move(start));
}

// Everything is moved into `start`, which lives in answer_of's frame.
template <class A, class AnyDoor>
asio::awaitable<Answered<Seen<A>>> ask(AnyDoor& door, typename A::Key key,
                                       typename A::Command command, AskOptions options) {
  auto start = [&door, key = std::move(key), command = std::move(command),
                options](Callback<Seen<A>> done) mutable {
    door.ask(std::move(key), std::move(command), options, std::move(done));
  };
  return answer_of<Seen<A>>(std::move(start));
}

template <class A, class AnyDoor>
asio::awaitable<Answered<Seen<A>>> get(AnyDoor& door, typename A::Key key, TimeMs deadline) {
  auto start = [&door, key = std::move(key), deadline](Callback<Seen<A>> done) mutable {
    door.get(std::move(key), deadline, std::move(done));
  };
  return answer_of<Seen<A>>(std::move(start));
}

// Gives birth to an A under the first id that is free. Short ids meet now and then: the journal
// refuses to give birth to a stream that exists, and another one is drawn. `as(drawn)` says what is
// asked then: the key and the command. Gives what was drawn.
template <class A, class Draw, class AnyDoor, class As>
asio::awaitable<Answered<Draw>> create(AnyDoor& door, AskOptions options, As as) {
  constexpr int draws_max = 3;
  for (int draws = 1;; ++draws) {
    const auto drawn = door.template new_id<Draw>();
    auto [key, command] = as(drawn);
    auto asking = ask<A>(door, std::move(key), std::move(command), options);
    const auto answer = co_await std::move(asking);
    if (answer) co_return drawn;
    const bool is_taken = answer.error().why == decltype(Refusal::why){rejections::already_exists};
    if (!is_taken || draws == draws_max) co_return std::unexpected{answer.error()};
  }
}

template <class A>
using History = std::vector<HistoryEntry<A>>;

// The events behind version `piece.after`, as the journal counts.
template <class A, class AnyDoor>
asio::awaitable<Answered<History<A>>> history(AnyDoor& door, typename A::Key key, Piece piece) {
  auto start = [&door, key = std::move(key),
                piece = std::move(piece)](Callback<History<A>> done) mutable {
    door.history(std::move(key), std::move(piece), std::move(done));
  };
  return answer_of<History<A>>(std::move(start));
}

// `read(journal)`, which gives an Answered<T>, by one of the runtime's readers. Clients take turns
// with them. Unavailable on a node that lacks a shard: only a registered query can run elsewhere.
template <class T, class RuntimesDoor, class Read>
asio::awaitable<Answered<T>> read_by(RuntimesDoor& door, std::string client, Read read) {
  auto start = [&door, client = std::move(client),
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
  return answer_of<T>(std::move(start));
}

}  // namespace usher
