// A dscheck driver for dragonboat.
//
// Three layers of the library run unchanged: the Raft core (internal/raft), the layer that applies entries and accepts
// or rejects membership changes (internal/rsm), and the LogReader (internal/logdb).
// The driver replaces NodeHost with its worker goroutines and request queues, the transport, the Pebble database and the
// snapshot files. So it cannot find a bug in those, nor one that needs a state machine that lags behind the log.
//
// This file turns commands into calls, and handles each Update.
package main

import (
	"cmp"
	"flag"
	"slices"

	"github.com/lni/dragonboat/v3/config"
	"github.com/lni/dragonboat/v3/internal/logdb"
	"github.com/lni/dragonboat/v3/internal/raft"
	pb "github.com/lni/dragonboat/v3/raftpb"
)

var (
	checkQuorum = flag.Bool("check-quorum", false, "set Config.CheckQuorum")
	saveFirst   = flag.Bool("save-first", false, "send entries only after they are saved, unlike NodeHost")
)

const (
	clusterID     = 1
	electionTicks = 50
)

func describe() hello {
	return hello{
		Protocol: 1,
		Library:  versionOf("github.com/lni/dragonboat/v3"),
		Inputs: []string{"timeout", "heartbeat", "lease", "propose", "read", "restart", "crashAfter", "snapshot",
			"add", "addLearner", "remove", "transfer", "disconnect"},
		Timers:  map[string]string{"lease": "any"},
		Members: true,
	}
}

type node struct {
	id, nodes uint64
	// A node outside the cluster waits for its first message, which says whether it was added as an observer.
	hasJoined, isObserver bool
	disk                  *disk
	reader                *logdb.LogReader
	peer                  *raft.Peer
	machine               *machine
	// The messages and outputs since the last answer.
	sent    []message
	outputs []output
}

func newNode(id, nodes uint64, first members) *node {
	n := &node{id: id, nodes: nodes, isObserver: slices.Contains(first.Learners, id), disk: &disk{}}
	if n.hasJoined = n.isObserver || slices.Contains(first.Voters, id); n.hasJoined {
		n.disk.bootstrap(first)
	}
	n.start()
	return n
}

// start creates the library's layers from the disk alone.
func (n *node) start() {
	settings := config.Config{
		ClusterID: clusterID, NodeID: n.id, IsObserver: n.isObserver,
		ElectionRTT: electionTicks, HeartbeatRTT: 1, CheckQuorum: *checkQuorum,
	}
	n.reader = n.disk.open(n.id)
	n.peer = raft.Launch(settings, n.reader, nil, nil, false, pb.IsEmptyState(n.disk.state))
	n.machine = newMachine(settings, n.peer)
	n.machine.restore(n.disk.snapshot)
	n.finishWork(nil)
}

func (n *node) handle(c command) {
	defer n.restartAfterPowerFailure()
	switch {
	case c.Input == "restart":
		n.start()
	case n.machine.isRemoved:
		// NodeHost stops a node that has applied its own removal.
	case c.Do == "deliver":
		n.deliver(c.Message.Wire)
	default:
		n.input(c.Input, c.Argument)
		n.finishWork(nil)
	}
}

func (n *node) restartAfterPowerFailure() {
	if p := recover(); p == (powerFailure{}) {
		n.start()
		n.outputs = append(n.outputs, output{"restarted": true})
	} else if p != nil {
		panic(p)
	}
}

func (n *node) deliver(w wire) {
	if !n.hasJoined {
		n.hasJoined, n.isObserver = true, w.ToObserver
		writesLeft := n.disk.writesLeft
		n.start()
		n.disk.writesLeft = writesLeft
	}
	m, received := w.decode()
	n.peer.Handle(m)
	n.finishWork(received)
}

func (n *node) input(name string, argument uint64) {
	switch name {
	case "timeout":
		// The random timeout is below twice the configured one, so its value has no effect.
		n.passTicks(2 * electionTicks)
		n.peer.Tick()
	case "heartbeat":
		n.tickLeader()
	case "lease":
		// An election timeout passes. A follower may vote again. A leader checks its quorum, and ends a transfer.
		n.passTicks(electionTicks)
		n.tickLeader()
	case "propose":
		n.peer.ProposeEntries([]pb.Entry{writeEntry(argument)})
	case "read":
		n.peer.ReadIndex(pb.SystemCtx{Low: argument})
	case "crashAfter":
		n.disk.writesLeft = argument
	case "snapshot":
		n.compact()
	case "add", "addLearner", "remove":
		n.peer.ProposeConfigChange(change(name, argument), 0)
	case "transfer":
		n.peer.RequestLeaderTransfer(argument)
	case "disconnect":
		n.peer.ReportUnreachableNode(argument)
		n.peer.ReportSnapshotStatus(argument, true)
	}
}

// passTicks advances the election timer without firing it.
func (n *node) passTicks(count int) {
	for range count {
		n.peer.QuiescedTick()
	}
}

func (n *node) tickLeader() {
	if n.role() != "leader" {
		return
	}
	// The transport reports the end of each snapshot that it sends. Here, sending takes until the next tick.
	for i := range n.nodes {
		n.peer.ReportSnapshotStatus(i+1, false)
	}
	n.peer.Tick()
}

// compact replaces all applied entries with a snapshot.
func (n *node) compact() {
	if n.machine.GetLastApplied() > n.disk.snapshot.Record.Index {
		taken := n.machine.snapshot()
		check(n.reader.CreateSnapshot(taken.Record))
		check(n.reader.Compact(taken.Record.Index))
		n.disk.compact(taken)
	}
}

// finishWork handles updates until the library has nothing left to do. It keeps the order of engine.processSteps: a
// leader sends entries before it saves them. received is the snapshot that came with this command, if any.
func (n *node) finishWork(received *snapshot) {
	for !n.machine.isRemoved && n.peer.HasUpdate(true) {
		update := n.peer.GetUpdate(true, n.machine.GetLastApplied())
		n.send(update.Messages, true)
		n.disk.save(update, received)
		if !pb.IsEmptySnapshot(update.Snapshot) {
			check(n.reader.ApplySnapshot(update.Snapshot))
			n.machine.restore(*received)
			n.outputs = append(n.outputs, output{"installed": update.Snapshot.Index})
		}
		check(n.reader.Append(update.EntriesToSave))
		n.send(update.Messages, false)
		for _, read := range update.ReadyToReads {
			n.outputs = append(n.outputs, output{"read": read.SystemCtx.Low, "index": read.Index})
		}
		n.peer.Commit(update)
		n.machine.apply(update.CommittedEntries)
	}
}

func (n *node) send(messages []pb.Message, isBeforeSave bool) {
	for _, m := range messages {
		if isEarly := m.Type == pb.Replicate && !*saveFirst; isEarly == isBeforeSave {
			n.sent = append(n.sent, n.encode(m))
		}
	}
}

// answer gives no digest, so an exhaustive search identifies the node by its history.
func (n *node) answer(_ bool) result {
	// The library takes the receivers from a map, in random order.
	slices.SortStableFunc(n.sent, func(a, b message) int { return cmp.Compare(a.To, b.To) })
	r := result{View: n.view(), Sent: n.sent, Outputs: n.outputs}
	n.sent, n.outputs = nil, nil
	return r
}
