package main

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/lni/dragonboat/v3/config"
	"github.com/lni/dragonboat/v3/raftio"
	pb "github.com/lni/dragonboat/v3/raftpb"
)

// A network is a transport in memory. It can lose messages, and deliver one late.
type network struct {
	// Both map an address to its handler. A host panics if it gets a message while NewNodeHost still builds it.
	starting, handlers sync.Map
	isLost             atomic.Pointer[func(pb.Message) bool]
}

func (n *network) lose(isLost func(pb.Message) bool) { n.isLost.Store(&isLost) }
func (n *network) heal()                             { n.isLost.Store(nil) }

// awaitMessage returns the next message that fits. From now on, the network loses the messages that isLost selects.
func (n *network) awaitMessage(fits, isLost func(pb.Message) bool) pb.Message {
	var found atomic.Pointer[pb.Message]
	n.lose(func(m pb.Message) bool {
		if fits(m) {
			found.CompareAndSwap(nil, &m)
		}
		return isLost(m)
	})
	await(func() bool { return found.Load() != nil })
	return *found.Load()
}

// deliverLate delivers a message that was held back.
func (n *network) deliverLate(m pb.Message) {
	handler, _ := n.handlers.Load(address(m.To))
	batch := pb.MessageBatch{Requests: []pb.Message{m}, DeploymentId: 1, BinVer: raftio.TransportBinVersion}
	handler.(raftio.MessageHandler)(batch)
}

func (n *network) Create(host config.NodeHostConfig, handler raftio.MessageHandler, _ raftio.ChunkHandler) raftio.ITransport {
	n.starting.Store(host.RaftAddress, handler)
	return n
}

// connect lets a host receive messages.
func (n *network) connect(address string) {
	handler, _ := n.starting.LoadAndDelete(address)
	n.handlers.Store(address, handler)
}

func (n *network) Validate(string) bool { return true }
func (n *network) Name() string         { return "memory" }
func (n *network) Start() error         { return nil }
func (n *network) Stop()                {}

func (n *network) GetConnection(_ context.Context, target string) (raftio.IConnection, error) {
	return connection{n, target}, nil
}

func (n *network) GetSnapshotConnection(context.Context, string) (raftio.ISnapshotConnection, error) {
	return nil, errors.New("this program takes no snapshots")
}

type connection struct {
	network *network
	target  string
}

func (connection) Close() {}

func (c connection) SendMessageBatch(batch pb.MessageBatch) error {
	var copied pb.MessageBatch
	check(copied.Unmarshal(must(batch.Marshal())))
	if isLost := c.network.isLost.Load(); isLost != nil {
		copied.Requests = slices.DeleteFunc(copied.Requests, *isLost)
	}
	if handler, exists := c.network.handlers.Load(c.target); exists {
		handler.(raftio.MessageHandler)(copied)
	}
	return nil
}
