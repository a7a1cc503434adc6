// What the switchboard knows of each connection, and of each other node. Of switchboard.cpp alone.
#pragma once

#include <caf/io/connection_handle.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <set>
#include <string>

#include "actors/cluster/membership/founding.hpp"
#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/transport/frames.hpp"
#include "actors/cluster/transport/secure_channel.hpp"
#include "actors/runtime/peers.hpp"

namespace usher::links {

using Handle = caf::io::connection_handle;

inline std::int64_t now_us() {
  using namespace std::chrono;
  return duration_cast<microseconds>(steady_clock::now().time_since_epoch()).count();
}
inline std::int64_t now_ms() { return now_us() / 1'000; }

enum class Stage : std::uint8_t {
  proving,   // the key
  greeting,  // the other side's is awaited
  greeted,   // as it was: its first frame makes this a session
  open,      // a session
  leaving,   // refused: the other side has a moment to read why
  gone,
};

struct Connection {
  Connection(Handle id, const ChannelKey& key, SecureChannel::Side side)
      : handle(id), has_dialled(side == SecureChannel::Side::dials), channel(key, side) {
    frames.allow(greeting_bytes_max);
  }
  const Handle handle;
  const bool has_dialled;
  SecureChannel channel;
  FrameReader frames;
  Stage stage = Stage::proving;
  NodeNumber node = 0;        // whom we dialled, or who has greeted; 0: a stranger
  std::uint64_t number = 0;   // of the session
  std::uint64_t start = 0;    // of the other side's process
  StoreId store = 0;          // likewise
  std::uint16_t version = 0;  // likewise
  Settings settings;          // likewise
  std::string address;        // that the other side advertises
  std::int64_t began_ms = now_ms();
  std::int64_t heard_ms = 0;  // 0: nothing yet
  std::size_t unsent = 0;     // bytes with the middleman, until it is a session (Line)
  // When the last ping was sent that it has answered.
  std::int64_t echoed_us = 0;
  // The start of the last other process that has greeted as the same node, and when it did first.
  std::uint64_t rival = 0;
  std::int64_t rival_since_us = 0;
  // The middleman waits for its socket. It forgets to let go of one that is closed in the turn in
  // which it was added (CAF 0.17.6, default_multiplexer::new_event).
  bool is_settled = false;
};
using ConnectionPtr = std::shared_ptr<Connection>;

struct Peer {
  ConnectionPtr session;
  ConnectionPtr dialled;      // on its way to one
  bool is_looked_up = false;  // its name, right now
  bool is_dial_due = false;   // a Dial is on its way
  bool is_listening = false;  // its runtime takes frames
  bool is_told = false;       // our listener knows of the session
  DurationMs pause_ms = 0;    // before the next dial
  std::size_t next_address = 0;
  std::size_t dials = 0;         // since the last session; rotates through the candidate addresses
  Standing told;                 // its last cluster metadata; valid while its view is known
  std::string address;           // where it says that it is, if that differs
  bool is_told_address = false;  // is dialled next
  bool is_node = false;          // that a session is wanted with
  std::set<std::string> said;    // since the last session
  Settings other_settings;       // as was said
  // When it first and last refused this process as the second one of its node; 0: it does not.
  std::int64_t twin_since_ms = 0, twin_last_ms = 0;
  // The empty store with which it was refused, and when.
  NodeReport newcomer_report;
  StoreId newcomer = 0;
  std::int64_t newcomer_ms = 0;
  // The initial stores of the cluster from which it last called and was refused, and when.
  std::vector<StoreId> rival_stores;
  std::int64_t rival_ms = 0;
};

}  // namespace usher::links
