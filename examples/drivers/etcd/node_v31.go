//go:build v31

// A smaller driver for etcd 3.1, with fixed members and no snapshots. That version has no Ready.MustSync, so every write
// is synced.
package main

import (
	"io"
	"log"
	"math"
	"reflect"

	"github.com/coreos/etcd/raft"
	pb "github.com/coreos/etcd/raft/raftpb"
)

func describe() hello {
	inputs := []string{"timeout", "heartbeat", "propose", "read", "restart"}
	return hello{Protocol: 1, Library: versionOf("github.com/coreos/etcd"), Inputs: inputs}
}

var quiet = &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}

// A disk names the voters itself, so that the log starts empty.
type disk struct {
	*raft.MemoryStorage
	voters []uint64
}

func (d disk) InitialState() (pb.HardState, pb.ConfState, error) {
	hard, _, err := d.MemoryStorage.InitialState()
	return hard, pb.ConfState{Nodes: d.voters}, err
}

type node struct {
	id   uint64
	disk disk
	raw  *raft.RawNode
}

func newNode(id, _ uint64, first members) *node {
	n := &node{id: id, disk: disk{raft.NewMemoryStorage(), first.Voters}}
	n.start()
	return n
}

// start creates the library's node from the disk alone. One tick is one heartbeat, and no tick starts an election.
func (n *node) start() {
	n.raw = must(raft.NewRawNode(&raft.Config{ID: n.id, Storage: n.disk, ElectionTick: 1 << 30, HeartbeatTick: 1,
		MaxSizePerMsg: 1, MaxInflightMsgs: 4, Logger: quiet}, nil))
	// This version takes an empty log for a new node, and resets its term and vote. An application's log starts with
	// the first members, but ours starts empty. So the driver puts both values back.
	if hard, _, _ := n.disk.InitialState(); must(n.disk.LastIndex()) == 0 && !raft.IsEmptyHardState(hard) {
		private := reflect.ValueOf(n.raw).Elem().FieldByName("raft")
		core := reflect.NewAt(private.Type().Elem(), private.UnsafePointer()).Elem()
		core.FieldByName("Term").SetUint(hard.Term)
		core.FieldByName("Vote").SetUint(hard.Vote)
	}
}

func (n *node) handle(c command) {
	switch {
	case c.Do == "deliver":
		var m pb.Message
		check(m.Unmarshal(c.Message.Wire))
		n.raw.Step(m)
	case c.Input == "timeout":
		n.raw.Campaign()
	case c.Input == "heartbeat":
		n.raw.Tick()
	case c.Input == "propose":
		n.raw.Propose(encode(c.Argument))
	case c.Input == "read":
		n.raw.ReadIndex(encode(c.Argument))
	case c.Input == "restart":
		n.start()
	}
}

func (n *node) answer(wantsDigest bool) (r result) {
	n.finishWork(&r)
	r.View = n.view()
	if wantsDigest {
		r.Digest = digest(n.raw)
	}
	return r
}

// finishWork writes to the disk and collects messages until the library has nothing left to do.
func (n *node) finishWork(r *result) {
	for n.raw.HasReady() {
		ready := n.raw.Ready()
		check(n.disk.Append(ready.Entries))
		if !raft.IsEmptyHardState(ready.HardState) {
			n.disk.SetHardState(ready.HardState)
		}
		for _, m := range ready.Messages {
			r.Sent = append(r.Sent, message{m.To, m.Type.String(), m.Term, m.Index,
				entries(m.Entries), m.Commit, m.Reject, must(m.Marshal())})
		}
		for _, read := range ready.ReadStates {
			r.Outputs = append(r.Outputs, output{"read": decode(read.RequestCtx), "index": read.Index})
		}
		n.raw.Advance(ready)
	}
}

func (n *node) view() view {
	var stored []pb.Entry
	if last := must(n.disk.LastIndex()); last > 0 {
		stored = must(n.disk.Entries(1, last+1, math.MaxUint64))
	}
	status := n.raw.Status()
	return view{Term: status.Term, Role: roleName(status.RaftState), Log: entries(stored), Commit: status.Commit}
}

func entries(stored []pb.Entry) []entry {
	shown := []entry{}
	for _, e := range stored {
		shown = append(shown, entry{e.Term, decode(e.Data)})
	}
	return shown
}
