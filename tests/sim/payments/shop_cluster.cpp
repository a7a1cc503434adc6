#include "tests/sim/payments/shop_cluster.hpp"

#include "actors/market/tickets/ticket_service.hpp"
#include "actors/market/wiring/all_aggregates.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "consensus/factory.hpp"
#include "tests/sim/disk_checks.hpp"
#include "tests/support/built_files.hpp"

namespace usher::sim {

ShopCluster::ShopCluster(Seed seed, NodeNumber nodes) : dice(seed) {
  options.simulated = true;
  options.shard_count = 3;
  options.reminder_tick_ms = 250;
  options.settle_retry_ms_max = options.reminder_retry_ms_max = 2'000;
  options.let_go_after_ms = 2'000;
  options.challenge_ms = 5'000;
  gateway.steady_ms = [this] { return members[0]->world.steady_ms(); };
  for (NodeNumber number = 1; number <= nodes; ++number) {
    members.push_back(std::make_unique<Member>(trace, network_, number));
    replicas_.push_back({number});
  }
}

ShopCluster::~ShopCluster() {
  for (auto& member : members) crash(*member);
}

void ShopCluster::start_all() {
  for (auto& member : members)
    if (!member->node) start(*member);
}

void ShopCluster::start(Member& member) {
  member.open_store(/*is_lazy=*/false);
  JournalOptions journal_options;
  journal_options.application = TicketShop::application();
  journal_options.shard_count = options.shard_count;
  journal_options.clock_us = [&member] { return member.world.clock().now_us(); };
  member.journal = Journal::open(*member.store, std::move(journal_options)).value();
  NodeParts parts{.clock = member.world.clock(),
                  .journal = *member.journal,
                  .gateway = gateway,
                  .options = options,
                  .scrypt = {.n = 16, .r = 1, .p = 1},
                  .id_seed = dice.bits(),
                  .on_committed = {},
                  .log = {}};
  parts.live_per_buyer_max = live_per_buyer_max;
  parts.mail = mail_limits;
  const bool is_alone = members.size() == 1;
  if (!is_alone) {
    consensus::CoreConfig config;
    config.seed = dice.bits();
    parts.core = consensus::make_core(consensus::CoreKind::cluster, config,
                                      usher::testing::built::raft_for_simulations)
                     .value();
    parts.cluster = {member.number, static_cast<NodeNumber>(members.size()), &member.peers};
  }
  member.node = std::make_unique<Node>(member.world.actors(), std::move(parts));
  if (!is_alone) {
    member.listener = member.node->listener();
    NodeStores stores{ClusterId{77}, [this] { return replicas_; },
                      [&member](const StorePast& newer) { member.past = newer; },
                      [](const Witnesses&) {}, [] { return std::uint8_t{100}; }};
    member.past = member.node->runtime()
                      .replicator->begin_start(member.past, dice.bits(), std::move(stores))
                      .value();
  }
  member.node->start();
  set_sessions(member, true);
}

void ShopCluster::crash(Member& member) {
  if (!member.node) return;
  set_sessions(member, false);
  member.world.crash();
  member.node.reset();
  member.journal.reset();
  member.lose_store();
}

void ShopCluster::set_sessions(Member& member, bool are_open) {
  std::erase_if(network_.frames, [&](const auto& frame) {
    return frame.from == member.number || frame.to == member.number;
  });
  for (auto& other : members) {
    if (other.get() == &member || !other->node) continue;
    const auto pair = Network::ordered({member.number, other->number});
    if (are_open)
      network_.sessions.insert(pair);
    else
      network_.sessions.erase(pair);
    const auto version = are_open ? link_version : std::uint16_t{0};
    member.listener.on_session(other->number, version);
    other->listener.on_session(member.number, version);
  }
}

void ShopCluster::isolate(const Member& member) {
  for (const auto& other : members) {
    network_.cuts.emplace(member.number, other->number);
    network_.cuts.emplace(other->number, member.number);
  }
}

void ShopCluster::run(std::size_t turns_max) {
  for (bool is_busy = true; std::exchange(is_busy, false) && turns_max > 0; --turns_max) {
    for (auto& member : members)
      if (member->node && member->world.run_one(dice)) is_busy = true;
    if (network_.frames.empty()) continue;
    Network::Frame frame = std::move(network_.frames.front());
    network_.frames.pop_front();
    members[frame.to - 1u]->listener.on_frame(frame.from, frame.kind, std::move(frame.bytes));
    is_busy = true;
  }
}

void ShopCluster::advance_clocks(DurationMs ms) {
  for (auto& member : members) member->world.pass(ms);
}

void ShopCluster::pass(DurationMs ms, DurationMs step_ms) {
  for (; ms > 0; ms -= step_ms) {
    advance_clocks(step_ms);
    run();
  }
}

Market& ShopCluster::market() {
  for (;;)
    if (const auto& node = dice.any_of(members)->node) return node->market();
}

TicketId ShopCluster::list_ticket(Money price) {
  const auto offered =
      await(offer_ticket(market(), {the_seller, "Concert", price}, {{}, deadline()}));
  return offered.value().id;
}

Ticket::State ShopCluster::ticket(TicketId id) {
  return *await(market().tickets.get(id, deadline())).value().state;
}

std::vector<OrderRow> ShopCluster::orders() {
  std::vector<OrderRow> all;
  PageRequest request;
  do {
    const auto page = await(payments().all_orders(request)).value();
    all.insert(all.end(), page.rows.begin(), page.rows.end());
    request.after = page.next;
  } while (request.after);
  return all;
}

void ShopCluster::onboard_seller(bool ready) {
  const auto account =
      await(payments().record_payout_account(the_seller, "acct_1", ready, deadline()));
  INVARIANT(account.has_value());
}

Answered<Seen<Order>> ShopCluster::sync(PaymentLocation payment, SyncTopic topic) {
  return await(payments().sync(payment, topic, deadline()));
}

std::string ShopCluster::verify() {
  Findings findings;
  for (auto& member : members) {
    crash(*member);
    check_disk(member->disk, findings);
  }
  return findings.any() ? findings.first().what : std::string{};
}

}  // namespace usher::sim
