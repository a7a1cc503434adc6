// Flow control for the snapshot pieces sent to one peer, for the length of one session.
//
// The receiver repeats a request after half a second. On a slow link the piece is then still in
// transit, and sending it again would only lengthen the queue. A repeat is therefore taken as a
// sign of congestion: it is not served at once, and later pieces are smaller.
//
// Times are replicator ticks. Used by the journal actor only.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

#include "actors/runtime/replication/replica_frames.hpp"

namespace usher {

class CopyFlow {
 public:
  static constexpr std::size_t piece_bytes_min = 8 << 10;
  static constexpr std::size_t piece_bytes_first = 32 << 10;
  static constexpr std::size_t piece_bytes_max = 256 << 10;
  // A piece counts as lost when it would have arrived even at this rate (4 KB/s), or after 10 s.
  static constexpr std::size_t bytes_per_tick_min = 200;
  static constexpr std::uint64_t transit_ticks_max = 200;

  [[nodiscard]] static std::uint64_t transit_ticks(std::size_t bytes) {
    return std::min<std::uint64_t>(bytes / bytes_per_tick_min, transit_ticks_max);
  }

  [[nodiscard]] std::size_t piece_bytes() const { return piece_bytes_; }

  void sent(const CopyAsk& ask, std::size_t bytes, std::uint64_t now) {
    in_transit_[ask.shard] = {ask.from, now + transit_ticks(bytes), false};
  }

  // Call for every request. False: the requested piece is still in transit.
  [[nodiscard]] bool admit(const CopyAsk& ask, std::uint64_t now) {
    const auto found = in_transit_.find(ask.shard);
    if (found == in_transit_.end()) return true;
    Sent& piece = found->second;
    if (piece.from == ask.from && now < piece.lost_at) {
      if (!std::exchange(piece.is_late, true))
        piece_bytes_ = std::max(piece_bytes_ / 2, piece_bytes_min);
      return false;
    }
    if (!piece.is_late) piece_bytes_ = std::min(piece_bytes_ + piece_bytes_min, piece_bytes_max);
    in_transit_.erase(found);
    return true;
  }

 private:
  struct Sent {
    Offset from = 0;
    std::uint64_t lost_at = 0;
    bool is_late = false;
  };
  std::map<ShardNumber, Sent> in_transit_;
  std::size_t piece_bytes_ = piece_bytes_first;
};

}  // namespace usher
