//go:build !v31

package main

import (
	"encoding/json"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

var changeTypes = map[string]pb.ConfChangeType{
	"add":        pb.ConfChangeAddNode,
	"addLearner": pb.ConfChangeAddLearnerNode,
	"remove":     pb.ConfChangeRemoveNode,
}

// A machine is the application's state machine. Its exported fields are the data of a snapshot.
type machine struct {
	// Applied has every entry from index 1, so that the view can show a compacted log.
	Applied       []entry
	Removed       []uint64
	configuration *pb.ConfState
}

func machineFrom(snapshot *pb.Snapshot) machine {
	m := machine{configuration: snapshot.GetMetadata().GetConfState()}
	if !raft.IsEmptySnap(snapshot) {
		check(json.Unmarshal(snapshot.GetData(), &m))
	}
	return m
}

func (m *machine) apply(e *pb.Entry, raw *raft.RawNode) {
	m.Applied = append(m.Applied, shownEntry(e))
	if e.GetType() != pb.EntryConfChange {
		return
	}
	change := &pb.ConfChange{}
	check(proto.Unmarshal(e.GetData(), change))
	if !m.allows(change.GetNodeId()) {
		return
	}
	m.configuration = raw.ApplyConfChange(change)
	if change.GetType() == pb.ConfChangeRemoveNode {
		m.Removed = append(m.Removed, change.GetNodeId())
	}
}

// allows keeps two rules that the library leaves to the application: an id is never used again, and a voter remains.
func (m *machine) allows(changed uint64) bool {
	return !slices.Contains(m.Removed, changed) && !slices.Equal(m.configuration.GetVoters(), []uint64{changed})
}
