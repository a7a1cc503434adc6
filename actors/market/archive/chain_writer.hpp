// Appends a shop's records to one chain. After an error, make a new writer from what is stored.
#pragma once

#include <functional>
#include <optional>

#include "actors/market/archive/archive.hpp"

namespace usher::archive {

// The shop at one moment. A shard that is down has no source.
struct Cut {
  ShardSources sources;
  TimeMs taken_at = 0;  // the sources have every write that was acknowledged before
  StoreExtras extras;

  [[nodiscard]] bool is_whole() const { return missing_shards(sources).empty(); }
};

class ChainWriter {
 public:
  static constexpr std::size_t segment_bytes = 4 << 20;  // it ends with the commit that passes this
  static constexpr DurationMs idle_head_ms = 60'000;     // an idle shop renews its head so often

  // The archive outlives the result.
  [[nodiscard]] static Result<ChainWriter> begin(const Archive& archive, ChainName name,
                                                 const Cut& cut);
  // nullopt: the shop's records do not continue that chain.
  [[nodiscard]] static Result<std::optional<ChainWriter>> resume(const Archive& archive,
                                                                 ChainName name, Head head,
                                                                 const Cut& cut);

  // Writes what the chain lacks of the cut. False: `should_pause` stopped it between two segments.
  [[nodiscard]] Result<bool> append(const Cut& cut, const std::function<bool()>& should_pause);

  [[nodiscard]] const ChainName& name() const { return name_; }
  [[nodiscard]] const Head& head() const { return head_; }

 private:
  ChainWriter(const Archive& archive, ChainName name, Head head);
  [[nodiscard]] ShardSources news_in(const Cut& cut);
  [[nodiscard]] Result<void> check_beginning() const;
  [[nodiscard]] Result<void> write(Segment segment, const Cut& cut);
  [[nodiscard]] Result<void> write_head(const Cut& cut);

  const Archive* archive_;
  ChainName name_;
  Head head_;
};

}  // namespace usher::archive
