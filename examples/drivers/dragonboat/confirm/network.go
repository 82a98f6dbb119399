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

// A network is a transport in memory. It keeps the order of messages, and can lose them.
type network struct {
	handlers sync.Map
	isLost   atomic.Pointer[func(pb.Message) bool]
}

func (n *network) lose(isLost func(pb.Message) bool) { n.isLost.Store(&isLost) }
func (n *network) heal()                             { n.isLost.Store(nil) }

func (n *network) Create(host config.NodeHostConfig, handler raftio.MessageHandler, _ raftio.ChunkHandler) raftio.ITransport {
	n.handlers.Store(host.RaftAddress, handler)
	return n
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
