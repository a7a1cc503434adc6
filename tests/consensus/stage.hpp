// Where scenes are played: a cluster in which no message arrives and no sync ends unless it is
// said.
#pragma once

#include <algorithm>
#include <cstddef>
#include <deque>
#include <set>
#include <utility>

#include "tests/consensus/cluster.hpp"

namespace usher::consensus::sim {

// Group 0 of a cluster of five; what is under way lies in `mail`.
class Stage final : public Cluster {
 public:
  explicit Stage(Plan wanted) : Cluster(std::move(wanted)) {}

  void carry(const Packet& packet) override { mail.push_back(packet); }
  void sync_begins(Node&) override {}

  Node& at(int nr) { return *nodes[static_cast<std::size_t>(nr)]; }
  [[nodiscard]] ReplicaId replica_on(int nr) { return at(nr).disk[0].replica; }

  void expect(bool is_so, const char* what) {
    if (!is_so) fail(what);
  }
  void sync(int nr) {
    while (!at(nr).queue.empty()) at(nr).sync();
  }
  [[nodiscard]] bool is_under_way(MessageType type, int from, int to) {
    return std::any_of(mail.begin(), mail.end(), [&](const Packet& packet) {
      return packet.type == type && packet.from == from && packet.to == to;
    });
  }
  Packet take(MessageType type, int from, int to) {
    const auto found = std::find_if(mail.begin(), mail.end(), [&](const Packet& packet) {
      return packet.type == type && packet.from == from && packet.to == to;
    });
    if (found == mail.end())
      fail("no such message", static_cast<u64>(type), static_cast<u64>(from), static_cast<u64>(to));
    Packet packet = std::move(*found);
    mail.erase(found);
    return packet;
  }
  void deliver(MessageType type, int from, int to) { at(to).arrive(take(type, from, to)); }

  // Whatever goes to or comes from others stays under way. The syncs of those that hang do not end.
  void quiesce(const std::set<int>& among, const std::set<int>& hanging = {}) {
    for (bool has_moved = true; has_moved;) {
      has_moved = false;
      for (const int nr : among) {
        if (hanging.contains(nr)) continue;
        has_moved = has_moved || !at(nr).queue.empty();
        sync(nr);
      }
      for (std::size_t i = 0; i < mail.size();) {
        if (!among.contains(mail[i].from) || !among.contains(mail[i].to)) {
          ++i;
          continue;
        }
        const Packet packet = std::move(mail[i]);
        mail.erase(mail.begin() + static_cast<std::ptrdiff_t>(i));
        at(packet.to).arrive(packet);
        has_moved = true;
      }
      check_acknowledged(0);
    }
  }
  void tick(int nr) {
    at(nr).tick();
    at(nr).turn();
  }
  void pass(u64 ticks, const std::set<int>& among, const std::set<int>& hanging) {
    for (; ticks > 0; --ticks) {
      for (const int nr : among) tick(nr);
      quiesce(among, hanging);
    }
  }
  void restart(int nr) {  // what is not synced is lost
    at(nr).crash(0);
    at(nr).start();
  }
  void campaign(int nr) {
    at(nr).in.campaign(0);
    at(nr).turn();
  }
  void pre_votes_for(int candidate, int voter) {
    campaign(candidate);
    deliver(MessageType::pre_vote, candidate, voter);
    deliver(MessageType::pre_vote_answer, voter, candidate);
    sync(candidate);
  }
  void votes_for(int candidate, int voter) {
    deliver(MessageType::vote, candidate, voter);
    sync(voter);
    deliver(MessageType::vote_answer, voter, candidate);
  }
  void elect(int nr, const std::set<int>& among) {
    campaign(nr);
    quiesce(among);
    expect(at(nr).leads(0), "not elected");
  }
  void forget_leader(int nr) {  // an election time-out without a word from it
    for (u64 i = 0; i < plan.election_ticks; ++i) at(nr).in.tick(0);
    at(nr).turn();
    std::erase_if(mail, [&](const Packet& packet) { return packet.from == nr; });
  }
  void propose(int leader) {
    at(leader).propose(0, {1000 + truth[0].high});
    at(leader).turn();
  }
  void read(int leader) {
    at(leader).read(0);
    at(leader).turn();
  }
  void change(int leader, EntryKind kind, ReplicaId replica) {
    at(leader).change(0, kind, replica);
    at(leader).turn();
  }
  ReplicaId join(int leader, int nr, ReplicaId id, const std::set<int>& among) {  // as a learner
    at(nr).open(0, id);
    change(leader, EntryKind::add_learner, id);
    quiesce(among);
    return id;
  }

  std::deque<Packet> mail;  // in order
};

}  // namespace usher::consensus::sim
