#include "tests/consensus/scenes.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "tests/consensus/stage.hpp"

namespace usher::consensus::sim {
namespace {

// 2 votes for 1, starts again, and is asked by 3 for the same term.
void vote_outlives_a_restart(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.pre_votes_for(1, 2);
  s.pre_votes_for(3, 2);
  Packet late = s.take(MessageType::vote, 3, 2);
  s.votes_for(1, 2);
  s.expect(s.at(1).leads(0), "not elected");
  s.restart(2);
  s.at(2).arrive(late);
  s.sync(2);
  s.deliver(MessageType::vote_answer, 2, 3);
  s.expect(!s.at(3).leads(0), "elected with a second vote");
}

// 2 hears of a term with an append of it, and dies before its sync.
void acknowledgement_waits_for_its_term(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.pre_votes_for(1, 3);
  s.votes_for(1, 3);
  s.expect(s.at(1).leads(0), "not elected");
  s.sync(1);
  s.deliver(MessageType::append, 1, 2);
  if (s.is_under_way(MessageType::append_answer, 2, 1)) s.deliver(MessageType::append_answer, 2, 1);
  s.sync(1);
  s.restart(2);
  s.mail.clear();
  s.elect(3, {2, 3});
  s.quiesce({1, 2, 3});
}

// 4 and then 5 become voters while 2 is cut off; 1 has both changes, and knows of the first that it
// is committed. It starts again, and asks 2 for its vote.
void commit_is_stored_with_the_entries_that_it_came_with(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 5; ++i) s.at(i).start();
  s.elect(3, {1, 2, 3});
  const ReplicaId fourth = s.join(3, 4, s.new_replica(0, 4), {1, 3, 4});
  s.change(3, EntryKind::add_voter, fourth);
  s.quiesce({1, 3, 4});
  const ReplicaId fifth = s.join(3, 5, s.new_replica(0, 5), {1, 3, 4, 5});
  s.change(3, EntryKind::add_voter, fifth);
  s.deliver(MessageType::append, 3, 1);
  s.sync(1);
  s.deliver(MessageType::append_answer, 1, 3);
  s.quiesce({3, 4, 5});
  u64 before = s.truth[0].high;
  s.propose(3);
  s.quiesce({3, 4, 5});
  s.expect(s.truth[0].high > before, "not acknowledged by 3, 4 and 5");
  s.restart(1);
  s.mail.clear();
  s.forget_leader(2);
  s.campaign(1);
  s.quiesce({1, 2});
  s.expect(!s.at(1).leads(0), "elected by less than a majority");
}

// 1 has removed 2, which has the entry but does not know that it is committed: so 1 elects itself
// alone, for a term that is not synced when it dies; 2 then gets that term with 1's vote. 3 must
// not have heard of the first. (Of appends the library sends none so early: who elects itself does
// not begin with one. A second tick in the turn is enough for a heartbeat.)
void lead_waits_for_its_term(Stage& s) {
  s.found(0, 2);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.elect(1, {1, 2});
  s.join(1, 3, s.new_replica(0, 3), {1, 2, 3});
  s.change(1, EntryKind::remove_member, s.replica_on(2));
  s.sync(1);
  s.deliver(MessageType::append, 1, 2);
  s.sync(2);
  s.deliver(MessageType::append_answer, 2, 1);
  s.quiesce({1, 3});
  s.mail.clear();
  s.expect(s.at(1).replica[0]->members.voters.size() == 1, "not removed");
  s.restart(1);
  s.at(1).in.campaign(0);
  s.at(1).in.tick(0);
  s.at(1).turn();
  s.expect(s.at(1).leads(0), "not elected alone");
  s.tick(1);
  if (s.is_under_way(MessageType::heartbeat, 1, 3)) s.deliver(MessageType::heartbeat, 1, 3);
  s.restart(1);
  s.pre_votes_for(2, 1);
  s.votes_for(2, 1);
  s.expect(s.at(2).leads(0), "not elected");
  s.quiesce({1, 2, 3});
}

// 1 has proposed the removal of 2, alone, and starts again; 2 is elected and cuts the proposal off.
// Then the voters become 1 and 2, then 1, 2 and 4; 1 has this last change, but does not know that
// it is committed.
void membership_at_a_start_is_what_is_committed(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 4; ++i) s.at(i).start();
  s.elect(1, {1, 2, 3});
  s.at(1).forget(0, s.at(1).replica[0]->applied);
  s.change(1, EntryKind::remove_member, s.replica_on(2));
  s.sync(1);
  s.mail.clear();
  s.restart(1);
  s.forget_leader(3);
  s.elect(2, {2, 3});
  s.quiesce({1, 2, 3});
  const ReplicaId third = s.replica_on(3);
  s.change(2, EntryKind::remove_member, third);
  s.quiesce({1, 2, 3});
  s.at(3).drop(0, third);
  s.sync(3);
  const ReplicaId fourth = s.join(2, 4, s.new_replica(0, 4), {1, 2, 4});
  s.change(2, EntryKind::add_voter, fourth);
  s.sync(2);
  s.deliver(MessageType::append, 2, 1);
  s.sync(1);
  s.deliver(MessageType::append_answer, 1, 2);
  s.quiesce({2, 4});
  u64 before = s.truth[0].high;
  s.propose(2);
  s.quiesce({2, 4});
  s.expect(s.truth[0].high > before, "not acknowledged by 2 and 4");
  s.mail.clear();
  s.campaign(1);
  s.expect(!s.at(1).leads(0), "elected by less than a majority");
}

// 1 leaves the voters 1 to 4; only 2, which leads, knows that this is committed. Then 2 is lost for
// ever.
void removal_is_known_before_the_drop(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 4; ++i) s.at(i).start();
  const ReplicaId first = s.replica_on(1);
  s.elect(2, {1, 2, 3});
  const ReplicaId fourth = s.join(2, 4, s.new_replica(0, 4), {1, 2, 3, 4});
  s.change(2, EntryKind::add_voter, fourth);
  s.quiesce({1, 2, 3, 4});
  s.change(2, EntryKind::remove_member, first);
  for (int i = 3; i <= 4; ++i) {
    s.deliver(MessageType::append, 2, i);
    s.sync(i);
    s.deliver(MessageType::append_answer, i, 2);
  }
  s.quiesce({2});
  s.expect(s.truth[0].removed.contains(first), "not removed");
  if (s.may_drop(0, first)) s.at(1).drop(0, first);
  s.sync(1);
  s.at(2).lose_disk();
  s.mail.clear();
  for (int i : {1, 3, 4})
    if (s.at(i).replica[0]) s.forget_leader(i);
  s.elect(4, {1, 3, 4});
  s.expect(s.may_drop(0, first), "not known at the end");
}

// 2 leads 1 to 3, and 4 as a learner.
ReplicaId begin_with_a_learner(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 4; ++i) s.at(i).start();
  s.elect(2, {1, 2, 3});
  return s.join(2, 4, s.new_replica(0, 4), {1, 2, 3, 4});
}

// 4 is promoted; 2, which leads, and 3 know it, 4 does not, but was to have one entry more than 3.
// 1 is behind them. Then 2 is lost for ever.
void who_is_promoted_has_not_the_longest_log(Stage& s) {
  const ReplicaId fourth = begin_with_a_learner(s);
  s.change(2, EntryKind::add_voter, fourth);
  s.sync(2);
  s.propose(2);
  s.deliver(MessageType::append, 2, 3);
  s.sync(3);
  while (s.is_under_way(MessageType::append, 2, 4)) s.deliver(MessageType::append, 2, 4);
  s.sync(4);
  s.deliver(MessageType::append_answer, 3, 2);
  s.sync(2);
  s.at(2).in.tick(0);
  s.at(2).turn();
  s.deliver(MessageType::heartbeat, 2, 3);
  s.sync(3);
  s.expect(s.at(3).replica[0]->members.voters.size() == 4, "3 does not know");
  s.expect(s.at(4).replica[0]->members.voters.size() == 3, "4 knows");
  s.at(2).lose_disk();
  s.mail.clear();
  for (int i : {1, 3, 4}) s.forget_leader(i);
  s.elect(3, {1, 3, 4});
}

// 4 is removed; 2, which leads, knows it, 3 does not; 4 was to know it, and to have one entry more
// than 3. 1 is behind them. Then 2 is lost for ever.
void who_is_removed_has_not_the_longest_log(Stage& s) {
  const ReplicaId fourth = begin_with_a_learner(s);
  s.change(2, EntryKind::add_voter, fourth);
  s.quiesce({1, 2, 3, 4});
  s.change(2, EntryKind::remove_member, fourth);
  s.sync(2);
  s.propose(2);
  s.deliver(MessageType::append, 2, 3);
  s.sync(3);
  while (s.is_under_way(MessageType::append, 2, 4)) s.deliver(MessageType::append, 2, 4);
  s.sync(4);
  while (s.is_under_way(MessageType::append_answer, 4, 2))
    s.deliver(MessageType::append_answer, 4, 2);
  s.sync(2);
  s.deliver(MessageType::append_answer, 3, 2);
  s.sync(2);
  while (s.is_under_way(MessageType::append, 2, 4)) s.deliver(MessageType::append, 2, 4);
  s.sync(4);
  s.expect(s.at(3).replica[0]->members.voters.size() == 4, "3 knows");
  s.at(2).lose_disk();
  s.mail.clear();
  for (int i : {1, 3, 4}) s.forget_leader(i);
  s.elect(3, {1, 3, 4});
}

// 4 is opened with a copy, and dies before that is synced; then it is opened with nothing.
void copy_is_synced_before_it_is_opened(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 4; ++i) s.at(i).start();
  s.elect(1, {1, 2, 3});
  const ReplicaId fourth = s.new_replica(0, 4);
  s.change(1, EntryKind::add_learner, fourth);
  s.quiesce({1, 2, 3});
  const Replica& r = *s.at(1).replica[0];
  s.at(4).open(0, fourth,
               Copy{{r.applied, s.at(1).memory[0].term_at(r.applied), r.members}, r.state});
  if (s.is_under_way(MessageType::append, 1, 4)) s.deliver(MessageType::append, 1, 4);
  if (s.is_under_way(MessageType::append_answer, 4, 1)) s.deliver(MessageType::append_answer, 4, 1);
  s.restart(4);
  s.at(4).open(0, fourth);
  for (int i = 0; i < 3; ++i) {
    s.at(1).in.tick(0);
    s.at(1).turn();
    s.quiesce({1, 2, 3, 4});
  }
  s.expect(s.at(4).replica[0]->applied == s.at(1).replica[0]->applied, "has not caught up");
}

// 3 votes for 1; 2 asks it for the same term, and that message is late. 3 is replaced by 4 and
// comes back.
void replica_that_comes_back_is_another(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 4; ++i) s.at(i).start();
  const ReplicaId third = s.replica_on(3);
  s.pre_votes_for(1, 3);
  s.pre_votes_for(2, 3);
  Packet late = s.take(MessageType::vote, 2, 3);
  s.votes_for(1, 3);
  s.mail.clear();
  s.at(1).in.tick(0);
  s.at(1).turn();
  s.quiesce({1, 3});
  const ReplicaId fourth = s.join(1, 4, s.new_replica(0, 4), {1, 3, 4});
  s.change(1, EntryKind::add_voter, fourth);
  s.quiesce({1, 3, 4});
  s.change(1, EntryKind::remove_member, third);
  s.quiesce({1, 3, 4});
  s.at(3).drop(0, third);
  s.sync(3);
  const ReplicaId back = s.join(1, 3, s.is(Mutant::reuse) ? third : s.new_replica(0, 3), {1, 4});
  s.at(3).arrive(late);
  s.sync(3);
  if (s.is_under_way(MessageType::vote_answer, 3, 2)) s.deliver(MessageType::vote_answer, 3, 2);
  s.quiesce({1, 3, 4});
  s.change(1, EntryKind::add_voter, back);
  s.quiesce({1, 3, 4});
  s.expect(s.at(3).replica[0]->applied == s.at(1).replica[0]->applied, "has not caught up");
}

// 1 and 3 have an acknowledged entry and the removal of 3, 2 has neither. 3 is dropped and starts
// again; then the order that opened it comes once more, and 2 asks it for its vote.
void tombstone_outlives_a_restart(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.elect(1, {1, 2, 3});
  const ReplicaId third = s.replica_on(3);
  s.propose(1);
  s.quiesce({1, 3});
  s.change(1, EntryKind::remove_member, third);
  s.quiesce({1, 3});
  s.at(3).drop(0, third);
  s.sync(3);
  s.restart(3);
  s.at(3).open(0, third);
  s.mail.clear();
  s.campaign(2);
  s.quiesce({2, 3});
  s.expect(!s.at(2).leads(0), "elected by a dropped replica");
}

// The library would pass both on: the read without its ticket, at which the leader panics, and the
// transfer as one to 2. (A core may have lost the lead earlier in the same turn.)
void who_does_not_lead_neither_reads_nor_hands_over(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.elect(1, {1, 2, 3});
  s.at(2).in.read(0, 1);
  s.at(2).in.hand_over(0, s.replica_on(3));
  s.at(2).turn();
  s.quiesce({1, 2, 3});
  s.expect(s.at(1).leads(0), "handed over");
}

// Two seconds, longer than an election by far: of the leader, and of both that follow it.
void syncs_that_last_depose_nobody(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.elect(1, {1, 2, 3});
  s.propose(1);
  s.quiesce({1, 2, 3});
  const u64 before = s.truth[0].high, leaders = s.truth[0].leader.size();
  s.propose(1);
  for (int i = 0; i < 5; ++i) {
    s.pass(20, {1, 2, 3}, {1, 2, 3});
    for (int n = 1; n <= 3; ++n) s.expect(s.at(n).replica[0]->waits, "its sync has ended");
    s.read(1);
    s.quiesce({1, 2, 3}, {1, 2, 3});
    s.expect(s.at(1).replica[0]->reads.empty(), "a read is not answered");
    s.propose(1);
  }
  s.expect(s.truth[0].leader.size() == leaders && s.at(1).leads(0), "another leads");
  s.expect(s.truth[0].high == before, "acknowledged before the sync");
  s.quiesce({1, 2, 3});
  s.pass(1, {1, 2, 3}, {});
  s.expect(s.truth[0].high == before + 6, "not acknowledged");
  for (int n = 2; n <= 3; ++n)
    s.expect(s.at(n).replica[0]->applied == s.truth[0].high, "has not caught up");
}

// 1 leads, and its disk hangs. It has sent one entry, and taken another.
void who_hangs_lets_another_lead(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.elect(1, {1, 2, 3});
  s.propose(1);
  const u64 sent = s.at(1).memory[0].last();
  const u64 before = s.plan.patience;
  s.plan.patience = 30;
  s.pass(int(s.plan.patience) - 1, {1, 2, 3}, {1});
  s.propose(1);
  s.expect(s.at(1).leads(0) && s.truth[0].leader.size() == 1, "another leads too early");
  s.expect(!s.at(1).queue.empty() && s.truth[0].high < sent, "its sync has ended");
  int next = 0, ticks = 0;
  for (; !next && ticks < 40; ++ticks) {
    s.pass(1, {1, 2, 3}, {1});
    for (int n = 2; n <= 3; ++n)
      if (s.at(n).leads(0)) next = n;
  }
  s.plan.patience = before;
  s.expect(next, "nobody else leads");
  s.expect(!s.at(1).leads(0), "has not heard of it");
  s.propose(next);
  s.quiesce({1, 2, 3}, {1});
  s.expect(s.truth[0].high > sent, "not acknowledged without 1");
  s.pass(200, {1, 2, 3}, {1});
  s.expect(s.at(next).leads(0) && s.truth[0].leader.size() == 2, "disturbed by one that hangs");
  s.quiesce({1, 2, 3});
  s.pass(2, {1, 2, 3}, {});
  s.expect(s.at(next).leads(0) && s.truth[0].leader.size() == 2,
           "disturbed by one that comes back");
  s.expect(s.at(1).replica[0]->applied == s.at(next).replica[0]->applied, "has not caught up");
  s.expect(s.at(1).memory[0].at(sent) == s.at(next).memory[0].at(sent), "lost");
}

// 2 hears of a term with a heartbeat of it, and of a later one before that is synced.
void answers_wait_for_their_term(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.pre_votes_for(1, 3);
  s.votes_for(1, 3);
  s.sync(1);
  for (int i = 0; i < 2; ++i) {
    s.tick(1);
    s.deliver(MessageType::heartbeat, 1, 2);
    s.expect(!s.is_under_way(MessageType::heartbeat_answer, 2, 1), "answered before the sync");
  }
  s.sync(2);
  s.deliver(MessageType::heartbeat_answer, 2, 1);
  s.quiesce({1, 2, 3});
}

// 2 has an entry of 1, which has it, too, but not on its disk; 3 has it not.
void commit_waits_for_the_leaders_disk(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.elect(1, {1, 2, 3});
  s.propose(1);
  s.deliver(MessageType::append, 1, 2);
  s.sync(2);
  s.deliver(MessageType::append_answer, 2, 1);
  s.tick(1);
  s.deliver(MessageType::heartbeat, 1, 2);
  s.sync(2);
  s.restart(1);
  s.mail.clear();
  s.forget_leader(1);
  s.elect(3, {1, 3});
  s.propose(3);
  s.quiesce({1, 2, 3});
  s.pass(2, {1, 2, 3}, {});
  s.expect(s.at(2).replica[0]->applied == s.at(3).replica[0]->applied, "has not caught up");
}

// 1 writes two entries; before that is synced, 3 leads, with the first of them, and replaces the
// second. The library gives the first once more.
void no_entry_comes_twice(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.elect(1, {1, 2, 3});
  for (u64 i = 0; i < 2; ++i) {
    s.at(1).propose(0, {2000 + s.truth[0].high + i});
  }
  s.at(1).turn();
  s.deliver(MessageType::append, 1, 3);
  s.sync(3);
  s.mail.clear();
  s.forget_leader(2);
  s.elect(3, {2, 3});
  s.quiesce({1, 2, 3}, {1});
  s.quiesce({1, 2, 3});
  s.pass(2, {1, 2, 3}, {});
  s.expect(s.at(1).replica[0]->applied == s.at(3).replica[0]->applied, "has not caught up");
}

// 3 installs a snapshot for longer than an election takes, and hears nothing of the leader: the
// library would panic.
void who_installs_is_no_candidate(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.elect(1, {1, 2, 3});
  for (int i = 0; i < 3; ++i) {
    s.propose(1);
    s.quiesce({1, 2});
  }
  s.mail.clear();
  s.at(1).forget(0, s.at(1).replica[0]->applied);
  s.tick(1);
  s.deliver(MessageType::heartbeat, 1, 3);
  s.sync(3);
  s.deliver(MessageType::heartbeat_answer, 3, 1);
  s.deliver(MessageType::append, 1, 3);
  s.deliver(MessageType::append_answer, 3, 1);
  s.deliver(MessageType::snapshot, 1, 3);
  for (int i = 0; i < 30; ++i) s.tick(3);
  s.campaign(3);
  s.pass(2, {1, 2, 3}, {});
  s.expect(s.at(3).replica[0]->applied == s.at(1).replica[0]->applied, "has not caught up");
}

// Of two voters. 1 leads, and its disk does not know yet that this is committed.
void commit_removal_of_second(Stage& s) {
  s.found(0, 2);
  for (int i = 1; i <= 2; ++i) s.at(i).start();
  s.elect(1, {1, 2});
  s.change(1, EntryKind::remove_member, s.replica_on(2));
  s.sync(1);
  s.deliver(MessageType::append, 1, 2);
  s.sync(2);
  s.deliver(MessageType::append_answer, 2, 1);
}

// 1 has removed 2, says so, and 2 goes for good. Then 1 starts again.
void who_was_removed_is_never_needed_again(Stage& s) {
  commit_removal_of_second(s);
  const auto is_removed = [&] { return s.at(1).replica[0]->members.voters.size() == 1; };
  if (!is_removed()) s.sync(1);
  s.expect(is_removed(), "not removed");
  s.restart(1);
  s.mail.clear();
  s.campaign(1);
  s.sync(1);
  s.expect(s.at(1).leads(0), "nobody is ever elected again");
}

// 1 and 2 have an entry. 1 is elected again, and 2 has its first entry before its own disk has.
void earlier_terms_wait_for_the_first_entry(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.elect(1, {1, 2, 3});
  s.propose(1);
  s.sync(1);
  s.deliver(MessageType::append, 1, 2);
  s.sync(2);
  const u64 old = s.at(2).memory[0].last();
  for (int i = 1; i <= 2; ++i) s.restart(i);
  s.mail.clear();
  s.pre_votes_for(1, 2);
  s.votes_for(1, 2);
  s.deliver(MessageType::append, 1, 2);
  s.sync(2);
  s.deliver(MessageType::append_answer, 2, 1);
  s.tick(1);
  s.deliver(MessageType::heartbeat, 1, 2);
  s.sync(2);
  s.expect(s.at(2).replica[0]->applied < old, "committed by an entry that only one disk has");
}

// 2 knows that it is removed; 1 has told it, and dies before its disk knows. 1 is elected again,
// and dies before its first entry is synced. With that, 2 would have the longest log, and 1 would
// ask for its vote for ever. (Seed 1269 of tests/replicas.)
void who_is_removed_gets_nothing_that_may_be_lost(Stage& s) {
  commit_removal_of_second(s);
  s.tick(1);
  s.deliver(MessageType::heartbeat, 1, 2);
  s.sync(2);
  s.expect(s.at(2).replica[0]->members.voters.size() == 1, "2 does not know");
  for (int i = 1; i <= 2; ++i) s.restart(i);
  s.mail.clear();
  s.pre_votes_for(1, 2);
  s.votes_for(1, 2);
  if (s.is_under_way(MessageType::append, 1, 2)) s.deliver(MessageType::append, 1, 2);
  s.sync(2);
  s.restart(1);
  s.mail.clear();
  s.pass(10 * s.plan.election_ticks, {1, 2}, {});
  s.expect(s.at(1).leads(0), "nobody is ever elected again");
}

// 2 alone has its removal, so it is elected and commits that. Then 1 leads by its own vote.
void who_has_removed_itself_does_not_read(Stage& s) {
  s.found(0, 2);
  for (int i = 1; i <= 2; ++i) s.at(i).start();
  s.elect(1, {1, 2});
  s.change(1, EntryKind::remove_member, s.replica_on(2));
  s.deliver(MessageType::append, 1, 2);
  s.sync(2);
  s.restart(1);
  s.mail.clear();
  s.pass(3 * s.plan.election_ticks, {2}, {});
  s.mail.clear();
  s.elect(2, {1, 2});
  s.pass(2, {1, 2}, {});
  s.expect(s.at(1).replica[0]->members.voters.size() == 1, "not removed");
  s.elect(1, {1});
  s.propose(1);
  s.quiesce({1});
  s.expect(s.at(2).leads(0), "has heard of it");
  s.read(2);
  s.quiesce({2});
  s.expect(!s.at(2).replica[0]->reads.empty(), "read by who has no vote");
}

// 2 is handed the lead, and hears of that only when it knows that it is removed, and its disk does
// not yet. (Seed 1216.)
void who_is_being_removed_takes_no_lead(Stage& s) {
  const std::set<int> all{1, 2, 3};
  s.found(0, 3);
  for (const int nr : all) s.at(nr).start();
  s.elect(1, all);
  s.at(1).in.hand_over(0, s.replica_on(2));
  s.at(1).turn();
  const Packet late = s.take(MessageType::timeout_now, 1, 2);
  s.pass(2 * s.plan.election_ticks, all, {});  // it is given up
  s.change(1, EntryKind::remove_member, s.replica_on(2));
  s.sync(1);
  s.deliver(MessageType::append, 1, 2);
  s.sync(2);
  s.quiesce(all, {2});
  s.expect(s.at(2).replica[0]->waits, "its removal waits for no sync");
  s.at(2).arrive(late);
  s.sync(2);
  s.expect(!s.is_under_way(MessageType::vote, 2, 3), "who is no member asks for votes");
}

// All have the change, and nobody but 2 knows that it is committed; its disk does not yet.
void commit_unheard(Stage& s, EntryKind kind, ReplicaId replica) {
  s.change(2, kind, replica);
  s.sync(2);
  for (const int nr : {1, 3, 4}) {
    s.deliver(MessageType::append, 2, nr);
    s.sync(nr);
  }
  for (const int nr : {1, 3}) s.deliver(MessageType::append_answer, nr, 2);
}

// 1 is elected, gives its first entry to 4 alone, and is lost for ever.
void leave_the_newest_log_with_fourth(Stage& s, const std::vector<int>& voters) {
  for (int i = 1; i <= 4; ++i) s.restart(i);
  s.mail.clear();
  s.campaign(1);
  for (const int nr : voters) {
    s.deliver(MessageType::pre_vote, 1, nr);
    s.deliver(MessageType::pre_vote_answer, nr, 1);
  }
  s.sync(1);
  for (const int nr : voters) s.votes_for(1, nr);
  s.sync(1);
  s.deliver(MessageType::append, 1, 4);
  s.sync(4);
  s.expect(s.at(4).memory[0].last() > s.at(2).memory[0].last(), "4 has not the newest log");
  s.at(1).lose_disk();
  s.mail.clear();
}

void expect_a_leader_among(Stage& s, const std::set<int>& left) {
  s.pass(20 * s.plan.election_ticks, left, {});
  s.expect(std::ranges::any_of(left, [&](int nr) { return s.at(nr).leads(0); }),
           "nobody is ever elected again");
}

// 2 and 3 know that 4 is promoted, and need its vote; it does not know. (Seed 133260 with slow
// syncs.)
void promotion_is_told_without_a_leader(Stage& s) {
  commit_unheard(s, EntryKind::add_voter, begin_with_a_learner(s));
  s.quiesce({2, 3});
  s.expect(s.at(3).replica[0]->members.voters.size() == 4, "3 does not know");
  leave_the_newest_log_with_fourth(s, {3});
  expect_a_leader_among(s, {2, 3, 4});
}

// 4 knows that it is removed; 2 and 3 do not, and ask for its vote.
void removal_is_told_without_a_leader(Stage& s) {
  const ReplicaId fourth = begin_with_a_learner(s);
  s.change(2, EntryKind::add_voter, fourth);
  s.quiesce({1, 2, 3, 4});
  commit_unheard(s, EntryKind::remove_member, fourth);
  s.deliver(MessageType::append, 2, 4);
  s.sync(4);
  s.expect(s.at(4).replica[0]->members.voters.size() == 3, "4 does not know");
  leave_the_newest_log_with_fourth(s, {2, 3});
  expect_a_leader_among(s, {2, 3, 4});
}

// 1 alone has the removal of 3, at an index where the others have committed something else.
void hearsay_commits_no_other_entry(Stage& s) {
  s.found(0, 3);
  for (int i = 1; i <= 3; ++i) s.at(i).start();
  s.elect(1, {1, 2, 3});
  s.change(1, EntryKind::remove_member, s.replica_on(3));
  s.sync(1);
  for (int i = 1; i <= 3; ++i) s.restart(i);
  s.mail.clear();
  s.elect(2, {2, 3});
  s.expect(s.at(3).replica[0]->applied == s.at(1).memory[0].last(), "not at the same index");
  s.mail.clear();
  s.campaign(3);
  s.deliver(MessageType::pre_vote, 3, 1);
  s.sync(1);
  s.expect(s.at(1).replica[0]->members.voters.size() == 3, "removed by hearsay");
}

constexpr std::array all_scenes = {
    Scene{"vote outlives a restart", vote_outlives_a_restart},
    Scene{"acknowledgement waits for its term", acknowledgement_waits_for_its_term},
    Scene{"commit is stored with the entries that it came with",
          commit_is_stored_with_the_entries_that_it_came_with},
    Scene{"lead waits for its term", lead_waits_for_its_term},
    Scene{"membership at a start is what is committed", membership_at_a_start_is_what_is_committed},
    Scene{"removal is known before the drop", removal_is_known_before_the_drop},
    Scene{"who is promoted has not the longest log", who_is_promoted_has_not_the_longest_log},
    Scene{"who is removed has not the longest log", who_is_removed_has_not_the_longest_log},
    Scene{"copy is synced before it is opened", copy_is_synced_before_it_is_opened},
    Scene{"replica that comes back is another", replica_that_comes_back_is_another},
    Scene{"tombstone outlives a restart", tombstone_outlives_a_restart},
    Scene{"who does not lead neither reads nor hands over",
          who_does_not_lead_neither_reads_nor_hands_over},
    Scene{"syncs that last depose nobody", syncs_that_last_depose_nobody},
    Scene{"who hangs lets another lead", who_hangs_lets_another_lead},
    Scene{"answers wait for their term", answers_wait_for_their_term},
    Scene{"commit waits for the leader's disk", commit_waits_for_the_leaders_disk},
    Scene{"no entry comes twice", no_entry_comes_twice},
    Scene{"who installs is no candidate", who_installs_is_no_candidate},
    Scene{"who was removed is never needed again", who_was_removed_is_never_needed_again},
    Scene{"earlier terms wait for the first entry", earlier_terms_wait_for_the_first_entry},
    Scene{"who is removed gets nothing that may be lost",
          who_is_removed_gets_nothing_that_may_be_lost},
    Scene{"who has removed itself does not read", who_has_removed_itself_does_not_read},
    Scene{"who is being removed takes no lead", who_is_being_removed_takes_no_lead},
    Scene{"promotion is told without a leader", promotion_is_told_without_a_leader},
    Scene{"removal is told without a leader", removal_is_told_without_a_leader},
    Scene{"hearsay commits no other entry", hearsay_commits_no_other_entry},
};

}  // namespace

std::span<const Scene> scenes() { return all_scenes; }

std::string play(const Scene& scene, const Plan& plan) {
  Stage stage{plan};
  try {
    scene.play(stage);
  } catch (const Finding& finding) {
    return std::string{scene.name} + ": " + finding.what();
  }
  return {};
}

}  // namespace usher::consensus::sim
