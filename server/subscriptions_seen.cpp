#include "server/subscriptions_seen.hpp"

#include <optional>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/delivery/remote_log.hpp"
#include "actors/market/events/delivery/subscription_lists.hpp"
#include "actors/runtime/runtime.hpp"

namespace usher::cli {
namespace {

constexpr DurationMs look_ms_max = 1'000;

void keep_awake(Market& market, const SubscriptionId& id) {
  market.subscriptions
      .ask(id, Delivery::Look{}, {.deadline = market.now() + look_ms_max, .if_version = {}})
      .start([](const Answered<Seen<Delivery>>&) {});
}

}  // namespace

void SubscriptionsSeen::look(const Runtime& runtime, Market& market) {
  // The subscriptions in this node's shards, with their backlog in all shards.
  RemoteLog& remote = *delivery_parts(runtime).log;
  const ShardSet shards = runtime.directory.readable();
  std::vector<ShardScan::Entry> entries;
  auto rows = list_subscriptions(runtime.journal, std::nullopt, {shards, entries}, remote.ends());
  if (!rows) return;
  if (!rows->empty() && remote.is_needed()) remote.refresh();
  const bool is_alone = runtime.cluster.peers == nullptr;
  for (const auto& row : *rows) {
    const auto shard = runtime.shards.shard_of(slot_of(row.id));
    const bool leads = is_alone || runtime.leaders[shard].load() == runtime.cluster.self;
    const bool sends = !row.state.definition.url.empty() && row.state.stopped.empty();
    if (leads && sends) keep_awake(market, row.id);
  }
  const std::lock_guard lock{mutex_};
  rows_ = *std::move(rows);
}

std::vector<SubscriptionRow> SubscriptionsSeen::rows() const {
  const std::lock_guard lock{mutex_};
  return rows_;
}

}  // namespace usher::cli
