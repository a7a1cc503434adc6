// Lets concurrent identical reads share one execution. A call only ever joins an execution that
// starts after it was made, so it sees every write that a read of its own would have seen.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace usher {

// Any thread. Executions may outlive this object.
template <class Result>
class SharedCalls {
 public:
  using Done = std::function<void(Result)>;
  using Execute = std::function<void(Done)>;  // must call its argument exactly once

  // Calls with equal keys must have interchangeable `execute` functions.
  void call(const std::string& key, const Execute& execute, Done done) {
    {
      const std::lock_guard lock{state_->mutex};
      const auto [running, is_new] = state_->waiting.try_emplace(key);
      if (!is_new) return running->second.push_back(std::move(done));
    }
    start(state_, key, execute, {std::move(done)});
  }

 private:
  struct State {
    std::mutex mutex;
    std::map<std::string, std::vector<Done>> waiting;  // has a key while its execution runs
  };

  static void start(const std::shared_ptr<State>& state, const std::string& key,
                    const Execute& execute, std::vector<Done> callers) {
    execute([state, key, execute, callers = std::move(callers)](const Result& result) {
      for (const Done& caller : callers) caller(result);
      std::unique_lock lock{state->mutex};
      std::vector<Done> next = std::exchange(state->waiting.at(key), {});
      if (next.empty()) return static_cast<void>(state->waiting.erase(key));
      lock.unlock();
      start(state, key, execute, std::move(next));
    });
  }

  std::shared_ptr<State> state_ = std::make_shared<State>();
};

}  // namespace usher
