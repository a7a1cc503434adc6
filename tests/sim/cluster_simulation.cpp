#include "tests/sim/cluster_simulation.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "actors/market/tickets/live_reservations.hpp"
#include "actors/market/wiring/all_aggregates.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "consensus/factory.hpp"
#include "tests/sim/clients.hpp"
#include "tests/sim/cluster_mutations.hpp"
#include "tests/sim/cluster_parts.hpp"
#include "tests/sim/cluster_truth.hpp"
#include "tests/sim/disk_checks.hpp"
#include "tests/sim/ending.hpp"
#include "tests/sim/feed_readers.hpp"
#include "tests/sim/gateway.hpp"
#include "tests/sim/operators.hpp"
#include "tests/sim/oracle.hpp"
#include "tests/sim/standings.hpp"
#include "tests/sim/weather.hpp"
#include "tests/support/built_files.hpp"
#include "tests/support/may_vote.hpp"
#include "tests/support/right_members.hpp"

namespace usher::sim {
namespace {

constexpr DurationMs core_tick_ms = 50;
constexpr ClusterId first_cluster = 77;
const char* const raft_library = testing::built::raft_for_simulations;

class ClusterSimulation {
 public:
  explicit ClusterSimulation(const Plan& plan) : ClusterSimulation(plan, nullptr) {}
  Outcome run() {
    network_.losses = cluster_weather_.losses;
    for (auto& member : members_) start(*member);
    if (operators_)
      pass_the_day();
    else
      for (; network_.step < plan_.steps && !findings_.any(); ++network_.step) step();
    return end();
  }

 private:
  // `before`: the cluster whose backup this one begins with.
  ClusterSimulation(const Plan& plan, const ClusterSimulation* before)
      : plan_(plan),
        trace_(plan.sink),
        dice_(plan.seed * 0x9E3779B97F4A7C15ULL + 7),
        oracle_(findings_),
        weather_(draw_weather(dice_)),
        cluster_weather_(draw_cluster_weather(dice_)),
        options_(before ? before->options_ : draw_options(dice_)),
        gateway_(oracle_, trace_, dice_, weather_.gateway),
        clients_(oracle_, trace_, dice_, lagging(draw_clients(dice_), plan.minutes > 0)),
        ending_(oracle_, ShardMap{options_.shard_count}),
        live_per_buyer_max_(plan.seed % 3 == 0 ? 2 : 0),
        network_(dice_),
        standings_(network_, plan.nodes),
        mutant_(plan.mutation),
        readers_(findings_, plan.seed, options_.shard_count, static_cast<Mutation>(plan.mutation)) {
    oracle_.has_others();
    oracle_.let_the_node_draw_ids();  // of what is asked for under a key
    oracle_.let_travel(2'000);        // a frame waits for those that were sent before it
    if (!before) options_.replicated_log_bytes_max = dice_.one_in(2) ? 3'000 : 64 << 20;
    if (plan.seed % 8 < 4 && plan.minutes == 0) options_.copy_piece_bytes = 400;  // so in parts
    for (NodeNumber number = 1; number <= plan.nodes; ++number) {
      members_.push_back(std::make_unique<Member>(trace_, network_, number));
      members_.back()->standing = standings_.first(number, cluster_);
      replicas_.push_back({number});
      members_.back()->watch();
    }
    if (plan.minutes > 0) employ_operators();
  }

  Outcome end() {
    if (!findings_.any()) quiesce();
    if (!findings_.any()) check_the_end();
    for (auto& member : members_)
      if (member->node) stop_abruptly(*member);
    return outcome();
  }

  // ---- a node's life

  void start(Member& member) {
    ++member.lives;
    trace_.note("start", {member.number, member.lives}, [&] { return "START " + name_of(member); });
    member.clock = std::make_unique<CommonClock>(
        member.world.clock(), [&member] { return member.world.steady_ms() * 1'000; });
    member.open_store(plan_.seed % 4 < 2);
    JournalOptions journal_options;
    journal_options.application = TicketShop::application();
    journal_options.shard_count = options_.shard_count;
    journal_options.version_cache_entries = plan_.seed % 2 == 0 ? 2 : 1'000;
    journal_options.clock_us = [&member] { return member.clock->now_us(); };
    auto opened = Journal::open(*member.store, std::move(journal_options));
    if (!opened)
      return findings_.report("P2",
                              name_of(member) + ": the journal does not open: " + opened.error());
    member.journal = *std::move(opened);
    member.observed = 0;
    member.published = member.journal->feed_end();
    truth_.observe(member);
    consensus::CoreConfig config;
    config.seed = plan_.seed * 10'000 + member.number * 1'000 + member.lives;
    auto core = consensus::make_core(consensus::CoreKind::cluster, config, raft_library);
    if (!core) return findings_.report("setup", core.error());
    member.node = std::make_unique<Node>(
        member.world.actors(),
        NodeParts{.clock = *member.clock,
                  .journal = *member.journal,
                  .gateway = gateway_,
                  .options = options_,
                  .scrypt = {.n = 16, .r = 1, .p = 1},
                  .live_per_buyer_max = live_per_buyer_max_,
                  .id_seed = plan_.seed * 100'000 + member.number * 1'000 + member.lives,
                  .on_committed =
                      [this, &member](auto fed) {
                        truth_.check_feed(member, fed);
                        readers_.see(member, fed);
                        for (const auto& each : fed)
                          clients_.was_shown(each.record.stream, each.record.version);
                      },
                  .log = {},
                  .core = std::shared_ptr{*std::move(core)},
                  .cluster = {member.number, plan_.nodes, &member.peers}});
    member.listener = member.node->listener();
    readers_.begin(member);
    NodeStores stores{cluster_, [this] { return replicas_; },
                      [&member](const StorePast& newer) { member.past = newer; },
                      [&member](const Witnesses& witnesses) { member.see(witnesses); },
                      [this, &member] { return member.busy(network_.step); }};
    if (operators_) operators_->supply_metadata(member, stores);
    const auto past = member.node->runtime().replicator->begin_start(
        member.past, plan_.seed * 10'000 + dice_.below(1'000'000'000), std::move(stores));
    if (!past) return findings_.report("setup", "a start can't be written down");
    member.past = *past;
    member.node->start();
    World::Tap tap;
    if (plan_.mutation != 0)
      tap = [this, &member](const auto&, auto& message) { mutant_.tap(member, message); };
    member.world.tap(std::move(tap));
    member.founding.emplace(member.number, plan_.nodes, member.standing);
    for (auto& other : members_)
      if (!operators_ && other->node && other.get() != &member) set_session(member, *other, true);
  }

  // The power is gone: between two messages, whatever they were.
  void stop_abruptly(Member& member) {
    for (auto& other : members_)
      if (other.get() != &member) set_session(member, *other, false);
    clients_.cut(true);
    member.world.crash();
    member.node.reset();
    clients_.cut(false);
    member.journal.reset();
    member.lose_store();
    member.fail_next.reset();
    member.paused_to = 0;
  }

  void crash(Member& member, const std::string& why) {
    // Who can notice that a disk is old is there for as long as it is in use.
    if (Member* other = with_old_disk(members_); other && other != &member && other->node)
      crash(*other, "others go who know that its disk is old");
    trace_.note("crash", {member.number}, [&] { return "CRASH " + name_of(member) + ": " + why; });
    ++counts_.crashes;
    counts_.copies += member.node->gauges().copies_taken;
    counts_.falls += member.node->gauges().shards_deposed;
    counts_.forwarded += member.node->gauges().asks_forwarded;
    if (member.right_disk.disk && member.node->runtime().replicator->is_open())
      findings_.report("P2", name_of(member) + " goes on with an old copy of its disk");
    const bool is_old_known = is_copy_old(member);
    stop_abruptly(member);
    member.back_at = network_.step + 1 + dice_.below(dice_.one_in(3) ? 3'000 : 300);
    if (member.right_disk.disk) {
      member.disk = std::exchange(member.right_disk.disk, nullptr);
      member.past = member.right_disk.past;
      member.standing = member.right_disk.standing;
    } else if (is_old_known && one_in(cluster_weather_.old_disks)) {
      put_old_disk_back(member);
    } else if (one_in(cluster_weather_.lost_disks) && are_members_right() && voters() > 2) {
      lose_disk(member);
    }
  }

  // While an old copy is in the place of a disk, who can notice it is there.
  [[nodiscard]] bool is_quiet() const { return with_old_disk(members_) != nullptr; }

  // All others are there, and have seen more of that disk than its copy has.
  [[nodiscard]] bool is_copy_old(const Member& member) const {
    if (!member.copy.disk || network_.is_calm || !network_.cuts.empty() || is_quiet()) return false;
    const auto is_other = [&](const auto& it) { return it.get() != &member && !is_gone(*it); };
    if (std::none_of(members_.begin(), members_.end(), is_other)) return false;
    if (!knows_others(member.copy.standing, member.number)) return false;
    return std::all_of(members_.begin(), members_.end(), [&](const auto& other) {
      if (!is_other(other)) return true;
      if (!other->node || other->paused_to != 0 || other->has_failed()) return false;
      const auto& seen = other->node->runtime().replicator->seen(member.number);
      return seen.record > member.copy.disk->batches_written() &&
             member.past.has(seen, member.disk->batches_written());  // not of a lost disk before it
    });
  }

  void put_old_disk_back(Member& member) {
    trace_.note("old disk", {member.number},
                [&] { return "FAULT: an old copy of the disk of " + name_of(member); });
    ++counts_.old_disks;
    member.right_disk = {member.disk, member.past, member.standing};
    member.disk = std::exchange(member.copy.disk, nullptr);
    member.past = member.copy.past;
    member.standing = member.copy.standing;
    member.back_at = network_.step + 1;
    member.watch();
  }

  // Only then may another disk be lost: nobody survives more than one at a time.
  [[nodiscard]] bool are_members_right() const {
    const auto replicas = operators_ ? operators_->agreed() : std::optional{replicas_};
    return replicas && !network_.is_calm &&
           std::all_of(members_.begin(), members_.end(), [&](const auto& each) {
             return is_gone(*each) || test::has_right_members(*each->disk, options_.shard_count,
                                                              cluster_, *replicas, plan_.nodes);
           });
  }

  // ---- nodes come and go

  [[nodiscard]] bool is_gone(const Member& member) const {
    return operators_ ? member.has_left : replicas_[member.number - 1u].role == Role::gone;
  }

  [[nodiscard]] std::size_t voters() const {
    return static_cast<std::size_t>(
        std::count_if(replicas_.begin(), replicas_.end(),
                      [](const Replica& replica) { return replica.has_vote(); }));
  }

  // As an operator says it: a further one, or one that leaves, leads nothing, or leads again.
  void change_nodes() {
    constexpr std::size_t more_max = 3;
    const auto number = static_cast<NodeNumber>(members_.size() + 1);
    if (dice_.one_in(2) && number <= plan_.nodes + more_max) {
      trace_.note("come", {number},
                  [&] { return "CHANGE: node " + std::to_string(number) + " comes"; });
      ++counts_.come;
      replicas_.push_back({replica_of(number, (network_.step + 1) << node_bits)});
      members_.push_back(std::make_unique<Member>(trace_, network_, number));
      Member& further = *members_.back();
      further.standing = standings_.first(number, cluster_);
      further.world.jump(right_clock().now_ms() - further.world.clock().now_ms());
      further.watch();
      return start(further);
    }
    Replica& replica = replicas_[dice_.below(replicas_.size())];
    if (!replica.has_vote()) return;
    const bool leaves = voters() > 2 && !dice_.one_in(3);
    replica.role = leaves ? Role::leaving : replica.has_leads() ? Role::drained : Role::member;
    trace_.note("role", {replica.id, static_cast<std::uint64_t>(replica.role)}, [&] {
      return "CHANGE: node " + std::to_string(node_of(replica.id)) + " is now " +
             std::to_string(static_cast<int>(replica.role));
    });
  }

  // When nobody who stays counts it any more.
  void see_off() {
    for (Replica& leaving : replicas_) {
      if (leaving.role != Role::leaving) continue;
      const auto counts_it = [&](const auto& member) {
        return replicas_[member->number - 1u].has_vote() &&
               (member->right_disk.disk ||
                testing::may_vote(MemoryStore{member->disk->copy()}, options_.shard_count, cluster_,
                                  leaving.id));
      };
      if (std::any_of(members_.begin(), members_.end(), counts_it)) continue;
      Member& member = *members_[node_of(leaving.id) - 1u];
      trace_.note("gone", {member.number},
                  [&] { return "CHANGE: " + name_of(member) + " has left"; });
      ++counts_.left;
      leaving.role = Role::gone;
      if (member.node) stop_abruptly(member);
      member.right_disk = {};
    }
  }

  // An operator says so, and gives the node an empty one.
  void lose_disk(Member& member) {
    trace_.note("lost disk", {member.number},
                [&] { return "FAULT: the disk of " + name_of(member) + " is lost"; });
    ++counts_.lost_disks;
    member.disk = std::make_shared<MemoryDisk>();
    member.past = {};
    member.copy = {};
    if (!operators_)
      replicas_[member.number - 1u].id =
          replica_of(member.number, (network_.step + 1) << node_bits);
    member.watch();
  }

  void set_session(Member& one, Member& other, bool is_open) {
    const auto pair = Network::ordered({one.number, other.number});
    if (network_.sessions.contains(pair) == is_open) return;
    if (is_open)
      network_.sessions.insert(pair);
    else
      network_.sessions.erase(pair);
    std::erase_if(network_.frames, [&](const auto& frame) {
      return Network::ordered({frame.from, frame.to}) == pair;
    });
    if (is_open && one.node && other.node) tell_time(one, other), tell_time(other, one);
    if (!is_open && one.founding) one.founding->lose(other.number);
    if (!is_open && other.founding) other.founding->lose(one.number);
    if (!is_open && one.node) mutant_.end_session(one, other.number);
    if (!is_open && other.node) mutant_.end_session(other, one.number);
    const auto version = is_open ? std::min(one.version, other.version) : std::uint16_t{0};
    if (one.node) one.listener.on_session(other.number, version);
    if (other.node) other.listener.on_session(one.number, version);
  }

  // ---- steps

  bool one_in(std::size_t rate) { return rate > 0 && dice_.one_in(rate); }
  Member& some_member() {
    for (;;)
      if (Member& member = *members_[dice_.below(members_.size())]; !is_gone(member)) return member;
  }

  Member& somebody() {
    for (;;)
      if (Member& member = some_member(); member.node) return member;
  }

  void step() {
    Member& member = some_member();
    if (!member.node) {
      if (network_.step >= member.back_at) start(member);
      return;
    }
    if (member.paused_to != 0 && network_.step >= member.paused_to) {
      member.world.release();
      member.paused_to = 0;
    }
    if (member.has_failed()) return crash(member, "it has to be restarted");
    member.flush_now_and_then();
    if (is_quiet()) return go_on(member);
    if (dice_.one_in(1'000) && cluster_weather_.old_disks > 0)
      member.copy = {member.disk->copy(), member.past, member.standing};
    if (one_in(cluster_weather_.crashes)) return crash(member, "kill -9");
    if (one_in(cluster_weather_.fails)) {
      ++counts_.failed_writes;
      member.fail_next = dice_.one_in(2) ? MemoryDisk::Outcome::kept : MemoryDisk::Outcome::lost;
      return;
    }
    if (one_in(cluster_weather_.pauses) && member.paused_to == 0) {
      trace_.note("pause", {member.number},
                  [&] { return "FAULT: " + name_of(member) + " hangs, or one of its threads"; });
      ++counts_.slow_disks;
      if (dice_.one_in(2))
        member.world.hold_back(member.node->runtime().journal_actor);
      else
        member.world.hold_back_somebody(dice_);
      member.paused_to = network_.step + dice_.below(2'000);
      return;
    }
    if (one_in(cluster_weather_.cuts)) return cut();
    if (one_in(cluster_weather_.jumps)) return jump();
    if (one_in(cluster_weather_.changes)) {
      see_off();
      if (are_members_right()) change_nodes();
      return;
    }
    go_on(member);
  }

  // One clock is ahead, by more each time.
  void jump() {
    const auto ms = static_cast<DurationMs>(dice_.below(12 * 3'600'000));  // up to 12 hours
    Member& member = *members_[plan_.seed % plan_.nodes];
    trace_.note("jump", {member.number, static_cast<std::uint64_t>(ms)}, [&] {
      return "FAULT: the clock of " + name_of(member) + " jumps by " + std::to_string(ms) + " ms";
    });
    ++counts_.jumps;
    member.world.jump(ms);
  }

  [[nodiscard]] const Clock& right_clock() const {
    return members_[(plan_.seed + 1) % plan_.nodes]->world.clock();
  }

  void go_on(Member& member) {
    if (dice_.one_in(weather_.acts * 4)) return act(*member.node);
    if (dice_.one_in(20)) readers_.ask(member);
    if (dice_.one_in(25)) return pass(core_tick_ms);
    run_one(member) || deliver();
    if (dice_.one_in(3)) deliver();
  }

  void act(Node& node) {
    if (dice_.one_in(10)) return clients_.deliver(node.market(), gateway_);
    if (weather_.operator_acts > 0 && dice_.one_in(weather_.operator_acts))
      return clients_.settle_by_hand(node.market(), gateway_);
    clients_.act(node.market());
  }

  // One node is cut off, wholly or in one direction, or two are from each other; or all is well
  // again. Who hears nothing for long gives the session up.
  void cut() {
    for (const auto& [from, to] : network_.cuts)
      if (!operators_ && dice_.one_in(2)) {
        Member& one = *members_[from - 1u];
        Member& other = *members_[to - 1u];
        set_session(one, other, false);
        if (one.node && other.node) set_session(one, other, true);
      }
    network_.cuts.clear();
    if (dice_.one_in(2)) return;
    ++counts_.cuts;
    const NodeNumber one = some_member().number;
    const bool is_whole = dice_.one_in(2), is_both_ways = dice_.one_in(2);
    for (auto& other : members_) {
      if (other->number == one || (!is_whole && dice_.one_in(2))) continue;
      network_.cuts.emplace(one, other->number);
      if (is_both_ways) network_.cuts.emplace(other->number, one);
    }
    trace_.note("cut", {one}, [&] { return "FAULT: node " + std::to_string(one) + " is cut off"; });
  }

  bool run_one(Member& member) {
    if (!member.node || !member.world.run_one(dice_)) return false;
    ++turns_;
    truth_.observe(member);
    return true;
  }

  // The first frame whose time has come.
  bool deliver() {
    auto& frames = network_.frames;
    const auto due = std::find_if(frames.begin(), frames.end(),
                                  [&](const auto& frame) { return frame.due <= network_.step; });
    if (due == frames.end()) return false;
    Network::Frame frame = std::move(*due);
    frames.erase(due);
    Member& to = *members_[frame.to - 1u];
    if (!to.node) return true;
    trace_.note("frame", {frame.from, frame.to, static_cast<std::uint64_t>(frame.kind)}, [&] {
      return "  frame " + std::to_string(frame.from) + " -> " + std::to_string(frame.to) +
             " kind " + std::to_string(static_cast<int>(frame.kind)) + ", " +
             std::to_string(frame.bytes.size()) + " bytes";
    });
    mutant_.see(frame);
    to.listener.on_frame(frame.from, frame.kind, std::move(frame.bytes));
    return true;
  }

  void pass(DurationMs ms) {
    trace_.note("pass", {static_cast<std::uint64_t>(ms)},
                [&] { return "time: " + std::to_string(ms) + " ms pass"; });
    for (auto& member : members_) member->world.pass(ms);
    for (auto& from : members_)
      for (auto& to : members_)
        if (from->node && to->node && !network_.cuts.contains({from->number, to->number}) &&
            network_.sessions.contains(Network::ordered({from->number, to->number})))
          tell_time(*from, *to);
    for (const auto& member : members_)
      if (member->node && network_.has_session(member->number))
        truth_.check_clock(*member, right_clock(), core_tick_ms);
    // A journal's actor that stands still is more than a slow disk: a sync has a thread of its own.
    if (std::none_of(members_.begin(), members_.end(),
                     [](const auto& member) { return member->paused_to != 0; }))
      clients_.pass(ms);
    now_ms_ += ms;
    if (!operators_) return;
    look_after_nodes();
    standings_.look_at_sessions(
        members_, now_ms_,
        [this](Member& one, Member& other, bool is_open) { set_session(one, other, is_open); });
    operators_->look(now_ms_);
  }

  // ---- a day with operators

  void employ_operators() {
    cluster_weather_.changes = cluster_weather_.lost_disks = 0;
    if (plan_.nodes == 1) cluster_weather_.jumps = 0;  // whose clock would be right?
    if (plan_.seed % 2 == 0)
      for (auto& member : members_) member->version = link_version_min;
    const auto stop = [this](Member& member) {
      stop_abruptly(member);
      member.back_at = network_.step + 1;
    };
    Operators::Hands hands;
    hands.bring = [this](NodeNumber node) -> Member& { return bring(node); };
    hands.start = [this](Member& member) { start(member); };
    hands.stop = stop;
    hands.kill = [this](Member& member) {
      crash(member, "by an operator");
      if (dice_.one_in(4)) member.back_at += 30'000;  // it is away for long
    };
    hands.lose_disk = [this, stop](Member& member) {
      stop(member);
      lose_disk(member);
      member.back_at = Member::never;
    };
    hands.can_lose_disk = [this] { return !is_quiet() && are_members_right(); };
    hands.restore = [this](const Backup& backup) { try_out(backup); };
    hands.is_fair = [this] { return is_fair(); };
    hands.has_zones = plan_.seed % 3 == 0;
    operators_ = std::make_unique<Operators>(members_, standings_, options_.shard_count,
                                             static_cast<Mutation>(plan_.mutation), trace_, dice_,
                                             findings_, std::move(hands));
  }

  // Storms, in which clients are busy, and pauses, in which time passes quickly.
  void pass_the_day() {
    constexpr DurationMs ms_of_minute = 60'000, wake_ms = 3'000, idle_ms = 1'000;
    const DurationMs end = static_cast<DurationMs>(plan_.minutes) * ms_of_minute;
    while (now_ms_ < end && !findings_.any()) {
      if (dice_.one_in(2) && !is_quiet()) operators_->begin();
      const ClusterWeather usual = cluster_weather_;
      if (dice_.one_in(3)) cluster_weather_ = {};  // only a rush
      network_.losses = cluster_weather_.losses;
      is_storm_ = true;
      for (auto left = 50 + dice_.below(1'000); left > 0 && !findings_.any(); --left) {
        step();
        ++network_.step;
      }
      is_storm_ = false;
      cluster_weather_ = usual;
      network_.losses = 0;
      if (dice_.one_in(2)) network_.cuts.clear();
      if (dice_.one_in(2) && !is_quiet()) operators_->begin();
      const DurationMs pause = dice_.any_of<DurationMs>({1'000, 10'000, 60'000, 300'000});
      for (DurationMs passed = 0; passed < pause && !findings_.any();) {
        // A core's tick is a turn of its machine, so an idle one ticks slowly.
        const DurationMs ms = passed < wake_ms ? core_tick_ms : idle_ms;
        pass(ms);
        finish_turns();
        passed += ms;
      }
    }
  }

  [[nodiscard]] bool is_fair() const {
    return !is_storm_ && network_.cuts.empty() &&
           std::all_of(members_.begin(), members_.end(), [](const auto& member) {
             const bool is_well = member->node && member->paused_to == 0 && !member->has_failed();
             return is_well || member->has_left || member->back_at == Member::never;
           });
  }

  Member& bring(NodeNumber number) {
    while (members_.size() < number) {
      members_.push_back(
          std::make_unique<Member>(trace_, network_, static_cast<NodeNumber>(members_.size() + 1)));
      members_.back()->has_left = true;
    }
    auto& place = members_[number - 1u];
    if (place->node) stop_abruptly(*place);
    auto member = std::make_unique<Member>(trace_, network_, number);
    member->lives = place->lives;
    member->world.pass(now_ms_);  // its clock is right
    member->watch();
    ++counts_.come;
    place = std::move(member);
    return *place;
  }

  void look_after_nodes() {
    for (auto& member : members_) {
      if (is_gone(*member) || member->back_at == Member::never) continue;
      if (!member->node) {
        if (network_.step >= member->back_at || network_.is_calm) start(*member);
      } else if (member->has_failed()) {
        crash(*member, "it has to be restarted");
      } else if (member->paused_to != 0 && network_.step >= member->paused_to) {
        member->world.release();
        member->paused_to = 0;
      }
    }
  }

  // As in docs/operating/recovery.md: a new cluster, of another size, and nobody is lost.
  void try_out(const Backup& backup) {
    Plan plan;
    plan.seed = dice_.bits();
    plan.steps = 0;
    plan.nodes = static_cast<std::uint16_t>(2 + dice_.below(3));
    if (plan_.sink) plan.sink = [this](const std::string& line) { plan_.sink("new: " + line); };
    ClusterSimulation anew{plan, this};
    const Outcome outcome = anew.begin_with(backup, *this);
    trace_.note("restored", {outcome.trace_hash}, [] { return std::string{"it was tried out"}; });
    if (!outcome.is_clean())
      findings_.report(outcome.finding.check, "a new cluster, made of the backup of node " +
                                                  std::to_string(backup.node) + ": " +
                                                  outcome.finding.what);
  }

  Outcome begin_with(const Backup& backup, const ClusterSimulation& before) {
    cluster_ = before.cluster_ + 1'000;
    now_ms_ = before.now_ms_;
    for (auto& member : members_) {
      member->disk = backup.disk->copy();
      member->was_torn = true;  // its node may have only just started
      member->watch();
      member->world.pass(now_ms_);
      start(*member);
      if (findings_.any()) return end();
    }
    truth_.check_has(before.truth_, backup.ends);
    gateway_.take_over(before.gateway_);
    return end();
  }

  // ---- the end

  // Faults cease and time goes on: everything has to come to its end.
  void quiesce() {
    constexpr int rounds_max = 60;
    trace_.note("quiet", {}, [] { return std::string{"QUIET: no more faults"}; });
    gateway_.heal();
    network_.losses = 0;
    network_.is_calm = true;
    network_.cuts.clear();
    for (auto& member : members_) {
      member->fail_next.reset();
      member->world.release();
      member->paused_to = 0;
    }
    for (int round = 0; round < rounds_max && !findings_.any(); ++round) {
      see_off();
      for (auto& member : members_)  // by what had failed before
        if (member->node && member->has_failed()) crash(*member, "before the end");
      for (auto& member : members_)  // others may have gone with them
        if (!member->node && !is_gone(*member) && member->back_at != Member::never) start(*member);
      let_pass(round % 4 == 3 ? 61'000 : 2'000);
      for (auto left = gateway_.outbox().size(); left > 0 && !findings_.any(); --left) {
        clients_.deliver(somebody().node->market(), gateway_);
        let_pass(200);
      }
      if (findings_.any()) return;  // what clients look at may be half told
      clients_.settle_by_hand(somebody().node->market(), gateway_, /*all_refunds=*/true);
      let_pass(500);
      const bool is_well = std::none_of(members_.begin(), members_.end(), [](const auto& member) {
        return member->node && member->has_failed();
      });
      if (is_well && ending_.unsettled().empty() && gateway_.outbox().empty() &&
          clients_.waiting() == 0 && (!operators_ || operators_->are_done()))
        return;
    }
    if (findings_.any()) return;
    if (operators_) operators_->check_all_done();
    if (const auto what = ending_.unsettled(); !what.empty()) findings_.report("P4", what);
    clients_.check_none_waits("in the end");
  }

  void let_pass(DurationMs ms) {
    constexpr DurationMs long_ms = 5'000;  // by larger steps, once who leads is clear
    finish_turns();
    while (ms > 0 && !findings_.any()) {
      const DurationMs some = std::min(ms, ms > long_ms ? DurationMs{1'000} : core_tick_ms);
      pass(some);
      finish_turns();
      ms -= some;
    }
  }

  void finish_turns() {
    constexpr std::uint64_t turns_max = 400'000;
    const auto most = turns_ + turns_max;
    for (bool is_busy = true; is_busy && !findings_.any();) {
      is_busy = false;
      ++network_.step;
      for (auto& member : members_)
        while (!findings_.any() && run_one(*member)) is_busy = true;
      while (deliver()) is_busy = true;
      is_busy = is_busy || !network_.frames.empty();
      if (turns_ > most) findings_.report("P8", "the nodes keep each other busy without end");
    }
  }

  void check_the_end() {
    for (auto& member : members_)
      if (member->node) clients_.read_everything(member->node->market());
    let_pass(3'000);
    for (auto& member : members_)
      for (int i = 0; i < 3 && member->node; ++i) clients_.list(member->node->market());
    let_pass(3'000);
    // After a long day that is much at once; but nobody waits longer than he has said.
    for (int i = 0; i < 13 && clients_.waiting() > 0 && !findings_.any(); ++i) let_pass(10'000);
    if (live_per_buyer_max_ > 0) {
      // Then it is certain what became of every reservation, also of those whose asker was killed.
      let_pass(LiveReservations::in_doubt_ms + Clients::patience_ms_max + 1'000);
      clients_.reserve_as_many(somebody().node->market(), live_per_buyer_max_,
                               [this] { let_pass(500); });
    }
    if (plan_.seed % 4 == 0 && cluster_ == first_cluster) hand_over();
    // A recheck may just have committed: followers learn of that with the next heartbeat.
    for (auto& member : members_)
      if (member->node && member->journal->feed_end() != truth_.size()) let_pass(500);
    for (auto& member : members_) truth_.note_logs(*member);
    clients_.check_none_waits("in the end");
    // What was paid since a backup was made is in no order that it has.
    if (cluster_ == first_cluster) gateway_.check_books();
    for (auto& member : members_) {
      if (findings_.any()) return;
      if (!member->node) continue;
      truth_.check_has_all(*member);
      member->leave_no_tear();
      crash(*member, "the end");
      check_disk(member->disk, findings_);
    }
    for (const auto& [id, states] : oracle_.all<Order>())
      if (states.back()->status == Order::Status::complete) ++counts_.sales;
  }

  // One that is to end gives its leads away, and fails nobody by that.
  void hand_over() {
    constexpr int ticks = 12;
    const auto before = clients_.counts().turned_away;
    caf::anon_send(somebody().node->runtime().journal_actor, HandOver{});
    for (int tick = 0; tick < ticks && !findings_.any(); ++tick) {
      for (auto& member : members_)
        if (member->node) clients_.read_one(member->node->market());
      let_pass(core_tick_ms);
    }
    for (int i = 0; i < 10 && clients_.waiting() > 0; ++i) let_pass(500);
    if (clients_.counts().turned_away != before)
      findings_.report("P8", "a reader was turned away while leads were handed over");
  }

  Outcome outcome() {
    const auto& asks = clients_.counts();
    counts_.steps = network_.step + turns_;
    counts_.records = oracle_.seen();
    counts_.asks = asks.asked;
    counts_.accepted = asks.accepted;
    counts_.rejected = asks.rejected;
    counts_.failed = asks.failed;
    counts_.cut_off = asks.cut_off;
    counts_.orders = oracle_.all<Order>().size();
    counts_.charges = gateway_.ledger().size();
    counts_.frames_lost = network_.lost;
    counts_.followed = readers_.followed();
    if (operators_) {
      counts_.minutes = static_cast<std::uint64_t>(now_ms_ / 60'000);
      counts_.done = operators_->done();
      counts_.refused = operators_->refused();
      counts_.left = counts_.done[static_cast<std::size_t>(OperationKind::remove)];
    }
    return {findings_.first(), counts_, trace_.hash()};
  }

  const Plan plan_;
  Findings findings_;
  Trace trace_;
  Dice dice_;
  Oracle oracle_;
  ClusterTruth truth_{oracle_, trace_};
  Weather weather_;
  ClusterWeather cluster_weather_;
  MarketOptions options_;
  LedgerGateway gateway_;
  Clients clients_;
  Ending ending_;
  const std::size_t live_per_buyer_max_;  // 0: no limit
  Network network_;
  ClusterId cluster_ = first_cluster;
  Standings standings_;
  ClusterMutant mutant_;
  FeedReaders readers_;
  Members members_;
  Replicas replicas_;                     // without operators
  std::unique_ptr<Operators> operators_;  // null: nobody is at work
  DurationMs now_ms_ = 0;
  bool is_storm_ = false;
  std::uint64_t turns_ = 0;
  Counts counts_;
};

}  // namespace

Outcome simulate_cluster(const Plan& plan) {
  Outcome outcome;
  consensus::run_within_raft(raft_library, [&] { outcome = ClusterSimulation{plan}.run(); });
  return outcome;
}

}  // namespace usher::sim
