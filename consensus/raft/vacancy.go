// Raft takes a leader for gone when it has been silent for a time-out. The caller may know sooner: the connections of a process
// that dies are closed at once, and at a start there is no leader. For one time-out from then a replica takes the lead for vacant,
// and spares an election its waits (docs/decisions/0044). No vote is given that raft would not give a little later.
package main

import (
	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

// With it raft considers a candidate though it has heard its leader lately. (Later versions have ForgetLeader.)
var despiteLeader = []byte("CampaignTransfer")

func (g *group) beginVacancy(ticks int) { g.vacantUntil = g.ticks + uint64(ticks) }
func (g *group) endVacancy()            { g.vacantUntil = 0 }
func (g *group) isVacant() bool         { return g.ticks < g.vacantUntil }

// Before raft sees the message.
func (g *group) hearInVacancy(m *pb.Message) {
	switch m.Type {
	case pb.MsgApp, pb.MsgHeartbeat, pb.MsgSnap:
		g.endVacancy()
	case pb.MsgVote:
		m.Context = despiteLeader
		g.endVacancy()
	case pb.MsgPreVote:
		m.Context = despiteLeader
		// That one will be refused, and nobody else has been told to campaign.
		if g.hasMoreThan(m) && g.rn.BasicStatus().RaftState == raft.StateFollower {
			g.campaign()
		}
	}
}

// The others may have got to know of the vacancy only after they were asked.
func (g *group) tickInVacancy() {
	if g.rn.BasicStatus().RaftState == raft.StatePreCandidate {
		g.campaign()
	}
}

// Raft, section 5.4.1.
func (g *group) hasMoreThan(candidate *pb.Message) bool {
	term, _ := g.log.Term(g.log.last)
	return term > candidate.LogTerm || term == candidate.LogTerm && g.log.last > candidate.Index
}
