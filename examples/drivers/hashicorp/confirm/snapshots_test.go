package confirm

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

var trailingLogs = raft.DefaultConfig().TrailingLogs

func TestOlderSnapshotUndoesAppliedWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, setup{voters: 3})
		c.submit(0, "old", trailingLogs)
		c.write(0, "old")
		check(t, c.servers[1].Snapshot().Error())
		c.write(0, "new")

		// Server 0 compacts all its committed entries, so it cannot match any entry of the next leader.
		c.separate(0)
		c.submit(0, uncommitted, trailingLogs+1)
		check(t, c.servers[0].Snapshot().Error())
		c.elect(1)
		c.separate()
		c.await("server 0 to return to the old value", func() bool { return c.servers[0].state.value.Load() == "old" })
	})
}

func TestConflictingEntriesMakeSnapshotsRepeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, setup{voters: 3})
		c.separate(0)
		c.submit(0, uncommitted, trailingLogs+10)
		c.elect(1)
		c.submit(1, "new", trailingLogs)
		c.write(1, "new")
		check(t, c.servers[1].Snapshot().Error())
		c.write(1, "newest")
		c.separate()
		c.await("three snapshots", func() bool { return c.servers[0].state.restores.Load() >= 3 })
		if c.servers[0].state.value.Load() == "newest" {
			t.Fail()
		}
	})
}

func TestConflictingEntryUnderASnapshotIsReplicated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, setup{voters: 5})
		c.separate(0)
		c.submit(0, uncommitted, 100)
		time.Sleep(time.Second)

		// Server 4 hears nothing from the next leader. Server 0 gets a snapshot, and keeps its own entries below it.
		c.separate(0, 4)
		c.elect(1)
		c.submit(1, "new", trailingLogs)
		c.write(1, "new")
		check(t, c.servers[1].Snapshot().Error())
		c.separate(4)
		c.write(1, "newest")
		c.await("server 0 to catch up", func() bool { return c.servers[0].state.value.Load() == "newest" })

		c.separate(1)
		c.elect(0)
		c.await("server 4 to apply the entry", c.servers[4].state.hasAppliedUncommitted.Load)
		if c.servers[1].state.hasAppliedUncommitted.Load() {
			t.Fatal("the entry was committed after all")
		}
	})
}
