#include "tests/consensus/scale.hpp"

#include <algorithm>
#include <numeric>
#include <random>

#include "tests/consensus/repair.hpp"

namespace usher::consensus::sim {
namespace {

constexpr u64 second_ms = 1'000;
constexpr u64 look_ms = 100;                      // between two looks of the repair
constexpr u64 outage_ms_max = 5 * second_ms;      // a group that is not back by then has stopped
constexpr u64 repair_ms_max = 3'600 * second_ms;  // more than the slowest throttle needs

Waits waits_of(std::vector<u64> ms) {
  if (ms.empty()) return {};
  std::sort(ms.begin(), ms.end());
  const auto percentile = [&](std::size_t p) { return ms[(ms.size() * p + 99) / 100 - 1]; };
  return {ms.size(), percentile(50), percentile(99), ms.back()};
}

// Waits at one group from the moment of the loss, and asks each new leader at once.
struct Client {
  GroupNr group = 0;
  bool has_lost_leader = false;
  Term asked_in = 0;
};

class Run {
 public:
  explicit Run(const Study& study)
      : study_(study),
        placement_(place(study.layout, study.apart, study.shards, study.replicas)),
        lost_(study.layout.around(study.lost, 1)),
        fleet_({.seed = study.seed, .library = study.library}, study.layout, placement_,
               study.delays),
        random_(study.seed) {}

  Figures play();

 private:
  void step();
  void pass(u64 ms);
  Traffic traffic_of_a_second();
  Outage lose();
  bool is_served(Client& client, u64 payloads_before);
  Repaired repair();
  Shares shares();
  bool is_whole(GroupNr group);

  template <class Of>
  Range range(Of of);
  [[nodiscard]] u64 sum(u64 Sent::* what) const;
  [[nodiscard]] u64 changes() const;
  void begin_to_count();

  Study study_;
  Placement placement_;
  NodeSet lost_;
  Fleet fleet_;
  std::mt19937_64 random_;
  u64 writes_per_second_ = 0;
};

Figures Run::play() {
  Figures figures;
  pass(second_ms);  // the first elections
  figures.before = shares();
  figures.idle = traffic_of_a_second();
  writes_per_second_ = study_.writes_per_second;
  figures.written = traffic_of_a_second();
  figures.outage = lose();
  figures.repair = repair();
  writes_per_second_ = 0;
  pass(second_ms);  // for what is under way to reach every replica
  figures.after = shares();
  figures.acknowledged = fleet_.count["acknowledged"];
  figures.trace = fleet_.trace;
  return figures;
}

void Run::step() {
  const auto writes_until = [&](u64 ms) { return ms * writes_per_second_ / second_ms; };
  for (u64 due = writes_until(fleet_.now + 1) - writes_until(fleet_.now); due > 0; --due) {
    const auto group = static_cast<GroupNr>(random_() % study_.shards);
    if (Node* leader = fleet_.leader_of(group)) fleet_.write(*leader, group);
  }
  fleet_.step();
  // Each group once in a while: all of them at each step would be most of the work.
  for (u64 group = fleet_.now % look_ms; group < study_.shards; group += look_ms)
    fleet_.check_acknowledged(static_cast<GroupNr>(group));
}

void Run::pass(u64 ms) {
  for (; ms > 0; --ms) step();
}

// ---- counting

void Run::begin_to_count() {
  fleet_.sent.clear();
  fleet_.count["leaders"] = 0;
}

template <class Of>
Range Run::range(Of of) {
  std::vector<u64> values;
  for (int nr = 1; nr <= study_.layout.nodes; ++nr)
    if (fleet_.node(nr).is_up()) values.push_back(of(nr));
  if (values.empty()) return {};
  const auto [least, most] = std::minmax_element(values.begin(), values.end());
  const u64 all = std::accumulate(values.begin(), values.end(), u64{0});
  return {*least, (all + values.size() / 2) / values.size(), *most};
}

u64 Run::sum(u64 Sent::* what) const {
  u64 all = 0;
  for (const auto& [nr, sent] : fleet_.sent) all += sent.*what;
  return all;
}

u64 Run::changes() const {
  u64 all = 0;
  for (const Truth& truth : fleet_.truth)
    for (const Entry& entry : truth.applied) all += is_change(entry.kind) ? 1 : 0;
  return all;
}

Traffic Run::traffic_of_a_second() {
  begin_to_count();
  pass(second_ms);
  return {.messages = range([&](int nr) { return fleet_.sent[nr].messages; }),
          .frames = range([&](int nr) { return fleet_.sent[nr].frames; }),
          .bytes = range([&](int nr) { return fleet_.sent[nr].bytes; }),
          .links = range([&](int nr) { return fleet_.sent[nr].last_to.size(); }),
          .elections = fleet_.count["leaders"]};
}

bool Run::is_whole(GroupNr group) {
  const Truth& truth = fleet_.truth[group];
  const auto has_all = [&](ReplicaId id) {
    const Node& node = fleet_.node_of(id);
    return node.is_up() && node.disk[group].replica == id && node.disk[group].last() >= truth.high;
  };
  const auto& [voters, learners] = truth.members;
  return voters.size() == study_.replicas && learners.empty() &&
         std::all_of(voters.begin(), voters.end(), has_all);
}

// By what the groups have agreed on, not by what was planned.
Shares Run::shares() {
  Placement actual(study_.shards);
  std::map<int, u64> replicas, leads;
  u64 whole = 0;
  for (GroupNr group = 0; group < study_.shards; ++group) {
    for (const ReplicaId id : fleet_.truth[group].members.voters)
      actual[group].push_back(fleet_.node_nr.at(id));
    for (const int nr : actual[group]) ++replicas[nr];
    if (const Node* leader = fleet_.leader_of(group)) ++leads[leader->nr];
    whole += is_whole(group) ? 1 : 0;
  }
  return {.replicas = range([&](int nr) { return replicas[nr]; }),
          .leads = range([&](int nr) { return leads[nr]; }),
          .whole = whole,
          .at_risk_of_rack = at_risk(actual, study_.layout, Domain::rack),
          .at_risk_of_region = at_risk(actual, study_.layout, Domain::region)};
}

// ---- the loss, and its repair

bool Run::is_served(Client& client, u64 payloads_before) {
  const Truth& truth = fleet_.truth[client.group];
  if (truth.high > 0 && truth.at(truth.high).value > payloads_before) return true;
  Node* leader = fleet_.leader_of(client.group);
  if (!leader) return false;
  const Term term = leader->memory[client.group].term;
  if (std::exchange(client.asked_in, term) != term) fleet_.write(*leader, client.group);
  return false;
}

Outage Run::lose() {
  begin_to_count();
  for (const int nr : lost_) fleet_.node(nr).lose_disk();
  Outage outage;
  std::vector<Client> clients;
  for (GroupNr group = 0; group < study_.shards; ++group) {
    clients.push_back({group, fleet_.leader_of(group) == nullptr});
    outage.replicas += fleet_.truth[group].lost.size();
  }
  const u64 payloads_before = fleet_.payloads;
  std::vector<u64> leader_lost, leader_kept;
  for (; outage.ms < outage_ms_max; ++outage.ms, step()) {
    std::erase_if(clients, [&](Client& client) {
      if (!is_served(client, payloads_before)) return false;
      (client.has_lost_leader ? leader_lost : leader_kept).push_back(outage.ms);
      return true;
    });
    if (clients.empty()) break;
  }
  outage.nodes = lost_.size();
  outage.leader_lost = waits_of(std::move(leader_lost));
  outage.leader_kept = waits_of(std::move(leader_kept));
  outage.stopped = clients.size();
  outage.elections = fleet_.count["leaders"];
  outage.vote_messages = sum(&Sent::votes);
  outage.messages = sum(&Sent::messages);
  return outage;
}

Repaired Run::repair() {
  begin_to_count();
  const u64 began = fleet_.now, changes_before = changes();
  Repair repair{fleet_, without(lost_, study_.layout, study_.apart, placement_),
                study_.moves_at_once};
  for (repair.look(); !repair.is_done(); repair.look()) {
    if (fleet_.now - began > repair_ms_max) fleet_.fail("the repair does not end");
    pass(look_ms);
  }
  return {.moves = repair.moves(),
          .changes = changes() - changes_before,
          .elections = fleet_.count["leaders"],
          .messages = sum(&Sent::messages),
          .ms = fleet_.now - began};
}

}  // namespace

Figures measure(const Study& study) {
  Figures figures;
  run_within_raft(study.library, [&] { figures = Run{study}.play(); });
  return figures;
}

}  // namespace usher::consensus::sim
