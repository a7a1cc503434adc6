#include "http/front/await.hpp"

namespace usher::http::await_detail {

asio::awaitable<std::optional<AnyAnswer>> suspended(std::function<void(Resume)> start) {
  auto initiate = [start = std::move(start)](auto handler) {
    using Waiting = WaitingFor<AnyAnswer, decltype(handler)>;
    // Tracked: the io_context keeps running while the only thing under way is this answer.
    auto executor = asio::prefer(asio::get_associated_executor(handler),
                                 asio::execution::outstanding_work.tracked);
    // std::function is copyable, the handler only movable.
    auto waiting = std::make_shared<Waiting>(std::move(handler));
    Resume done = [waiting, executor](AnyAnswer answer) {
      asio::post(executor, [waiting, answer = std::move(answer)]() mutable {
        waiting->go_on(std::move(answer));
      });
    };
    start(std::move(done));
    set_current_trace(no_trace);
  };
  return asio::async_initiate<const asio::use_awaitable_t<>, void(std::optional<AnyAnswer>)>(
      std::move(initiate), asio::use_awaitable);
}

}  // namespace usher::http::await_detail
