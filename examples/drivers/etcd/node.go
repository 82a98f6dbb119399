//go:build !v31

// A dscheck driver for etcd's Raft library. It runs a RawNode, and takes the place of the application around it.
// This file turns commands into calls, and handles each Ready.
package main

import (
	"io"
	"log"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// Only a leader gets Tick, so the library's random election timeout has no effect.
const electionTicks = 1000

var quiet = &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}

func describe() hello {
	return hello{
		Protocol: 1,
		Library:  versionOf("go.etcd.io/raft/v3"),
		Inputs: []string{"timeout", "heartbeat", "lease", "propose", "read", "restart", "crashAfter", "snapshot",
			"add", "addLearner", "remove", "transfer", "unreachable"},
		Timers:  map[string]string{"lease": "any", "unreachable": "leader"},
		Members: true,
	}
}

type node struct {
	id, nodes uint64
	disk      *disk
	raw       *raft.RawNode
	machine   machine
	// The asynchronous writes that have not reached the disk.
	writes []*pb.Message
	// The messages and outputs since the last answer.
	sent    []message
	outputs []output
}

func newNode(id, nodes uint64, first members) *node {
	n := &node{id: id, nodes: nodes, disk: newDisk(first)}
	n.start()
	return n
}

// start creates the library's node and the state machine from the synced part of the disk.
func (n *node) start() {
	n.disk.dropUnsynced()
	n.writes = nil
	n.machine = machineFrom(must(n.disk.Snapshot()))
	messageBytesMax := uint64(1)
	if batchingNodes.has(n.id) {
		messageBytesMax = 1 << 20
	}
	n.raw = must(raft.NewRawNode(&raft.Config{
		ID: n.id, Storage: n.disk, Logger: quiet,
		ElectionTick: electionTicks, HeartbeatTick: 1,
		MaxSizePerMsg: messageBytesMax, MaxCommittedSizePerReady: 1 << 20, MaxInflightMsgs: 4,
		PreVote: *preVote, CheckQuorum: *checkQuorum, StepDownOnRemoval: *stepDown,
		AsyncStorageWrites: asyncNodes.has(n.id),
	}))
	n.finishWork()
}

func (n *node) handle(c command) {
	defer n.restartAfterPowerFailure()
	switch {
	case c.Do == "deliver" && c.Message.Type == diskWrite:
		n.finishWrite()
	case c.Do == "deliver":
		m := &pb.Message{}
		check(proto.Unmarshal(c.Message.Wire, m))
		n.raw.Step(m)
	case c.Do == "input":
		n.input(c.Input, c.Argument)
	}
	n.finishWork()
}

func (n *node) restartAfterPowerFailure() {
	if p := recover(); p == (powerFailure{}) {
		n.start()
		n.outputs = append(n.outputs, output{"restarted": true})
	} else if p != nil {
		panic(p)
	}
}

// input ignores the library's errors: they only say that it refused the request.
func (n *node) input(name string, argument uint64) {
	switch name {
	case "timeout":
		n.raw.Campaign()
	case "heartbeat":
		n.tickLeader()
	case "lease":
		// An election timeout passes. A follower may vote again. A leader checks its quorum, and ends a transfer.
		for range electionTicks {
			n.raw.TickQuiesced()
		}
		n.tickLeader()
	case "propose":
		n.raw.Propose(encode(argument))
	case "read":
		n.raw.ReadIndex(encode(argument))
	case "restart":
		n.start()
	case "crashAfter":
		n.disk.writesLeft = argument
	case "snapshot":
		n.compact()
	case "add", "addLearner", "remove":
		n.raw.ProposeConfChange(&pb.ConfChange{Type: changeTypes[name].Enum(), NodeId: &argument})
	case "transfer":
		n.raw.TransferLeader(argument)
	case "unreachable":
		// The standard input "disconnect" would make every restart lose the messages in flight. The library allows any delay.
		for i := range n.nodes {
			if i+1 != n.id {
				n.raw.ReportUnreachable(i + 1)
				n.raw.ReportSnapshot(i+1, raft.SnapshotFailure)
			}
		}
	}
}

func (n *node) tickLeader() {
	if n.raw.BasicStatus().RaftState != raft.StateLeader {
		return
	}
	// The application must report the end of each snapshot that it sends. Here, sending takes until the next tick.
	for i := range n.nodes {
		n.raw.ReportSnapshot(i+1, raft.SnapshotFinish)
	}
	n.raw.Tick()
}

// finishWork stores, sends and applies until the library has nothing left to do, or waits for the disk.
func (n *node) finishWork() {
	for n.raw.HasReady() {
		ready := n.raw.Ready()
		if asyncNodes.has(n.id) {
			n.dispatch(ready.Messages)
			n.answerReads(ready.ReadStates)
		} else {
			n.handleInOrder(ready)
		}
	}
	// A node refuses a snapshot that does not list it, so a new member needs a new snapshot.
	if n.disk.snapshotLacksMember(n.machine.configuration) {
		n.compact()
	}
}

func (n *node) handleInOrder(ready raft.Ready) {
	n.disk.save(ready)
	for _, m := range ready.Messages {
		n.send(m)
	}
	n.install(ready.Snapshot)
	n.apply(ready.CommittedEntries)
	n.answerReads(ready.ReadStates)
	n.raw.Advance(ready)
}

func (n *node) send(m *pb.Message) {
	n.sent = append(n.sent, shownMessage(m))
}

func (n *node) install(snapshot *pb.Snapshot) {
	if !raft.IsEmptySnap(snapshot) {
		n.machine = machineFrom(snapshot)
		n.outputs = append(n.outputs, output{"installed": len(n.machine.Applied)})
	}
}

func (n *node) apply(entries []*pb.Entry) {
	for _, e := range entries {
		n.machine.apply(e, n.raw)
	}
}

func (n *node) answerReads(reads []raft.ReadState) {
	for _, read := range reads {
		n.outputs = append(n.outputs, output{"read": decode(read.RequestCtx), "index": read.Index})
	}
}

// compact does nothing while a write is waiting. The library cannot start from a snapshot beyond the stored commit index.
func (n *node) compact() {
	if len(n.writes) == 0 {
		n.disk.compact(&n.machine)
	}
}

func (n *node) answer(wantsDigest bool) result {
	r := result{View: n.view(), Sent: n.sent, Outputs: n.outputs}
	n.sent, n.outputs = nil, nil
	if wantsDigest {
		// The RawNode refers to the disk.
		r.Digest = digest([]any{n.raw, n.machine, n.writes})
	}
	return r
}
