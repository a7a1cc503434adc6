// A question to somebody who calls back, as something a coroutine awaits. The answer comes on any
// thread and resumes the coroutine on the executor that it runs on: a connection's state is only
// ever touched by that connection's thread, and no thread waits. Meanwhile that thread works for
// other requests (base/trace.hpp). Throws GivenUp when the front stops and no answer has come in
// time.
#pragma once

#include <asio/associated_executor.hpp>
#include <asio/async_result.hpp>
#include <asio/awaitable.hpp>
#include <asio/execution/outstanding_work.hpp>
#include <asio/post.hpp>
#include <asio/prefer.hpp>
#include <asio/use_awaitable.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "base/trace.hpp"
#include "http/front/waits.hpp"

namespace usher::http {

// The coroutine that waits: goes on once, with the answer or without one.
template <class T, class Handler>
class WaitingFor final : public Wait {
 public:
  explicit WaitingFor(Handler resume) : resume_(std::move(resume)) { join(ring_of_thread()); }
  void go_on(std::optional<T> answer) {
    if (!resume_) return;  // it was given up, and this is late
    leave();
    Handler resume = *std::move(resume_);
    resume_.reset();
    resume(std::move(answer));
  }

 private:
  void give_up() override { go_on(std::nullopt); }

  std::optional<Handler> resume_;
};

namespace await_detail {

// The part of awaited() that does not depend on the answer's type, so that it is compiled once.
using AnyAnswer = std::shared_ptr<void>;
using Resume = std::function<void(AnyAnswer)>;
asio::awaitable<std::optional<AnyAnswer>> suspended(std::function<void(Resume)> start);

}  // namespace await_detail

// `start` gets the callback to hand on; it is called once, before this suspends.
template <class T, class Start>
asio::awaitable<T> awaited(Start start) {
  const Trace& trace = current_trace();
  auto begin = [&start](await_detail::Resume resume) {
    start(std::function<void(T)>{[resume = std::move(resume)](T answer) {
      resume(std::make_shared<T>(std::move(answer)));
    }});
  };
  auto waiting = await_detail::suspended(begin);
  const auto answer = co_await std::move(waiting);
  set_current_trace(trace);
  if (!answer) throw GivenUp{};
  co_return std::move(*static_cast<T*>(answer->get()));
}

}  // namespace usher::http
