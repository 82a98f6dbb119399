//go:build with_tla

package main

import (
	"fmt"
	"io"
	"log"
	"math"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// node is the application around one instance of the library.
type node struct {
	id      uint64
	trace   *tracer
	mistake string
	send    func([]*raftpb.Message)
	disk    *raft.MemoryStorage

	// Volatile state, lost in a crash.
	raw      *raft.RawNode
	applied  uint64
	conf     *raftpb.ConfState
	snapshot *raftpb.Snapshot // received, and not yet applied
}

// event is a log line that the application writes, in the same format as the library's lines.
type event struct {
	Name  string             `json:"name"`
	Node  string             `json:"nid"`
	Index uint64             `json:"index,omitempty"`
	State *raft.TracingState `json:"state,omitempty"`
	Log   *uint64            `json:"log,omitempty"`
}

func (n *node) log(e event) {
	e.Node = fmt.Sprint(n.id)
	n.trace.write(e)
}

// start reads the disk, for the first time or after a crash.
func (n *node) start() {
	if n.mistake == loseEntries {
		n.dropUncommitted()
	}
	saved := must(n.disk.Snapshot()).GetMetadata()
	n.applied, n.conf, n.snapshot = saved.GetIndex(), saved.GetConfState(), nil
	n.raw = must(raft.NewRawNode(&raft.Config{
		ID:      n.id,
		Storage: n.disk,
		Applied: n.applied,
		// The scheduler starts elections: the library's timeouts are random without a seed.
		ElectionTick:    1 << 30,
		HeartbeatTick:   1,
		MaxSizePerMsg:   1 + 64*(n.id%2), // every other node sends entries one by one
		MaxInflightMsgs: 4,
		TraceLogger:     n.trace,
		Logger:          &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}))
}

// handleReady is the loop of every application. Before each of its phases the node may crash.
func (n *node) handleReady(crashes func() bool) {
	for n.raw.HasReady() {
		ready := n.raw.Ready()
		phases := []func(raft.Ready){n.save, n.transmit, n.apply, n.raw.Advance}
		if n.mistake == sendBeforeSave && !raft.IsEmptyHardState(ready.HardState) && len(ready.Messages) > 0 {
			n.trace.nextLineIsMistake()
			n.transmit(ready)
			phases = []func(raft.Ready){n.save, n.apply, n.raw.Advance}
		}
		for _, phase := range phases {
			if crashes() {
				n.start()
				return
			}
			phase(ready)
		}
	}
}

func (n *node) save(ready raft.Ready) {
	if !raft.IsEmptySnap(ready.Snapshot) {
		check(n.disk.ApplySnapshot(ready.Snapshot))
		n.snapshot = ready.Snapshot
	}
	check(n.disk.Append(ready.Entries))
	if !raft.IsEmptyHardState(ready.HardState) {
		check(n.disk.SetHardState(ready.HardState))
	}
	hard := n.hardState()
	state := raft.TracingState{Term: hard.GetTerm(), Vote: fmt.Sprint(hard.GetVote()), Commit: hard.GetCommit()}
	n.log(event{Name: "Saved", State: &state, Log: new(must(n.disk.LastIndex()))})
}

// transmit logs first, so that no receiver can log a message before its sender does.
func (n *node) transmit(ready raft.Ready) {
	n.log(event{Name: "Transmit"})
	n.send(ready.Messages)
}

func (n *node) apply(ready raft.Ready) {
	if n.snapshot != nil {
		if raft.IsEmptySnap(ready.Snapshot) {
			n.trace.nextLineIsMistake()
		}
		n.applied, n.conf = n.snapshot.GetMetadata().GetIndex(), n.snapshot.GetMetadata().GetConfState()
		n.log(event{Name: "AppliedSnapshot", Index: n.applied})
		if n.mistake != snapshotTwice {
			n.snapshot = nil
		}
	}
	for _, entry := range ready.CommittedEntries {
		if entry.GetType() == raftpb.EntryConfChange {
			var change raftpb.ConfChange
			check(proto.Unmarshal(entry.GetData(), &change))
			n.conf = n.raw.ApplyConfChange(&change)
		}
		n.applied = entry.GetIndex()
	}
	if len(ready.CommittedEntries) > 0 {
		n.log(event{Name: "Applied", Index: n.applied})
	}
}

func (n *node) compact() {
	if n.applied < max(must(n.disk.FirstIndex()), founderCount) {
		return
	}
	must(n.disk.CreateSnapshot(n.applied, n.conf, nil))
	check(n.disk.Compact(n.applied))
	n.log(event{Name: "Compacted", Index: n.applied})
}

func (n *node) hardState() *raftpb.HardState {
	hard, _, err := n.disk.InitialState()
	check(err)
	return hard
}

// dropUncommitted is a recovery that reads entries only up to the commit index, although later ones were acknowledged.
func (n *node) dropUncommitted() {
	hard := n.hardState()
	if hard.GetCommit() == must(n.disk.LastIndex()) {
		return
	}
	recovered := raft.NewMemoryStorage()
	if snapshot := must(n.disk.Snapshot()); !raft.IsEmptySnap(snapshot) {
		check(recovered.ApplySnapshot(snapshot))
	}
	check(recovered.Append(must(n.disk.Entries(must(n.disk.FirstIndex()), hard.GetCommit()+1, math.MaxUint64))))
	check(recovered.SetHardState(hard))
	n.disk = recovered
	n.trace.nextLineIsMistake()
}
