// Typed arguments and results for remote queries, in the forms of forms.hpp.
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/answers.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/shard_scan.hpp"
#include "persistence/wal/dropped_shards.hpp"

namespace usher {

template <class... Values>
[[nodiscard]] std::string query_bytes(const Values&... values) {
  ByteWriter out;
  (put(out, values), ...);
  return out.take();
}

// For RemoteQueries::gather, where each replica returns a vector<T>.
template <class T>
[[nodiscard]] Callback<std::vector<std::string>> concatenating(Callback<std::vector<T>> done) {
  return [done = std::move(done)](const Answered<std::vector<std::string>>& results) {
    if (!results) return done(std::unexpected(results.error()));
    std::vector<T> all;
    for (const std::string& bytes : *results) {
      ByteReader in{bytes};
      get(in, all);  // appends
      if (!in.done()) return done(failed_with(Failure::unavailable));
    }
    done(std::move(all));
  };
}

inline void add_shard(ShardSet& shards, std::uint64_t shard) {
  const auto at = std::lower_bound(shards.begin(), shards.end(), shard);
  if (at == shards.end() || *at != shard) shards.insert(at, static_cast<ShardNumber>(shard));
}

}  // namespace usher
