#include "tests/explore/network.hpp"

#include <utility>

namespace usher::explore {

Network& Network::on(Stage& stage, Faults faults) {
  auto& network = stage.share(Network{stage, faults});
  // Each late request has a part of its own, so they can overtake each other.
  for (std::size_t index = 0; index < faults.at_most; ++index)
    stage.enter_in_background("network", network.deliver_late(index));
  return network;
}

Network::Call Network::ask(const char* slot, const char* what, Handler handler) {
  return ask_when({}, slot, what, std::move(handler));
}

Network::Call Network::ask_when(std::function<bool()> condition, const char* slot, const char* what,
                                Handler handler) {
  if (strikes(faults_.crashes && !stage_.is_in_background()))
    stage_.crash();
  else
    stage_.when(std::move(condition), what, slot);
  return {{}, *this, {slot, what, std::move(handler)}};
}

bool Network::strikes(bool is_enabled) {
  if (!is_enabled || faults_.at_most == 0 || !stage_.has_fault()) return false;
  --faults_.at_most;
  return true;
}

Answer Network::send(const Request& request) {
  if (strikes(faults_.lost_messages)) {
    stage_.say("the request is lost");
    return Answer::none;
  }
  if (strikes(faults_.timeouts)) {
    stage_.say("timeout, the request is still on its way");
    late_.push_back(request);
    return Answer::none;
  }
  const Answer answer = handle(request);
  if (!strikes(faults_.lost_messages)) return answer;
  stage_.say("the answer is lost");
  return Answer::none;
}

Answer Network::handle(const Request& request) {
  const bool is_yes = request.handler();
  stage_.say(is_yes ? "yes" : "no");
  return is_yes ? Answer::yes : Answer::no;
}

Part Network::deliver_late(std::size_t index) {
  co_await stage_.when([&] { return index < late_.size(); }, "delivers late");
  stage_.say(late_[index].what);
  stage_.touch(late_[index].slot);
  handle(late_[index]);
}

}  // namespace usher::explore
