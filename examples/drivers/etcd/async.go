//go:build !v31

// The application's part of Config.AsyncStorageWrites. Committed entries are applied at once, but each write to the log
// is a step of its own: the node sends itself a message, whose delivery finishes the oldest write.

package main

import (
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// The type of that message. It names no write, so one from before a restart only lets a later write finish sooner.
const diskWrite = "DiskWrite"

// dispatch handles the messages of a Ready.
func (n *node) dispatch(messages []*pb.Message) {
	var held []*pb.Message
	for _, m := range messages {
		switch {
		case m.GetTo() == raft.LocalAppendThread:
			// The library puts this message after all messages to other nodes.
			m.Responses = slices.Concat(held, m.Responses)
			n.writes = append(n.writes, m)
			if len(n.writes) == 1 {
				n.awaitDisk()
			}
		case m.GetTo() == raft.LocalApplyThread:
			n.apply(m.GetEntries())
			n.respond(m)
		case m.GetType() == pb.MsgVote && *holdVotes:
			held = append(held, m)
		default:
			n.send(m)
		}
	}
}

func (n *node) awaitDisk() {
	n.sent = append(n.sent, message{To: n.id, Type: diskWrite, Wire: wire{}})
}

// finishWrite syncs only a write that has responses, as the library's documentation allows.
func (n *node) finishWrite() {
	if len(n.writes) == 0 {
		return
	}
	m := n.writes[0]
	n.writes = n.writes[1:]
	n.disk.save(raft.Ready{
		Snapshot: m.GetSnapshot(), Entries: m.GetEntries(), MustSync: len(m.GetResponses()) > 0,
		HardState: &pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit},
	})
	n.install(m.GetSnapshot())
	n.respond(m)
	if len(n.writes) > 0 {
		n.awaitDisk()
	}
}

func (n *node) respond(m *pb.Message) {
	for _, response := range m.GetResponses() {
		if response.GetTo() == n.id {
			n.raw.Step(response)
		} else {
			n.send(response)
		}
	}
}

// showWrites changes a view of the disk into a view of the library's memory.
func (n *node) showWrites(v *view) {
	v.Applied = new(uint64(len(n.machine.Applied)))
	for _, m := range n.writes {
		if !raft.IsEmptySnap(m.GetSnapshot()) {
			// The library already uses the members of this snapshot.
			v.Log = machineFrom(m.GetSnapshot()).Applied
			*v.Applied = uint64(len(v.Log))
		}
		if entries := m.GetEntries(); len(entries) > 0 {
			v.Log = append(v.Log[:entries[0].GetIndex()-1], shownEntries(entries)...)
		}
	}
}
