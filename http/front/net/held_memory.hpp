// Memory that is taken for as long as a client likes: by a request that arrives slowly, an answer
// or past events that nobody reads. A limit for each connection is none for twenty thousand, so
// what is more than a little comes out of one store for all. One client gets half of it at most.
#pragma once

#include <cstddef>
#include <mutex>
#include <string>
#include <unordered_map>
#include <utility>

namespace usher::http {

// Any thread.
class HeldMemory {
 public:
  explicit HeldMemory(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  // One of the client's connections has `from` bytes and wants `to`. False: there is not so much
  // left. What nobody else has a part of may be any size: else the largest answers could never be
  // given.
  [[nodiscard]] bool change(const std::string& client, std::size_t from, std::size_t to) {
    const std::lock_guard lock(mutex_);
    const auto known = by_client_.find(client);
    const std::size_t his = known == by_client_.end() ? 0 : known->second;
    const auto fits = [&](std::size_t taken, std::size_t most) {
      const std::size_t of_others = taken - from;
      return of_others == 0 || (of_others <= most && to <= most - of_others);
    };
    if (to > from && !(fits(taken_, bytes_max_) && fits(his, bytes_max_ / 2))) return false;
    taken_ = taken_ - from + to;
    if (his - from + to > 0)
      by_client_[client] = his - from + to;
    else
      by_client_.erase(client);
    return true;
  }
  [[nodiscard]] std::size_t bytes() const {
    const std::lock_guard lock(mutex_);
    return taken_;
  }

 private:
  const std::size_t bytes_max_;
  mutable std::mutex mutex_;
  std::size_t taken_ = 0;
  std::unordered_map<std::string, std::size_t> by_client_;
};

// What one connection has of it.
class Held {
 public:
  static constexpr std::size_t bytes_free = 8 * 1024;  // most requests and answers are smaller

  Held(HeldMemory& all, std::string client) : all_(all), client_(std::move(client)) {}
  ~Held() { (void)resize(0); }
  Held(const Held&) = delete;
  Held& operator=(const Held&) = delete;

  [[nodiscard]] const std::string& client() const { return client_; }
  // Of a proxy's connection. If it is another one's than before, it has nothing.
  void pass_to(std::string client) {
    if (client == client_) return;
    (void)resize(0);
    client_ = std::move(client);
  }

  // False: there is no room for so much, and it has what it had.
  [[nodiscard]] bool resize(std::size_t bytes) {
    const std::size_t wanted = bytes > bytes_free ? bytes : 0;
    if (wanted != bytes_ && !all_.change(client_, bytes_, wanted)) return false;
    bytes_ = wanted;
    return true;
  }

 private:
  HeldMemory& all_;
  std::string client_;
  std::size_t bytes_ = 0;
};

}  // namespace usher::http
