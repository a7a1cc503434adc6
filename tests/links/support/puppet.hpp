// A node that is played by hand: a plain socket, the secure channel, and what the test says.
#pragma once

#include <poll.h>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "actors/cluster/transport/frames.hpp"
#include "actors/cluster/transport/secure_channel.hpp"
#include "tests/links/support/link_nodes.hpp"

namespace usher::testing {

// Connected to a port of this machine; says and hears bytes.
class PlainSocket {
 public:
  explicit PlainSocket(std::uint16_t port)
      : socket_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    const sockaddr_in address = loopback(port);
    REQUIRE(::connect(socket_, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  }
  ~PlainSocket() { ::close(socket_); }
  PlainSocket(const PlainSocket&) = delete;
  PlainSocket& operator=(const PlainSocket&) = delete;

  void write(std::string_view bytes) const {
    (void)::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
  }
  // What has come; nullopt when the other side has closed, empty when nothing comes for so long.
  [[nodiscard]] std::optional<std::string> read(std::chrono::milliseconds patience) const {
    pollfd waiting{socket_, POLLIN, 0};
    if (::poll(&waiting, 1, static_cast<int>(patience.count())) == 0) return std::string{};
    std::string bytes(16 << 10, '\0');
    const ssize_t size = ::recv(socket_, bytes.data(), bytes.size(), 0);
    if (size <= 0) return std::nullopt;
    bytes.resize(static_cast<std::size_t>(size));
    return bytes;
  }
  [[nodiscard]] bool is_closed_by_the_other_side() const {
    return eventually([this] { return !read(std::chrono::milliseconds{1}); });
  }

 private:
  int socket_;
};

class Puppet {
 public:
  Puppet(std::uint16_t port, const std::string& secret)
      : key_(secret), channel_(key_, SecureChannel::Side::dials), socket_(port) {
    frames_.allow(frame_bytes_max);
    flush();
  }

  void say(WireKind kind, std::string_view body) {
    std::string frame;
    append_frame(frame, kind, body);
    say_bytes(frame);
  }
  void say_bytes(std::string_view bytes) {
    channel_.say(bytes);
    flush();
  }
  // The next frame of that kind, passing over others; the empty text when there comes none, or a
  // refusal.
  std::string hear(WireKind kind) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds{30};
    while (std::chrono::steady_clock::now() < deadline) {
      while (const auto frame = frames_.next()) {
        if (frame->kind == kind) return std::string{frame->body};
        if (frame->kind != WireKind::refusal) continue;
        refusal_ = frame->body;
        return {};
      }
      if (!listen()) break;
    }
    return {};
  }
  [[nodiscard]] bool is_closed_by_the_other_side() const {
    return socket_.is_closed_by_the_other_side();
  }
  [[nodiscard]] const std::string& refusal() const { return refusal_; }
  // Greets as this node would; true when it is taken for it.
  bool greet(const Greeting& greeting) {
    if (!greet_and_tell_nothing(greeting)) return false;
    say(WireKind::standing, encode(StandingTold{greeting.standing, true}));
    return true;
  }
  bool greet_and_tell_nothing(const Greeting& greeting) {
    while (!channel_.is_open())
      if (!listen()) return false;
    say(WireKind::greeting, encode(greeting));
    return decode_greeting(hear(WireKind::greeting)).has_value();
  }

 private:
  bool listen() {
    const auto bytes = socket_.read(std::chrono::milliseconds{100});
    if (!bytes) return false;
    const bool goes_on = bytes->empty() || channel_.receive(*bytes, frames_.input());
    flush();
    return goes_on;
  }
  void flush() {
    std::vector<char> bytes;
    channel_.take(bytes);
    socket_.write({bytes.data(), bytes.size()});
  }

  ChannelKey key_;
  SecureChannel channel_;
  FrameReader frames_;
  std::string refusal_;
  PlainSocket socket_;
};

}  // namespace usher::testing
