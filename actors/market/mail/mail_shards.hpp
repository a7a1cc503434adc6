// Decides which shards' mail this node sends. It is used by one thread.
#pragma once

#include <vector>

#include "actors/runtime/runtime.hpp"

namespace usher {

class MailShards {
 public:
  // A shard's previous sender has this long to record the mail that it was delivering.
  static constexpr DurationMs handover_ms = 2'000;

  explicit MailShards(const Runtime& runtime) : runtime_(runtime), terms_(runtime.shards.count()) {}

  // The shards whose outbox to read now, by a steady clock.
  ShardSet update(TimeMs now) {
    ShardSet own;
    for (ShardNumber shard = 0; shard < runtime_.shards.count(); ++shard) {
      Term& term = terms_[shard];
      if (const Epoch epoch = runtime_.epochs[shard]; epoch != term.epoch) term = {epoch, now};
      if (term.epoch != 0 && (!runtime_.forwarding || now - term.since >= handover_ms))
        own.push_back(shard);
    }
    return own;
  }

  // False if another node may have sent the slot's mail since the last update().
  [[nodiscard]] bool still_has(Slot slot) const {
    const ShardNumber shard = runtime_.shards.shard_of(slot);
    return terms_[shard].epoch != 0 && terms_[shard].epoch == runtime_.epochs[shard];
  }

 private:
  struct Term {
    Epoch epoch = 0;
    TimeMs since = 0;
  };

  const Runtime& runtime_;
  std::vector<Term> terms_;  // by shard
};

}  // namespace usher
