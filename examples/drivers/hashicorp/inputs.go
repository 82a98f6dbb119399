// The inputs. A call that may block runs in its own goroutine, and may finish during a later command.

package main

import (
	"fmt"
	"strconv"
	"time"
)

var inputs = map[string]func(n *node, argument int){
	"timeout": func(n *node, _ int) {
		time.Sleep(n.config.HeartbeatTimeout) // A follower also compares the clock with its last contact.
		n.timers.fire("runFollower", "runCandidate")
	},
	// Heartbeats carry no commit index, so this also fires the timers for replication and for retries.
	"heartbeat": func(n *node, _ int) {
		wake(&n.stall.replicator)
		n.timers.fire("heartbeat", "replicate", "replicateTo")
	},
	"stall": func(n *node, _ int) { n.stall.isArmed = true },
	// The leader steps down unless a majority has answered since the previous check.
	"lease": func(n *node, _ int) {
		time.Sleep(n.config.LeaderLeaseTimeout)
		n.timers.fire("leaderLoop")
	},
	"transferTimeout": func(n *node, _ int) { n.timers.fire("leaderLoop.func") },
	// All open calls fail, but their requests may still arrive.
	"callTimeout": func(n *node, _ int) { n.transport.failCalls(everyPeer) },

	"propose":  func(n *node, value int) { go n.propose(value) },
	"read":     func(n *node, number int) { go n.read(number) },
	"snapshot": func(n *node, _ int) { go n.raft.Snapshot() },
	"add": func(n *node, peer int) {
		n.changeMembers(func() { n.raft.AddVoter(idOf(peer), addressOf(peer), 0, time.Second) })
	},
	"addLearner": func(n *node, peer int) {
		n.changeMembers(func() { n.raft.AddNonvoter(idOf(peer), addressOf(peer), 0, time.Second) })
	},
	"remove": func(n *node, peer int) {
		n.changeMembers(func() { n.raft.RemoveServer(idOf(peer), 0, time.Second) })
	},
	"transfer": func(n *node, peer int) { go n.raft.LeadershipTransferToServer(idOf(peer), addressOf(peer)) },

	"disconnect": func(n *node, peer int) { n.transport.failCalls(peer) },
	"restart":    func(n *node, _ int) { n.restart() },
	"crashAfter": func(n *node, writes int) { n.disk.writesLeft = writes },
}

func (n *node) input(name string, argument int) error {
	handle, isKnown := inputs[name]
	if !isKnown {
		return fmt.Errorf("unknown input %q", name)
	}
	handle(n, argument)
	return nil
}

// changeMembers lets the request time out unless the leader accepts it at once. Queued requests could take effect
// together in one step, and dscheck would not see the configurations between them.
func (n *node) changeMembers(request func()) {
	go request()
	settle()
	n.timers.fire("requestConfigChange")
}

func (n *node) propose(value int) {
	if n.raft.Apply([]byte(strconv.Itoa(value)), 0).Error() == nil {
		n.output(object{"write": value})
	}
}

// read follows section 6.4 of Ongaro's dissertation: the leader must have committed an entry of its own term.
// It notes its commit index, and then verifies that it still leads.
func (n *node) read(number int) {
	index := n.raft.CommitIndex()
	if index == 0 || n.log()[index-1].Term != n.raft.CurrentTerm() {
		return
	}
	if n.options.freshReads {
		n.transport.lastStaleCall = n.transport.lastCall
	}
	if n.raft.VerifyLeader().Error() == nil {
		n.output(object{"read": number, "index": index})
	}
}
