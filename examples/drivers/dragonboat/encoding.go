// Conversions between the library's messages and entries, and those of the protocol.

package main

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"

	pb "github.com/lni/dragonboat/v3/raftpb"
)

type wire struct {
	Message []byte
	// Snapshot is JSON, because the library encodes the maps of members in random order.
	Snapshot []byte `json:",omitempty"`
	// ToObserver takes the place of the operator, who starts a new node in the role in which it was added.
	ToObserver bool `json:",omitempty"`
}

func (n *node) encode(m pb.Message) message {
	index := m.LogIndex
	w := wire{ToObserver: slices.Contains(n.machine.data.AddedObservers, m.To)}
	if m.Type == pb.InstallSnapshot {
		w.Snapshot = must(json.Marshal(snapshot{m.Snapshot, n.disk.snapshot.Data}))
		index, m.Snapshot = m.Snapshot.Index, pb.Snapshot{}
	}
	w.Message = must(m.Marshal())
	return message{
		To: m.To, Type: m.Type.String(), Term: m.Term, Index: index,
		Entries: shownEntries(m.Entries), Commit: m.Commit, Reject: m.Reject, Wire: w,
	}
}

func (w wire) decode() (m pb.Message, received *snapshot) {
	check(m.Unmarshal(w.Message))
	if w.Snapshot != nil {
		check(json.Unmarshal(w.Snapshot, &received))
		m.Snapshot = received.Record
	}
	return m, received
}

var changeTypes = map[string]pb.ConfigChangeType{"add": pb.AddNode, "addLearner": pb.AddObserver, "remove": pb.RemoveNode}

func change(input string, id uint64) pb.ConfigChange {
	return pb.ConfigChange{Type: changeTypes[input], NodeID: id, Address: fmt.Sprint("node", id)}
}

// writeEntry returns the proposal of a client with a no-op session.
func writeEntry(value uint64) pb.Entry {
	return pb.Entry{ClientID: 1, Cmd: binary.BigEndian.AppendUint64(nil, value)}
}

func shownEntries(stored []pb.Entry) []entry {
	shown := make([]entry, len(stored))
	for i, e := range stored {
		shown[i].Term = e.Term
		if e.Type == pb.ApplicationEntry && len(e.Cmd) > 0 {
			shown[i].Value = new(binary.BigEndian.Uint64(e.Cmd))
		}
	}
	return shown
}
