package confirm

import (
	"bytes"
	"runtime/debug"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// slowStore takes a moment for each write of entries, as a disk does.
type slowStore struct {
	*raft.InmemStore
	isWriting atomic.Bool
}

func (s *slowStore) StoreLogs(entries []*raft.Log) error {
	s.isWriting.Store(true)
	defer s.isWriting.Store(false)
	time.Sleep(time.Millisecond)
	return s.InmemStore.StoreLogs(entries)
}

func TestLateCommitIndexAppliesAnUncommittedWrite(t *testing.T) {
	// The replicators run side by side, so the pause may hit the one for the other follower.
	for _, pauses := range []bool{false, true} {
		harmed := 0
		for range 20 {
			synctest.Test(t, func(t *testing.T) {
				if appliesUncommittedWrite(t, pauses) {
					harmed++
				}
			})
		}
		if (harmed > 0) != pauses {
			t.Fatalf("with pauses %t, %d of 20 clusters applied the uncommitted write", pauses, harmed)
		}
	}
}

// Server 0 accepts a write while it is cut off. Then server 1 is elected, and one of its replicators may pause.
func appliesUncommittedWrite(t *testing.T, pauses bool) bool {
	c := newCluster(t, setup{voters: 3, hasSlowDisks: true})
	c.separate(0)
	c.submit(0, uncommitted, 1)
	time.Sleep(10 * time.Second)
	c.separate()

	next := c.servers[1]
	var hasPaused atomic.Bool
	next.link.onEncodePeer.Store(func() {
		if pauses && next.disk.isWriting.Load() && isReplicator() && !hasPaused.Swap(true) {
			time.Sleep(50 * time.Millisecond)
		}
	})
	c.elect(1)
	time.Sleep(time.Second)
	return c.servers[0].state.hasAppliedUncommitted.Load()
}

// isReplicator tells the goroutines that send entries from those that send heartbeats.
func isReplicator() bool {
	return bytes.Contains(debug.Stack(), []byte("replicateTo"))
}
