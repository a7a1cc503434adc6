// Several tasks at the same time.
#pragma once

#include <atomic>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Answers when all have ended: with their values in the order of the tasks, or with the first
// refusal in that order.
template <class T>
Task<std::vector<T>> values_of(std::vector<Task<T>> tasks) {
  struct Progress {
    std::vector<Answered<T>> answers;
    std::atomic<std::size_t> left;
  };
  return from_callback<std::vector<T>>(
      [tasks = std::move(tasks)](const Callback<std::vector<T>>& done) mutable {
        if (tasks.empty()) return done(std::vector<T>{});
        const auto progress = std::make_shared<Progress>();
        progress->answers.resize(tasks.size());
        progress->left = tasks.size();
        for (std::size_t i = 0; i < tasks.size(); ++i)
          std::move(tasks[i]).start([progress, i, done](Answered<T> answer) {
            progress->answers[i] = std::move(answer);
            if (--progress->left > 0) return;
            std::vector<T> values;
            for (auto& each : progress->answers) {
              if (!each) return done(std::unexpected{each.error()});
              values.push_back(*std::move(each));
            }
            done(std::move(values));
          });
      });
}

// The same, but it gives only their number.
template <class T>
Task<std::size_t> all_of(std::vector<Task<T>> tasks) {
  const auto values = co_await values_of(std::move(tasks));
  co_return values.size();
}

}  // namespace usher
