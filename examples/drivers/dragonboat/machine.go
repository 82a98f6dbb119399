package main

import (
	"slices"

	"github.com/lni/dragonboat/v3/config"
	"github.com/lni/dragonboat/v3/internal/raft"
	"github.com/lni/dragonboat/v3/internal/rsm"
	pb "github.com/lni/dragonboat/v3/raftpb"
	"github.com/lni/dragonboat/v3/statemachine"
)

// data is the application's replicated state.
type data struct {
	// Applied has every entry from index 1, so that the view can show a compacted log.
	Applied []entry
	// AddedObservers must run with Config.IsObserver. They keep that setting after a promotion.
	AddedObservers []uint64
}

func (d data) clone() data {
	return data{slices.Clone(d.Applied), slices.Clone(d.AddedObservers)}
}

type snapshot struct {
	Record pb.Snapshot
	Data   data
}

// A machine connects the library's state machine layer to its Raft core.
type machine struct {
	*rsm.StateMachine
	id        uint64
	peer      *raft.Peer
	files     snapshotFiles
	data      data
	isRemoved bool
}

func newMachine(settings config.Config, peer *raft.Peer) *machine {
	m := &machine{id: settings.NodeID, peer: peer}
	managed := rsm.NewNativeSM(settings, rsm.NewInMemStateMachine(application{}), nil)
	m.StateMachine = rsm.NewStateMachine(managed, &m.files, settings, m, nil)
	return m
}

func (m *machine) apply(committed []pb.Entry) {
	if len(committed) > 0 {
		m.data.Applied = append(m.data.Applied, shownEntries(committed)...)
		m.TaskQ().Add(rsm.Task{Entries: committed})
		must(m.Handle(nil, nil))
		m.peer.NotifyRaftLastApplied(m.GetLastApplied())
	}
}

func (m *machine) snapshot() snapshot {
	index := m.GetLastApplied()
	record := pb.Snapshot{Index: index, Term: m.data.Applied[index-1].Term, Membership: m.GetMembership()}
	return snapshot{record, m.data.clone()}
}

func (m *machine) restore(from snapshot) {
	m.files.record, m.data = from.Record, from.Data.clone()
	m.peer.NotifyRaftLastApplied(must(m.Recover(rsm.Task{Recover: true, Index: from.Record.Index})))
}

// The library calls the following methods, as rsm.INode.

func (m *machine) ApplyConfigChange(change pb.ConfigChange, _ uint64, isRejected bool) {
	if isRejected {
		m.peer.RejectConfigChange()
		return
	}
	m.peer.ApplyConfigChange(change)
	if change.Type == pb.AddObserver {
		m.data.AddedObservers = append(m.data.AddedObservers, change.NodeID)
	}
	if change.Type == pb.RemoveNode && change.NodeID == m.id {
		m.isRemoved = true
	}
}

func (m *machine) RestoreRemotes(record pb.Snapshot) {
	m.peer.RestoreRemotes(record)
	m.isRemoved = record.Membership.Removed[m.id]
}

func (m *machine) ApplyUpdate(pb.Entry, statemachine.Result, bool, bool, bool) {}
func (m *machine) StepReady()                                                  {}
func (m *machine) NodeID() uint64                                              { return m.id }
func (m *machine) ClusterID() uint64                                           { return clusterID }
func (m *machine) ShouldStop() <-chan struct{}                                 { return nil }

// An application keeps nothing, because it sees neither terms nor empty entries. machine.apply records the entries.
type application struct{ statemachine.IStateMachine }

func (application) Update([]byte) (statemachine.Result, error) { return statemachine.Result{}, nil }

// snapshotFiles gives the library the record of the snapshot to restore. machine.restore loads the data.
type snapshotFiles struct {
	rsm.ISnapshotter
	record pb.Snapshot
}

func (f *snapshotFiles) GetSnapshot(uint64) (pb.Snapshot, error)                 { return f.record, nil }
func (f *snapshotFiles) IsNoSnapshotError(error) bool                            { return false }
func (f *snapshotFiles) Load(pb.Snapshot, rsm.ILoadable, rsm.IRecoverable) error { return nil }
