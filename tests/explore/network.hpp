// Requests between slots, for races with faults. Whether a fault happens is a choice in the
// schedule, as a turn is, so it is searched, shortened and replayed in the same way.
#pragma once

#include <coroutine>
#include <cstddef>
#include <functional>
#include <vector>

#include "tests/explore/stage.hpp"

namespace usher::explore {

// After `none`, the caller cannot know whether its request was handled, or still will be.
enum class Answer { yes, no, none };

struct Faults {
  std::size_t at_most = 0;     // in one run, of all kinds together
  bool lost_messages = false;  // a request or its answer never arrives
  bool timeouts = false;       // the caller stops waiting, and the request arrives in a later turn
  bool crashes = false;        // the caller ends before it sends; background parts are exempt
};

class Network {
 public:
  // Runs in the slot, in one turn, and says yes or no. It may run after the caller has gone on, so
  // it must capture the caller's local variables by value.
  using Handler = std::function<bool()>;

  struct Request {
    const char* slot;
    const char* what;
    Handler handler;
  };
  struct Call : std::suspend_always {
    Network& network;
    Request request;
    Answer await_resume() { return network.send(request); }
  };

  // Lives as long as the stage.
  static Network& on(Stage& stage, Faults faults);

  // For co_await, like Stage::turn() and Stage::when().
  [[nodiscard]] Call ask(const char* slot, const char* what, Handler handler);
  [[nodiscard]] Call ask_when(std::function<bool()> condition, const char* slot, const char* what,
                              Handler handler);

 private:
  Network(Stage& stage, Faults faults) : stage_(stage), faults_(faults) {}
  bool strikes(bool is_enabled);
  Answer send(const Request& request);
  Answer handle(const Request& request);
  Part deliver_late(std::size_t index);

  Stage& stage_;
  Faults faults_;  // at_most counts down
  std::vector<Request> late_;
};

}  // namespace usher::explore
