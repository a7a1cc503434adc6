// Builds a complete store from records that come from other replicas or from an archive. All of it
// blocks, and errors are messages for the operator.
#pragma once

#include <expected>
#include <memory>
#include <string>
#include <vector>

#include "persistence/journal/shard_sources.hpp"

namespace usher {

// What a store has besides its records and all that follows from them.
struct StoreExtras {
  // Names and values in turns: the application, its label, and the members of the shards, which
  // tell a later bootstrap that the data comes from a cluster.
  std::vector<std::string> identity;
  std::vector<std::vector<std::string>> kept_rows;  // by shard, as read_kept_rows() gives them
  bool operator==(const StoreExtras&) const = default;
};

// Reads them anew. A shard that is missing from `sources` keeps the rows that `extras` has.
[[nodiscard]] std::expected<void, std::string> read_extras(const Journal& model,
                                                           const ShardSources& sources,
                                                           StoreExtras& extras);

class StoreFiller {
 public:
  // The store is new, or was only written by this class. It outlives the result.
  [[nodiscard]] static std::expected<StoreFiller, std::string> open(Store& store,
                                                                    ShardNumber shard_count,
                                                                    DeriveRecords derive);

  // Where the shards ended when it was opened.
  [[nodiscard]] std::vector<keys::ShardTail> begins() const;
  // The next records of any shards. The caller has checked their hash chains.
  [[nodiscard]] std::expected<void, std::string> add(std::vector<MergedRecords::Item> page);
  // `ends` are those of the added records, with each shard's place in its Raft log.
  [[nodiscard]] std::expected<void, std::string> finish(const std::vector<keys::ShardTail>& ends,
                                                        const StoreExtras& extras);

 private:
  StoreFiller(Store& store, std::unique_ptr<Journal> journal, DeriveRecords derive);

  Store& store_;
  // Only for reading streams and snapshots: it does not learn of what is added.
  std::unique_ptr<Journal> journal_;
  DeriveRecords derive_;
  FeedSeq seq_;
};

}  // namespace usher
