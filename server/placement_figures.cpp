// The metrics of a cluster whose nodes hold different shards.
#include <cstdint>

#include "server/node_figures.hpp"

namespace usher::cli {

void add_placement_figures(std::vector<http::Figure>& figures, const Runtime& runtime,
                           const ClusterWorries& worries, const Sales& led) {
  const auto add = [&](http::Figure::Kind kind, const char* name, const char* help,
                       std::uint64_t value) -> http::Figure& {
    http::Figure& figure = figures.emplace_back();
    figure.name = name;
    figure.help = help;
    figure.value = static_cast<double>(value);
    figure.kind = kind;
    return figure;
  };
  const auto count = [&](const char* event, std::uint64_t value) {
    add(http::Figure::Kind::counter, "usher_leader_events_total",
        "Shop events in shards that this node led; sum it over all nodes", value)
        .labels.emplace_back("event", event);
  };
  count("ticket_offered", led.tickets_offered);
  count("order_placed", led.orders_placed);
  count("order_paid", led.orders_paid);
  count("order_expired", led.orders_expired);
  count("order_cancelled", led.orders_cancelled);
  count("payment_declined", led.payments_declined);
  count("payment_refunded", led.payments_refunded);
  count("account_created", led.accounts);
  if (!runtime.forwarding) return;

  const Journal& journal = runtime.journal;
  std::uint64_t records = 0, purging = 0;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
    records += journal.shard_end(shard);
    if (journal.is_purging(shard)) ++purging;
  }
  constexpr auto gauge = http::Figure::Kind::gauge;
  add(gauge, "usher_shards_held", "Shards with a replica on this node",
      journal.held_shards().size());
  add(gauge, "usher_shards_down", "Shards that this node does without while it serves the others",
      runtime.shards.count() - runtime.live_shards().size());
  add(gauge, "usher_records_held", "Records in this node's replicas", records);
  add(gauge, "usher_shards_purging", "Dropped shards whose data this node is still deleting",
      purging);
  add(gauge, "usher_replication_factor", "Replicas that each shard should have",
      worries.replication_factor);
  add(gauge, "usher_shards_moving", "Shards of the cluster whose replicas are being moved",
      worries.shards_moving);
  add(gauge, "usher_shards_under_replicated",
      "Shards of the cluster with fewer up-to-date voters than they should have",
      worries.shards_under_replicated);
}

}  // namespace usher::cli
