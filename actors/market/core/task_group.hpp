// Several tasks at the same time.
#pragma once

#include <atomic>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "actors/market/core/task.hpp"

namespace usher {

// Answers when all have ended: with their number, or with one of their refusals.
template <class T>
Task<std::size_t> all_of(std::vector<Task<T>> tasks) {
  struct Progress {
    std::vector<Answered<T>> answers;
    std::atomic<std::size_t> left;
  };
  return from_callback<std::size_t>(
      [tasks = std::move(tasks)](const Callback<std::size_t>& done) mutable {
        if (tasks.empty()) return done(std::size_t{0});
        const auto progress = std::make_shared<Progress>();
        progress->answers.resize(tasks.size());
        progress->left = tasks.size();
        for (std::size_t i = 0; i < tasks.size(); ++i)
          std::move(tasks[i]).start([progress, i, done](Answered<T> answer) {
            progress->answers[i] = std::move(answer);
            if (--progress->left > 0) return;
            for (const auto& each : progress->answers)
              if (!each) return done(tl::unexpected{each.error()});
            done(progress->answers.size());
          });
      });
}

}  // namespace usher
