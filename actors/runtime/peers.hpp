// What a node needs of its links to the other nodes of its cluster, and nothing more: the runtime
// knows no socket. Links are lossy: a frame arrives once or never, and in order with the others of
// its kind for as long as a session lasts. Whoever needs more says it again (raft), or tells its
// caller that nobody knows (asks).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace usher {

// A node's place in its cluster, from 1 on: first those of the list that founded it, then those
// that came later (roles.hpp). 0: none, or not known.
using NodeNumber = std::uint16_t;

inline constexpr std::size_t frame_bytes_max = 16 << 20;  // an append of the journal fits in it

// Each kind has a bound of its own for what waits to be sent, so that none of them starves another.
// In the order in which they leave.
enum class FrameKind : std::uint8_t {
  raft = 1,  // between replicators: messages of the cores with their payloads, copies, rounds
  answer,    // to an ask
  ask,       // of a door, for what another node leads
};

class Peers {
 public:
  virtual ~Peers() = default;
  // Hands the frame to the link to that node, and waits for nothing. False: it was dropped here, as
  // there is no session or too much waits, and certainly never arrives. Any thread, also within a
  // call of the listener.
  [[nodiscard]] virtual bool send(NodeNumber to, FrameKind kind, std::string frame) = 0;
  // This node has lost its sessions with most of the others, so nobody should wait long for them.
  // Any thread.
  [[nodiscard]] virtual bool is_cut_off() const { return false; }
  // How long it took lately until so many others had answered a ping that they are a majority with
  // this node; nullopt: not known. Any thread.
  [[nodiscard]] virtual std::optional<std::int64_t> majority_ping_us() const { return {}; }
};

// What links hand on; both are called by one thread at a time for each node, and must not block.
struct PeerListener {
  std::function<void(NodeNumber from, FrameKind kind, std::string frame)> on_frame;
  // A session with that node has begun, and it speaks this version; or (0) it has ended, and no
  // frame of it comes any more. What was sent in it may still be looked at over there.
  std::function<void(NodeNumber node, std::uint16_t version)> on_session;
};

}  // namespace usher
