// The sending side of the sessions with one node. Any thread may send what waits, without waking
// anybody. What is long, or what the socket does not take at once, waits for the switchboard, which
// alone may use the middleman. (Private to this folder.)
#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/cluster/transport/frames.hpp"
#include "actors/cluster/transport/secure_channel.hpp"

namespace usher {

class Line {
 public:
  explicit Line(const SendLimits& limits) : queue_(limits) {}

  // Any thread. As SendQueue::put: it leaves with the next try_to_send() or pump().
  [[nodiscard]] bool put(FrameKind kind, std::string frame) {
    return queue_.put(kind, std::move(frame));
  }
  // Any thread; never waits. False: something may be left, and the switchboard has to pump().
  [[nodiscard]] bool try_to_send();
  [[nodiscard]] const SendQueue& queue() const { return queue_; }
  [[nodiscard]] std::uint64_t sent_bytes() const { return sent_bytes_.load(); }

  // ---- the switchboard's

  // A session begins in this channel, which is nobody else's until end(); `unsent`: bytes that the
  // middleman has already. From open() on others may put frames.
  void begin(SecureChannel& channel, int socket, std::size_t unsent);
  void open() { queue_.open(); }
  void end();

  // As SecureChannel::receive.
  [[nodiscard]] bool receive(std::string_view bytes, std::string& said);
  void put_first(WireKind kind, std::string_view body);
  // Sends what waits. What the socket does not take goes behind `out`, the middleman's buffer, as
  // far as that is to have something ahead.
  void pump(std::vector<char>& out);
  // So much of it has not been taken yet.
  void set_unsent(std::size_t bytes);
  [[nodiscard]] bool is_congested() const;

 private:
  [[nodiscard]] bool send_piece();

  SendQueue queue_;
  std::atomic<std::uint64_t> sent_bytes_{0};
  mutable std::mutex mutex_;  // guards the channel, who takes out of the queue, and all below
  SecureChannel* channel_ = nullptr;  // null: there is no session
  int socket_ = -1;
  std::size_t unsent_ = 0;
  std::vector<char> left_;  // behind that: what the middleman is to have next
  std::string words_;       // these two keep their memory
  std::vector<char> wire_;
};

}  // namespace usher
