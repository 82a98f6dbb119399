//go:build with_tla

package main

import (
	"errors"
	"math/rand"
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

const (
	nodeCount    = 5
	founderCount = 3
)

type options struct {
	calm    bool
	mistake string
}

// cluster is the world around the nodes: clients, timers, an operator, crashes, and a network that reorders and splits.
type cluster struct {
	options
	random *rand.Rand
	nodes  []*node
	wire   []*raftpb.Message
	sides  int // one bit for each node: its side of the partition
}

func newCluster(seed int64, trace *tracer, options options) *cluster {
	c := &cluster{options: options, random: rand.New(rand.NewSource(seed))}
	var founders []raft.Peer
	for id := uint64(1); id <= founderCount; id++ {
		founders = append(founders, raft.Peer{ID: id})
	}
	send := func(messages []*raftpb.Message) { c.wire = append(c.wire, messages...) }
	for id := uint64(1); id <= founderCount || (id <= nodeCount && !c.calm); id++ {
		n := &node{id: id, trace: trace, mistake: c.mistake, send: send, disk: raft.NewMemoryStorage()}
		n.start()
		if id <= founderCount {
			check(n.raw.Bootstrap(founders))
		}
		c.nodes = append(c.nodes, n)
	}
	for _, n := range c.nodes {
		n.handleReady(func() bool { return false })
	}
	return c
}

func (c *cluster) oneIn(count int) bool { return c.random.Intn(count) == 0 }

func (c *cluster) anyNode() *node { return c.nodes[c.random.Intn(len(c.nodes))] }

func isLeader(n *node) bool { return n.raw.BasicStatus().RaftState == raft.StateLeader }

// step gives one node one input. Now and then its Ready waits for the next input, as in a busy server.
func (c *cluster) step() {
	n := c.anyNode()
	switch dice := c.random.Intn(100); {
	case dice < 60:
		if len(c.wire) > 0 {
			n = c.deliver()
		}
	case dice < 68:
		allowRefusal(n.raw.Propose([]byte("x")))
	case dice < 82:
		n.raw.Tick()
	case dice < 90:
		if c.oneIn(20) || !slices.ContainsFunc(c.nodes, isLeader) {
			check(n.raw.Campaign())
		}
	case dice < 92:
		c.sides = 0
		if c.oneIn(3) {
			c.sides = c.random.Intn(1 << nodeCount)
		}
	case c.calm:
	case dice < 95:
		n.compact()
	case dice < 99:
		c.changeMembers(n)
	case c.oneIn(3):
		n.start()
	}
	if !c.oneIn(5) {
		n.handleReady(func() bool { return !c.calm && c.oneIn(600) })
	}
}

// deliver picks a message, usually one of the oldest, and returns its receiver. A partition drops the message.
func (c *cluster) deliver() *node {
	at := c.random.Intn(len(c.wire))
	if !c.oneIn(5) {
		at %= 3
	}
	message := c.wire[at]
	c.wire = slices.Delete(c.wire, at, at+1)
	from, to := c.nodes[message.GetFrom()-1], c.nodes[message.GetTo()-1]
	status := raft.SnapshotFailure
	if c.sides>>(from.id-1)&1 == c.sides>>(to.id-1)&1 {
		status = raft.SnapshotFinish
		allowRefusal(to.raw.Step(message))
	}
	if message.GetType() == raftpb.MsgSnap {
		from.raw.ReportSnapshot(to.id, status)
	}
	return to
}

// changeMembers asks a leader to add a node, or to remove one, which may be the leader.
func (c *cluster) changeMembers(n *node) {
	id, voters, kind := c.anyNode().id, n.conf.GetVoters(), raftpb.ConfChangeAddNode
	if slices.Contains(voters, id) {
		kind = raftpb.ConfChangeRemoveNode
	}
	if isLeader(n) && (kind == raftpb.ConfChangeAddNode || len(voters) > 2) {
		allowRefusal(n.raw.ProposeConfChange(&raftpb.ConfChange{Type: &kind, NodeId: &id}))
	}
}

// allowRefusal ignores two expected errors: a proposal without a leader, and a response from a removed node.
func allowRefusal(err error) {
	if !errors.Is(err, raft.ErrProposalDropped) && !errors.Is(err, raft.ErrStepPeerNotFound) {
		check(err)
	}
}
