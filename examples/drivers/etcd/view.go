//go:build !v31

// Builds the view of the node and its messages.

package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"
)

func (n *node) view() view {
	status, compacted := n.raw.BasicStatus(), n.disk.compacted()
	v := view{
		Term: status.GetTerm(), Role: roleName(status.RaftState), Commit: status.GetCommit(), Snapshot: compacted,
		Log:     append([]entry{}, n.machine.Applied[:compacted]...),
		members: &members{[]uint64{}, []uint64{}},
	}
	v.Log = append(v.Log, shownEntries(n.disk.entries())...)
	if asyncNodes.has(n.id) {
		n.showWrites(&v)
	}
	leads := status.RaftState == raft.StateLeader
	if leads {
		v.Match, v.Next = make([]*uint64, n.nodes), make([]*uint64, n.nodes)
	}
	n.raw.WithProgress(func(id uint64, _ raft.ProgressType, progress tracker.Progress) {
		if progress.IsLearner {
			v.Learners = append(v.Learners, id)
		} else {
			v.Voters = append(v.Voters, id)
		}
		if leads && id != n.id {
			v.Match[id-1], v.Next[id-1] = &progress.Match, &progress.Next
		}
	})
	return v
}

func shownMessage(m *pb.Message) message {
	return message{
		To: m.GetTo(), Type: m.GetType().String(), Term: m.GetTerm(),
		Index:   max(m.GetIndex(), m.GetSnapshot().GetMetadata().GetIndex()),
		Entries: shownEntries(m.GetEntries()), Commit: m.GetCommit(), Reject: m.GetReject(),
		Wire: must(proto.Marshal(m)),
	}
}

func shownEntries(stored []*pb.Entry) []entry {
	shown := make([]entry, len(stored))
	for i, e := range stored {
		shown[i] = shownEntry(e)
	}
	return shown
}

func shownEntry(e *pb.Entry) entry {
	if e.GetType() != pb.EntryNormal {
		return entry{Term: e.GetTerm()}
	}
	return entry{e.GetTerm(), decode(e.GetData())}
}
