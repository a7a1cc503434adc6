// What arrives on a link between nodes: the stream of frames, greetings and standings. The frames
// do not depend on how the stream is cut. An accepted message names only nodes that can exist, and
// survives a round trip. Each input is tried as a stream and as a message.
#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/transport/frames.hpp"
#include "base/bytes.hpp"
#include "tests/fuzz/target.hpp"

namespace peer_link_fuzz {

namespace {

using namespace usher;

void demand(bool condition) {
  if (!condition) std::abort();
}

// ---- frames

struct Stream {
  std::string frames;  // the complete ones, with their headers
  bool is_broken = false;
  bool operator==(const Stream&) const = default;
};

Stream expected_stream(std::string_view bytes, std::size_t body_bytes_max) {
  Stream stream;
  while (bytes.size() >= frame_head_bytes) {
    const std::size_t length = big_endian_at<4>(bytes.data());  // of the kind and the body
    stream.is_broken = length == 0 || length > body_bytes_max + 1;
    if (stream.is_broken || bytes.size() < 4 + length) break;
    stream.frames += bytes.substr(0, 4 + length);
    bytes.remove_prefix(4 + length);
  }
  return stream;
}

Stream read_stream(std::string_view bytes, std::size_t body_bytes_max, std::size_t piece_bytes) {
  FrameReader reader;
  reader.allow(body_bytes_max);
  Stream stream;
  for (std::size_t at = 0; at < bytes.size(); at += piece_bytes) {
    reader.input() += bytes.substr(at, piece_bytes);
    while (const auto frame = reader.next()) append_frame(stream.frames, frame->kind, frame->body);
  }
  stream.is_broken = reader.is_broken();
  return stream;
}

void check_stream(std::string_view bytes) {
  for (const std::size_t limit : {std::size_t{8}, greeting_bytes_max}) {
    const Stream expected = expected_stream(bytes, limit);
    demand(read_stream(bytes, limit, bytes.size()) == expected);
    demand(read_stream(bytes, limit, 1 + bytes.size() % 7) == expected);
  }
}

// ---- messages

// Node numbers are used as indexes and as bit positions.
void check_node_numbers(const Standing& standing) {
  demand(standing.places.size() <= nodes_max);
  for (const Placement& place : standing.places) demand(place.node >= 1 && place.node <= nodes_max);
}

Greeting own_greeting() {
  Greeting own;
  own.cluster = "usher";
  own.node = 1;
  own.nodes = 3;
  own.agreements = {{"journal.shard_count", "64"}};
  own.standing.store = 1;
  return own;
}

void check_greeting(const std::string& bytes) {
  const auto greeting = decode_greeting(bytes);
  if (!greeting) return;
  static const Greeting own = own_greeting();
  const bool is_refused = mismatch(own, *greeting).has_value();
  if (std::min(greeting->version, link_version) < std::max(greeting->version_min, link_version_min))
    return demand(is_refused);
  demand(is_refused || (greeting->cluster == own.cluster && greeting->node != own.node &&
                        greeting->node <= nodes_max));
  check_node_numbers(greeting->standing);
  demand(greeting->standing.store != 0);

  // Only a newer version may append fields.
  demand(decode_greeting(bytes + '\0').has_value() == (greeting->version > link_version));

  const std::string written = encode(*greeting);
  const auto again = decode_greeting(written);
  demand(again && encode(*again) == written);
  demand(again->standing == greeting->standing && again->report == greeting->report);
  demand(again->agreements == greeting->agreements && again->settings == greeting->settings);
  demand(again->cluster == greeting->cluster && again->address == greeting->address);
  demand(!decode_greeting(written.substr(0, written.size() - 1)));
}

void check_standing(std::string_view bytes) {
  const auto told = decode_standing(bytes);
  if (!told) return;
  check_node_numbers(told->standing);
  demand(told->standing.store != 0);
  const auto again = decode_standing(encode(*told));
  demand(again && again->standing == told->standing);
  demand(again->is_listening == told->is_listening && again->view == told->view);
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string bytes{reinterpret_cast<const char*>(data), size};
  check_stream(bytes);
  check_greeting(bytes);
  check_standing(bytes);
  return 0;
}

const usher::fuzz::Target registration{"peer_link", test_one_input};

}  // namespace peer_link_fuzz
