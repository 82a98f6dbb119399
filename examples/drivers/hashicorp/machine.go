// The state machine. It keeps all applied entries, so that the view can show a compacted log.

package main

import (
	"encoding/json"
	"io"
	"slices"
	"strconv"

	"github.com/hashicorp/raft"
)

type entry struct {
	Term  uint64 `json:"term"`
	Value *int   `json:"value"`
}

func entryOf(stored *raft.Log) entry {
	if stored.Type != raft.LogCommand {
		return entry{Term: stored.Term}
	}
	value := must(strconv.Atoi(string(stored.Data)))
	return entry{Term: stored.Term, Value: &value}
}

type machine struct {
	logs    raft.LogStore
	applied []entry
	// The entries of the snapshot that the library took or restored last.
	inSnapshot []entry
	onRestore  func(index int)
}

func (m *machine) Apply(command *raft.Log) any {
	m.skipTo(command.Index - 1)
	m.applied = append(m.applied, entryOf(command))
	return nil
}

func (m *machine) StoreConfiguration(index uint64, _ raft.Configuration) {
	m.skipTo(index)
}

// skipTo records the library's own entries, which Apply does not get.
func (m *machine) skipTo(last uint64) {
	for index := uint64(len(m.applied) + 1); index <= last; index++ {
		var stored raft.Log
		if err := m.logs.GetLog(index, &stored); err != nil {
			panic(err)
		}
		m.applied = append(m.applied, entry{Term: stored.Term})
	}
}

func (m *machine) Restore(source io.ReadCloser) error {
	var entries []entry
	if err := json.NewDecoder(source).Decode(&entries); err != nil {
		return err
	}
	m.applied, m.inSnapshot = slices.Clone(entries), entries
	if m.onRestore != nil {
		m.onRestore(len(entries))
	}
	return nil
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	return machineSnapshot{machine: m, entries: slices.Clone(m.applied)}, nil
}

type machineSnapshot struct {
	machine *machine
	entries []entry
}

func (s machineSnapshot) Persist(sink raft.SnapshotSink) error {
	s.machine.inSnapshot = s.entries
	return json.NewEncoder(sink).Encode(s.entries)
}

func (machineSnapshot) Release() {}
