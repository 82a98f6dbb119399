// The library's three stores, in memory. Each write is atomic and durable when it returns.

package main

import (
	"bytes"
	"cmp"
	"io"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/hashicorp/raft"
)

type disk struct {
	values    map[string][]byte
	numbers   map[string]uint64
	logs      map[uint64]raft.Log
	snapshots []*snapshotFile
	// If positive, the node crashes after this number of writes.
	writesLeft int
	// The content at the moment of the crash, or nil. The library runs on, but its later work is discarded.
	atCrash      *disk
	beforeAppend func()
}

func newDisk() *disk {
	return &disk{
		values:       map[string][]byte{},
		numbers:      map[string]uint64{},
		logs:         map[uint64]raft.Log{},
		beforeAppend: func() {},
	}
}

func (d *disk) crash() {
	if d.atCrash != nil {
		return
	}
	d.atCrash = &disk{
		values:    maps.Clone(d.values),
		numbers:   maps.Clone(d.numbers),
		logs:      maps.Clone(d.logs),
		snapshots: slices.Clone(d.snapshots),
	}
}

func (d *disk) countWrite() {
	d.writesLeft--
	if d.writesLeft == 0 {
		d.crash()
	}
}

// raft.StableStore

func (d *disk) Get(key []byte) ([]byte, error)       { return d.values[string(key)], nil }
func (d *disk) GetUint64(key []byte) (uint64, error) { return d.numbers[string(key)], nil }

func (d *disk) Set(key, value []byte) error {
	d.values[string(key)] = value
	d.countWrite()
	return nil
}

func (d *disk) SetUint64(key []byte, value uint64) error {
	d.numbers[string(key)] = value
	d.countWrite()
	return nil
}

// The library stores a vote under these two keys, in this order.
const voteTermKey, voteCandidateKey = "LastVoteTerm", "LastVoteCand"

// A candidateFirst store swaps those two writes.
type candidateFirst struct {
	*disk
	voteTerm uint64
}

func (c *candidateFirst) SetUint64(key []byte, value uint64) error {
	if string(key) != voteTermKey {
		return c.disk.SetUint64(key, value)
	}
	c.voteTerm = value
	return nil
}

func (c *candidateFirst) Set(key, value []byte) error {
	if err := c.disk.Set(key, value); err != nil || string(key) != voteCandidateKey {
		return err
	}
	return c.disk.SetUint64([]byte(voteTermKey), c.voteTerm)
}

// voteIn returns the node that has the vote of this term, as the library reads it from the disk; 0 for none.
func (d *disk) voteIn(term uint64) int {
	candidate := d.values[voteCandidateKey]
	if candidate == nil || d.numbers[voteTermKey] != term {
		return 0
	}
	return numberOf(raft.ServerID(candidate))
}

// raft.LogStore

func (d *disk) FirstIndex() (first uint64, _ error) {
	for index := range d.logs {
		if first == 0 || index < first {
			first = index
		}
	}
	return first, nil
}

func (d *disk) LastIndex() (last uint64, _ error) {
	for index := range d.logs {
		last = max(last, index)
	}
	return last, nil
}

func (d *disk) GetLog(index uint64, into *raft.Log) error {
	stored, exists := d.logs[index]
	if !exists {
		return raft.ErrLogNotFound
	}
	*into = stored
	return nil
}

func (d *disk) StoreLog(one *raft.Log) error { return d.StoreLogs([]*raft.Log{one}) }

func (d *disk) StoreLogs(all []*raft.Log) error {
	d.beforeAppend()
	for _, one := range all {
		stored := *one
		stored.AppendedAt = time.Time{} // Only metrics use it, and a reset does not set the clock back.
		d.logs[stored.Index] = stored
	}
	d.countWrite()
	return nil
}

func (d *disk) DeleteRange(first, last uint64) error {
	for index := first; index <= last; index++ {
		delete(d.logs, index)
	}
	d.countWrite()
	return nil
}

// raft.SnapshotStore

type snapshotFile struct {
	bytes.Buffer
	meta raft.SnapshotMeta
	disk *disk
}

func (d *disk) Create(version raft.SnapshotVersion, index, term uint64,
	members raft.Configuration, membersIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	return &snapshotFile{disk: d, meta: raft.SnapshotMeta{
		ID:                 strconv.Itoa(len(d.snapshots)),
		Version:            version,
		Index:              index,
		Term:               term,
		Configuration:      members,
		ConfigurationIndex: membersIndex,
	}}, nil
}

func (f *snapshotFile) ID() string    { return f.meta.ID }
func (f *snapshotFile) Cancel() error { return nil }

func (f *snapshotFile) Close() error {
	f.meta.Size = int64(f.Len())
	f.disk.snapshots = append(f.disk.snapshots, f)
	f.disk.countWrite()
	return nil
}

// List returns the highest index first, as the interface demands.
func (d *disk) List() (all []*raft.SnapshotMeta, _ error) {
	for _, file := range slices.Backward(d.snapshots) {
		all = append(all, &file.meta)
	}
	slices.SortStableFunc(all, func(a, b *raft.SnapshotMeta) int { return cmp.Compare(b.Index, a.Index) })
	return all, nil
}

func (d *disk) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	file := d.snapshots[must(strconv.Atoi(id))]
	return &file.meta, io.NopCloser(bytes.NewReader(file.Bytes())), nil
}
