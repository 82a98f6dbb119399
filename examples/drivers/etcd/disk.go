//go:build !v31

package main

import (
	"encoding/json"
	"math"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// A disk is the library's storage. It syncs when Ready.MustSync asks for it, and for each snapshot.
type disk struct {
	*raft.MemoryStorage
	synced contents
	// The number of writes until the power fails, or 0.
	writesLeft uint64
}

type contents struct {
	snapshot *pb.Snapshot
	entries  []*pb.Entry
	hard     *pb.HardState
}

// A panic with powerFailure ends a command in the middle.
type powerFailure struct{}

// newDisk names the first members in a snapshot at index 0, so that the log starts empty.
func newDisk(first members) *disk {
	configuration := &pb.ConfState{Voters: first.Voters, Learners: first.Learners}
	return &disk{synced: contents{snapshot: &pb.Snapshot{Metadata: &pb.SnapshotMetadata{ConfState: configuration}}}}
}

func (d *disk) dropUnsynced() {
	d.MemoryStorage, d.writesLeft = raft.NewMemoryStorage(), 0
	check(d.ApplySnapshot(d.synced.snapshot))
	check(d.Append(d.synced.entries))
	check(d.SetHardState(d.synced.hard))
}

// save writes the entries before the HardState, as the library's README says. A snapshot and its HardState are one
// write, because the library cannot start with a commit index outside its log.
func (d *disk) save(ready raft.Ready) {
	hasSnapshot, hasState := !raft.IsEmptySnap(ready.Snapshot), !raft.IsEmptyHardState(ready.HardState)
	hasEntries := len(ready.Entries) > 0
	if hasSnapshot {
		check(d.ApplySnapshot(ready.Snapshot))
		d.synced.snapshot = ready.Snapshot
	}
	check(d.Append(ready.Entries))
	if hasEntries && hasState && !hasSnapshot && !*atomicWrites {
		d.endWrite(ready.MustSync)
	}
	if hasState {
		check(d.SetHardState(ready.HardState))
	}
	if hasSnapshot || hasEntries || hasState {
		d.endWrite(ready.MustSync || hasSnapshot)
	}
}

// compact replaces all applied entries with a snapshot of the state machine.
func (d *disk) compact(m *machine) {
	if applied := uint64(len(m.Applied)); applied > d.compacted() {
		d.synced.snapshot = must(d.CreateSnapshot(applied, m.configuration, must(json.Marshal(m))))
		check(d.Compact(applied))
		d.endWrite(true)
	}
}

func (d *disk) snapshotLacksMember(now *pb.ConfState) bool {
	old := d.synced.snapshot.GetMetadata().GetConfState()
	return d.compacted() > 0 && slices.ContainsFunc(slices.Concat(now.GetVoters(), now.GetLearners()), func(id uint64) bool {
		return !slices.Contains(old.GetVoters(), id) && !slices.Contains(old.GetLearners(), id)
	})
}

func (d *disk) endWrite(mustSync bool) {
	if mustSync || *syncAll {
		hard, _, err := d.InitialState()
		check(err)
		d.synced.hard, d.synced.entries = hard, d.entries()
	}
	if d.writesLeft > 0 {
		if d.writesLeft--; d.writesLeft == 0 {
			panic(powerFailure{})
		}
	}
}

func (d *disk) compacted() uint64 {
	return must(d.FirstIndex()) - 1
}

// entries returns the entries after the snapshot.
func (d *disk) entries() []*pb.Entry {
	first, last := must(d.FirstIndex()), must(d.LastIndex())
	if last < first {
		return nil
	}
	return must(d.Entries(first, last+1, math.MaxUint64))
}
