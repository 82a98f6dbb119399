package main

import (
	"github.com/lni/dragonboat/v3/internal/logdb"
	"github.com/lni/dragonboat/v3/raftio"
	pb "github.com/lni/dragonboat/v3/raftpb"
)

// A disk replaces the library's database, which stores each update in one atomic, synced batch.
type disk struct {
	// The LogReader calls only IterateEntries. Any other method of this nil interface would panic.
	raftio.ILogDB
	state    pb.State
	snapshot snapshot
	// The entries after the snapshot.
	entries []pb.Entry
	// The number of writes until the power fails, or 0.
	writesLeft uint64
}

// A panic with powerFailure ends a command in the middle.
type powerFailure struct{}

// bootstrap stores a committed entry for each first member. raft.Launch can do that too, but not for observers.
func (d *disk) bootstrap(first members) {
	add := func(input string, ids []uint64) {
		for _, id := range ids {
			added, index := change(input, id), uint64(len(d.entries)+1)
			d.entries = append(d.entries, pb.Entry{Type: pb.ConfigChangeEntry, Term: 1, Index: index, Cmd: must(added.Marshal())})
		}
	}
	add("add", first.Voters)
	add("addLearner", first.Learners)
	d.state = pb.State{Term: 1, Commit: uint64(len(d.entries))}
}

func (d *disk) open(id uint64) *logdb.LogReader {
	d.writesLeft = 0
	reader := logdb.NewLogReader(clusterID, id, d)
	if !pb.IsEmptySnapshot(d.snapshot.Record) {
		check(reader.ApplySnapshot(d.snapshot.Record))
	}
	reader.SetState(d.state)
	check(reader.Append(d.entries))
	return reader
}

// IterateEntries returns all entries from low to before high. They are far below the library's limits of size.
func (d *disk) IterateEntries(to []pb.Entry, size, _, _, low, high, _ uint64) ([]pb.Entry, uint64, error) {
	for _, e := range d.entries[d.position(low):d.position(high)] {
		to, size = append(to, e), size+uint64(e.SizeUpperLimit())
	}
	return to, size, nil
}

// save counts as two writes: the batch and its sync. A power failure between them loses the batch.
func (d *disk) save(update pb.Update, received *snapshot) {
	hasSnapshot, hasState := !pb.IsEmptySnapshot(update.Snapshot), !pb.IsEmptyState(update.State)
	added := update.EntriesToSave
	if !hasSnapshot && !hasState && len(added) == 0 {
		return
	}
	d.countWrite()
	if hasState {
		d.state = update.State
	}
	if hasSnapshot {
		d.snapshot, d.entries = *received, nil
	}
	if len(added) > 0 {
		d.entries = append(d.entries[:d.position(added[0].Index)], added...)
	}
	d.countWrite()
}

func (d *disk) compact(taken snapshot) {
	d.entries = d.entries[d.position(taken.Record.Index+1):]
	d.snapshot = taken
	d.countWrite()
}

func (d *disk) position(index uint64) uint64 {
	return index - d.snapshot.Record.Index - 1
}

func (d *disk) countWrite() {
	if d.writesLeft > 0 {
		if d.writesLeft--; d.writesLeft == 0 {
			panic(powerFailure{})
		}
	}
}
