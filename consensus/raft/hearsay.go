// Only a leader says what is committed, and a change of the members counts from then. Without one, replicas may disagree for ever
// on who votes: the newest log is with one that takes itself for no voter, and it refuses the others, which need its vote. So
// pre-votes and their refusals name an entry that is committed. (As TiKV's raft-rs does, in maybe_commit_by_vote.)
package main

import (
	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

// In which its sender was; 0 for a message that carries no hearsay.
func termOfHearsay(m *pb.Message) uint64 {
	if m.Type == pb.MsgPreVote {
		return m.Term - 1
	} else if m.Type == pb.MsgPreVoteResp && m.Reject {
		return m.Term
	}
	return 0
}

// Index and term go in two fields that raft does not use in these messages, so a former program passes them over. What cut and
// early do against the same deadlock is for clusters with such programs, and their mutants are tried as in one.
func (g *group) addHearsay(m *pb.Message) {
	if mutated(noHearsay) || mutated(longestLog) || mutated(earlyFirstEntry) {
		return
	}
	if term := termOfHearsay(m); term != 0 && term == g.log.hard.Term {
		m.Commit = g.applied
		m.RejectHint, _ = g.log.Term(g.applied)
	}
}

// Before raft sees the message. Logs that have the same entry are the same up to it (Raft, section 5.3).
func (g *group) takeHearsay(m *pb.Message) {
	term := termOfHearsay(m)
	if term == 0 {
		return
	}
	s := g.rn.BasicStatus()
	if s.RaftState == raft.StateLeader || !g.hasChangeIn(s.Commit, m.Commit) {
		return
	} else if own, err := g.log.Term(m.Commit); err != nil || own != m.RejectHint {
		return
	}
	// No earlier than the sender's: a leader from before the commit may have another entry there, and must not be heard any more.
	if term < s.Term {
		term = s.Term
	}
	_ = g.rn.Step(pb.Message{Type: pb.MsgApp, From: raft.None, Term: term, Index: m.Commit, LogTerm: m.RejectHint, Commit: m.Commit})
}

// Raft takes a commit only from a leader, so it was told as nobody's append; and it answers that.
func withoutAnswersToHearsay(ms []pb.Message) []pb.Message {
	for i := len(ms) - 1; i >= 0; i-- {
		if ms[i].To == raft.None {
			ms = append(ms[:i], ms[i+1:]...)
		}
	}
	return ms
}
