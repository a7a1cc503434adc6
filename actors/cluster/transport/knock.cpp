#include "actors/cluster/transport/knock.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <vector>

#include "actors/cluster/transport/addresses.hpp"
#include "actors/cluster/transport/frames.hpp"
#include "actors/cluster/transport/secure_channel.hpp"

namespace usher {
namespace {

using Steady = std::chrono::steady_clock;

// A connection that one thread waits for.
class Caller {
 public:
  Caller(int socket, const ChannelKey& key, Steady::time_point until)
      : socket_(socket), until_(until), channel_(key, SecureChannel::Side::dials) {
    frames_.allow(greeting_bytes_max);
  }
  ~Caller() { ::close(socket_); }
  Caller(const Caller&) = delete;
  Caller& operator=(const Caller&) = delete;

  // False: it is over.
  [[nodiscard]] bool open() {
    while (!channel_.is_open())
      if (!send() || !receive()) return false;
    return true;
  }
  [[nodiscard]] bool say(WireKind kind, std::string_view body) {
    std::string frame;
    append_frame(frame, kind, body);
    channel_.say(frame);
    return send();
  }
  [[nodiscard]] std::optional<FrameReader::Frame> hear() {
    for (;;) {
      if (const auto frame = frames_.next()) return frame;
      if (frames_.is_broken() || !receive() || !send()) return frames_.next();
    }
  }
  void hurry(std::chrono::milliseconds left) { until_ = std::min(until_, Steady::now() + left); }
  [[nodiscard]] bool has_other_key() const {
    return channel_.end() == SecureChannel::End::other_key;
  }

 private:
  [[nodiscard]] bool wait_for(short what) const {
    const auto left =
        std::chrono::duration_cast<std::chrono::milliseconds>(until_ - Steady::now()).count();
    pollfd waiting{socket_, what, 0};
    return left > 0 && ::poll(&waiting, 1, static_cast<int>(left)) > 0;
  }
  [[nodiscard]] bool send() {
    std::vector<char> bytes;
    channel_.take(bytes);
    for (std::size_t sent = 0; sent < bytes.size();) {
      if (!wait_for(POLLOUT)) return false;
      const ssize_t some = ::send(socket_, bytes.data() + sent, bytes.size() - sent, MSG_NOSIGNAL);
      if (some < 0) return false;
      sent += static_cast<std::size_t>(some);
    }
    return true;
  }
  [[nodiscard]] bool receive() {
    std::array<char, 4'096> bytes;
    if (!wait_for(POLLIN)) return false;
    const ssize_t size = ::recv(socket_, bytes.data(), bytes.size(), 0);
    return size > 0 &&
           channel_.receive({bytes.data(), static_cast<std::size_t>(size)}, frames_.input());
  }

  const int socket_;
  Steady::time_point until_;
  SecureChannel channel_;
  FrameReader frames_;
};

// That follows a refusal at once, or not at all.
void hear_of_nodes(Caller& caller, const Knock& knock) {
  constexpr std::chrono::milliseconds at_once{100};
  caller.hurry(at_once);
  const auto frame = caller.hear();
  const auto told =
      frame && frame->kind == WireKind::standing ? decode_standing(frame->body) : std::nullopt;
  if (!told) return;
  for (const Placement& place : told->standing.places) knock.hear_of(place.address);
}

}  // namespace

std::expected<Greeting, std::string> knock(const Knock& knock) {
  const auto no = [&](const std::string& why) { return std::unexpected(knock.at + " " + why); };
  const auto addresses = resolve(knock.at, Names::looked_up);
  if (!addresses) return std::unexpected(addresses.error());
  const int socket = start_to_connect(addresses->front());
  if (socket < 0) return no("can't be reached");
  const ChannelKey key{knock.secret};
  Caller caller{socket, key, Steady::now() + std::chrono::milliseconds{knock.ms_max}};
  if (!caller.open())
    return no(caller.has_other_key() ? words_for_other_key : "did not complete the peer handshake");
  const auto answer =
      caller.say(WireKind::greeting, encode(knock.greeting)) ? caller.hear() : std::nullopt;
  if (answer && answer->kind == WireKind::refusal) {
    std::string why{answer->body};
    if (knock.hear_of) hear_of_nodes(caller, knock);
    return std::unexpected(std::move(why));
  }
  if (answer && answer->kind == WireKind::greeting)
    if (auto theirs = decode_greeting(answer->body);
        theirs && theirs->wanted != 0 && theirs->standing.phase == Phase::founded)
      return *std::move(theirs);
  return no("does not answer");
}

}  // namespace usher
