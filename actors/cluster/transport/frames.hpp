// What passes between nodes, inside their secure channel: frames, each a length (u32, big-endian,
// of what follows), a kind (u8) and a body.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "actors/runtime/peers.hpp"

namespace usher {

// The numbers are on the wire: never reuse one. The first three are FrameKind's.
enum class WireKind : std::uint8_t {
  raft = 1,
  answer = 2,
  ask = 3,
  greeting = 16,  // the first of each side
  refusal = 17,   // instead of a greeting: a sentence; then nothing more
  standing = 18,  // how far founding is, over there
  ping = 19,
  pong = 20,      // with what was in the ping
  clock = 21,     // what time it is there, in microseconds since the Unix epoch
  proposal = 22,  // the next revision of the metadata, for the leader of shard 0
  report = 23,    // a NodeReport
};

inline constexpr std::size_t frame_head_bytes = 5;
void append_frame(std::string& out, WireKind kind, std::string_view body);

// Takes frames out of a stream of bytes.
class FrameReader {
 public:
  struct Frame {
    WireKind kind;
    std::string_view body;  // valid until the next call
  };
  // A longer one ends the stream: is_broken(). Whoever is a stranger may say little.
  void allow(std::size_t body_bytes_max) { body_bytes_max_ = body_bytes_max; }
  // Where what arrives is to be put, behind what is there.
  [[nodiscard]] std::string& input() { return bytes_; }
  // nullopt: the next one is not whole yet.
  [[nodiscard]] std::optional<Frame> next();
  [[nodiscard]] bool is_broken() const { return is_broken_; }

 private:
  std::string bytes_;
  std::size_t read_ = 0;  // of them
  std::size_t body_bytes_max_ = 0;
  bool is_broken_ = false;
};

// How much may wait for one node, by kind. So none starves another, and a node that takes nothing
// costs no more than this.
struct SendLimits {
  std::size_t raft_bytes_max = 2 * frame_bytes_max;
  std::size_t answer_bytes_max = frame_bytes_max;
  std::size_t ask_bytes_max = frame_bytes_max / 2;
};

// What waits to be sent to one node. Any thread puts in; one at a time takes out, closes or puts
// first.
class SendQueue {
 public:
  static constexpr std::size_t kinds = 3;  // of FrameKind

  explicit SendQueue(const SendLimits& limits)
      : bytes_max_{limits.raft_bytes_max, limits.answer_bytes_max, limits.ask_bytes_max} {}

  // False: there is no session, the frame is too large, or too much of its kind waits. One frame
  // always has room.
  [[nodiscard]] bool put(FrameKind kind, std::string frame);

  // Before open() nothing is taken; behind close() nothing waits, not even half a frame.
  void open();
  void close();
  // What links say to each other goes first, and is not counted.
  void put_first(WireKind kind, std::string_view body);
  // Appends what comes next, at least this much if so much waits, and not a lot more: a long frame
  // goes in pieces, with nothing in between.
  void take(std::string& out, std::size_t bytes);
  [[nodiscard]] bool is_empty();

  // Refused during a session, as too much waited or they were too large. Any thread.
  [[nodiscard]] std::uint64_t dropped(std::size_t kind) const { return dropped_[kind].load(); }

 private:
  struct Frame {
    WireKind kind{};
    std::string body;
  };
  [[nodiscard]] bool take_next();

  const std::array<std::size_t, kinds> bytes_max_;
  std::array<std::atomic<std::uint64_t>, kinds> dropped_{};
  std::mutex mutex_;  // guards the next three
  bool is_open_ = false;
  std::array<std::deque<Frame>, kinds> waiting_;
  std::array<std::size_t, kinds> waiting_bytes_{};
  // Of who takes out.
  std::deque<Frame> first_;
  Frame current_;
  std::size_t taken_ = 0;  // of its body
  bool has_current_ = false;
};

}  // namespace usher
