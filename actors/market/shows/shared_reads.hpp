// A bounded cache in which concurrent callers share one read. Any thread may call. It must be
// owned by a shared_ptr.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/answers.hpp"

namespace usher {

template <class T>
class SharedReads : public std::enable_shared_from_this<SharedReads<T>> {
 public:
  using Value = std::shared_ptr<const T>;
  // `previous` is the expired value, or null.
  using Read = std::function<void(Value previous, Callback<Value> done)>;

  // The least recently used values are dropped while their T::bytes() exceed `bytes_max`.
  SharedReads(DurationMs age_ms_max, std::size_t bytes_max)
      : age_ms_max_(age_ms_max), bytes_max_(bytes_max) {}

  // `now` is a steady time. Failures are not cached.
  void get(const std::string& key, TimeMs now, const Read& read, Callback<Value> done) {
    std::unique_lock lock{mutex_};
    Value value;
    if (const auto found = values_.find(key); found != values_.end()) {
      value = found->second.value;
      found->second.used_at = now;
      if (now - found->second.read_at < age_ms_max_) {
        lock.unlock();
        return done(std::move(value));
      }
    }
    auto& callers = waiting_[key];
    callers.push_back(std::move(done));
    if (callers.size() > 1) return;
    lock.unlock();
    read(std::move(value),
         [self = this->shared_from_this(), key, now](const Answered<Value>& answer) {
           for (const auto& caller : self->store(key, now, answer)) caller(answer);
         });
  }

 private:
  struct Entry {
    Value value;
    TimeMs read_at = 0;
    TimeMs used_at = 0;
  };

  // Returns the callers that wait for it.
  std::vector<Callback<Value>> store(const std::string& key, TimeMs read_at,
                                     const Answered<Value>& answer) {
    const std::lock_guard lock{mutex_};
    if (const auto old = values_.extract(key)) bytes_ -= old.mapped().value->bytes();
    if (answer) {
      bytes_ += (*answer)->bytes();
      while (bytes_ > bytes_max_ && !values_.empty()) {
        const auto oldest = std::min_element(
            values_.begin(), values_.end(),
            [](const auto& a, const auto& b) { return a.second.used_at < b.second.used_at; });
        bytes_ -= values_.extract(oldest).mapped().value->bytes();
      }
      values_.emplace(key, Entry{*answer, read_at, read_at});
    }
    return std::move(waiting_.extract(key).mapped());
  }

  const DurationMs age_ms_max_;
  const std::size_t bytes_max_;
  std::mutex mutex_;  // guards the members below
  std::map<std::string, Entry> values_;
  std::map<std::string, std::vector<Callback<Value>>> waiting_;
  std::size_t bytes_ = 0;
};

}  // namespace usher
