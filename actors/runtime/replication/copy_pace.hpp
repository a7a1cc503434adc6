// How fast copies of shards leave a node (copies.hpp). Whoever reads, sends and takes them in needs
// processors, disks and links that clients need, too. How much is left shows in how long these
// wait: so copies go faster while this node's appends take what they do without copies, and
// at half the rate when they take half as long again: the slowest in a hundred, or the median,
// which shows a lack of processors sooner and with less noise. They never stop, or a node that
// joins a busy cluster would never have joined. The first and the least rate are those of all nodes
// together: each has the part of them that it has of the leads. But never less than its shards grow
// by, or the copy of a busy one would never catch up.
//
// Belongs to the journal's actor. One thread.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

namespace usher {

struct CopyPaceOptions {  // by ticks of the replicator, 20 a second
  std::int64_t bytes_min = 120 << 10;
  std::int64_t bytes_first = 240 << 10;
  std::int64_t bytes_max = 1'600 << 10;
  std::int64_t piece_bytes_min = 64 << 10;
  std::int64_t append_bytes = 512;  // more than the records of most appends take
  std::uint64_t window = 20;        // in which appends are timed
  // So long after its last piece a node takes what it sees for usual: until then others may be
  // giving theirs, to the same node.
  std::uint64_t calm_after = 300;
};

class CopyPace {
 public:
  explicit CopyPace(const CopyPaceOptions& options = {})
      : options_(options), rate_(options.bytes_first), credit_(options.bytes_first) {}

  // This node leads so many of the shards.
  void tick(std::size_t led = 1, std::size_t shards = 1);
  // An append of a client, from when it came until it was answered.
  void took(std::int64_t us) { ++times_[place_of(us)]; }
  // A piece may leave; what it has beyond the credit the next ones wait for.
  [[nodiscard]] bool may_give() const { return credit_ > 0; }
  // What the next one should have: slow copies come in small pieces, and so disturb evenly.
  [[nodiscard]] std::size_t piece_bytes() const;
  void gave(std::size_t bytes);

  [[nodiscard]] std::int64_t bytes_per_tick() const { return rate_; }

 private:
  // Four places for each doubling.
  static constexpr std::size_t places = 128;
  [[nodiscard]] static std::size_t place_of(std::int64_t us);
  // The place of the slowest of so many appends, mostly; 0: there were none.
  [[nodiscard]] std::size_t slowest_of(std::uint64_t appends) const;
  void learn();
  void adapt(std::int64_t written, std::int64_t rate_min);  // `written`: appends in this window

  struct Usual {
    std::uint64_t slowest_of = 0;
    std::size_t place = 0;  // without copies; 0: not known
  };

  const CopyPaceOptions options_;
  std::int64_t rate_;
  std::int64_t credit_;
  std::array<std::uint32_t, places> times_{};  // of this window
  std::uint64_t ticks_ = 0;
  std::uint64_t calm_from_ = 0;               // tick
  bool has_given_ = false;                    // in this window
  std::array<Usual, 2> usual_{{{2}, {100}}};  // the median, and the p99
};

}  // namespace usher
