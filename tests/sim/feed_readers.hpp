// Clients who follow the feed of a simulated cluster, and ask another node each time. All that they
// take along is a cursor (service/cluster/feed_names.hpp). Who polls, and who goes on with a
// stream, gets every record once, in the order of its shard.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "service/cluster/feed_names.hpp"
#include "tests/sim/cluster_parts.hpp"
#include "tests/sim/findings.hpp"
#include "tests/sim/mutations.hpp"

namespace usher::sim {

class FeedReaders {
 public:
  FeedReaders(Findings& findings, Seed seed, ShardNumber shard_count, Mutation mutation);

  // Its node is made, and has not started.
  void begin(const Member& member);
  // What its feed is told.
  void see(const Member& member, const std::vector<FeedRecord>& records);
  // One who waits for no answer asks there; the node runs.
  void ask(const Member& member);
  // Records that they have got.
  [[nodiscard]] std::uint64_t followed() const { return followed_; }

 private:
  struct Reader {
    std::string cursor;
    ShardPlaces got;  // which no node is told
    bool waits = false;
  };

  [[nodiscard]] Reader newcomer() const;
  [[nodiscard]] FeedNames& names_at(const Member& member) { return *names_.at(member.number); }
  [[nodiscard]] ShardPlaces understood(const Member& member, const Reader& reader);
  void poll(const Member& member, Reader& reader);
  void stream(const Member& member, Reader& reader);
  // As a stream does, page by page, until its connection breaks. `seen`: what he has come with.
  void fill_gaps(const Member& member, Reader& reader, const ShardPlaces& seen,
                 FeedNames::Gaps gaps);
  // Whether there is something to read; else he asks again some time.
  template <class T>
  [[nodiscard]] bool is_answer(const Member& member, Reader& reader,
                               const Answered<std::optional<T>>& answer);
  void take(const Member& member, Reader& reader, const FeedRecord& fed);
  // There was no more for him; another one may take his place. `told`: by any node, before he
  // asked.
  void come_to_end(const Member& member, Reader& reader, const ShardPlaces& told);

  Findings& findings_;
  Dice dice_;
  const Mutation mutation_;
  std::map<NodeNumber, std::unique_ptr<FeedNames>> names_;
  Reader poller_, streamer_;
  ShardPlaces told_;
  std::uint64_t followed_ = 0;
};

}  // namespace usher::sim
