package main

import (
	"io"
	"log"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// A server is an application with one register.
type server struct {
	*raft.RawNode
	config  raft.Config
	storage *raft.MemoryStorage
	value   string
	// The values that reads have returned.
	reads []string
}

type cluster map[uint64]*server

// newCluster starts five servers. Those that are not voters wait to be added.
func newCluster(config raft.Config, voters ...uint64) cluster {
	config.ElectionTick, config.HeartbeatTick, config.MaxSizePerMsg, config.MaxInflightMsgs = 10, 1, 1<<20, 16
	config.Logger = &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}
	c := cluster{}
	for id := uint64(1); id <= 5; id++ {
		storage := raft.NewMemoryStorage()
		first := &pb.SnapshotMetadata{Index: new(uint64(1)), Term: new(uint64(1)), ConfState: &pb.ConfState{Voters: voters}}
		check(storage.ApplySnapshot(&pb.Snapshot{Metadata: first}))
		check(storage.SetHardState(&pb.HardState{Term: first.Term, Commit: first.Index}))
		config.ID, config.Storage = id, storage
		c[id] = &server{config: config, storage: storage}
		c[id].start()
	}
	return c
}

func (s *server) start() {
	raw, err := raft.NewRawNode(&s.config)
	check(err)
	s.RawNode, s.value = raw, ""
}

func (s *server) change(kind pb.ConfChangeType, id uint64) {
	check(s.ProposeConfChange(&pb.ConfChange{Type: &kind, NodeId: &id}))
}

// work handles one Ready, and returns its messages.
func (s *server) work() []*pb.Message {
	ready := s.Ready()
	if s.config.AsyncStorageWrites {
		return s.workAsync(ready.Messages)
	}
	s.store(ready.Entries, ready.HardState)
	s.apply(ready.CommittedEntries)
	// All committed entries are applied, so a leader has reached the index of each read.
	for range ready.ReadStates {
		s.reads = append(s.reads, s.value)
	}
	s.Advance(ready)
	return ready.Messages
}

func (s *server) store(entries []*pb.Entry, state *pb.HardState) {
	check(s.storage.Append(entries))
	if !raft.IsEmptyHardState(state) {
		check(s.storage.SetHardState(state))
	}
}

func (s *server) apply(entries []*pb.Entry) {
	for _, e := range entries {
		if e.GetType() == pb.EntryConfChange {
			change := &pb.ConfChange{}
			check(proto.Unmarshal(e.GetData(), change))
			s.ApplyConfChange(change)
		} else if len(e.GetData()) > 0 {
			s.value = string(e.GetData())
		}
	}
}

// run lets these servers work until they are quiet. It returns their messages to all others, which it does not deliver.
func (c cluster) run(ids ...uint64) (undelivered []*pb.Message) {
	for {
		at := slices.IndexFunc(ids, func(id uint64) bool { return c[id].HasReady() })
		if at < 0 {
			return undelivered
		}
		for _, m := range c[ids[at]].work() {
			if slices.Contains(ids, m.GetTo()) {
				c[m.GetTo()].Step(m)
			} else {
				undelivered = append(undelivered, m)
			}
		}
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
