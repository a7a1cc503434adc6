// The committed records of all shards, read wherever they are stored. Any thread may call, and
// callbacks come on any.
#pragma once

#include <cstdint>
#include <string>

#include "actors/runtime/answers.hpp"
#include "actors/runtime/queries/log_pages.hpp"

namespace usher {

class RemoteQueries;
struct Runtime;

// Whether each shard that is readable on this node has the records before `position`.
[[nodiscard]] bool has_reached(const Runtime& runtime, const LogPosition& position);

class ClusterLog {
 public:
  enum class Mode : std::uint8_t {
    fenced,     // includes every write that was acknowledged before the call
    unfenced,   // replicas may lag, but not behind LogRange::until
    reachable,  // unfenced, and leaves out unreachable shards instead of failing
  };

  // One per node; defines its query. `queries` must outlive this object.
  explicit ClusterLog(RemoteQueries& queries);

  [[nodiscard]] RemoteQueries& queries() const { return queries_; }
  [[nodiscard]] LogPosition start() const;

  // `client`: for fair queueing.
  void read(LogRange range, Mode mode, const std::string& client, Callback<LogPage> done) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher
