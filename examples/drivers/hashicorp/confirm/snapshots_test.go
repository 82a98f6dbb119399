package confirm

import (
	"os"
	"os/exec"
	"strings"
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

func TestSnapshotUndoesALaterMembershipChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, setup{voters: 4})
		leader, follower := c.servers[0], c.servers[2]
		voterCount := func(s *server) int { return len(s.GetConfiguration().Configuration().Servers) }
		leader.link.losesAnswersOf.Store("2")
		c.write(0, "new")

		// While the leader writes a snapshot, it removes a voter and accepts many writes.
		leader.state.persistsSlowly.Store(true)
		snapshot := leader.Snapshot()
		time.Sleep(time.Second)
		check(t, leader.RemoveServer("3", 0, 0).Error())
		c.await("the follower to store the removal", func() bool { return voterCount(follower) == 3 })
		c.submit(0, "new", trailingLogs)
		c.write(0, "new")
		leader.state.persistsSlowly.Store(false)
		check(t, snapshot.Error())

		c.await("the snapshot", func() bool { return follower.state.restores.Load() > 0 })
		leader.link.losesAnswersOf.Store("")
		c.write(0, "newest")
		c.await("the follower to catch up", func() bool { return follower.state.value.Load() == "newest" })
		if voterCount(leader) != 3 || voterCount(follower) != 4 {
			t.Fatalf("the leader has %d voters, and the follower %d", voterCount(leader), voterCount(follower))
		}
	})
}

// The panic is in a goroutine of the library, so the cluster runs in another process.
func TestOlderSnapshotEndsInAPanic(t *testing.T) {
	if os.Getenv("EXPECTS_PANIC") != "" {
		synctest.Test(t, commitAfterAnOlderSnapshot)
		return
	}
	child := exec.Command(os.Args[0], "-test.run", t.Name())
	child.Env = append(os.Environ(), "EXPECTS_PANIC=1")
	if output, _ := child.CombinedOutput(); !strings.Contains(string(output), "panic: log not found") {
		t.Fatalf("no such panic:\n%s", output)
	}
}

func commitAfterAnOlderSnapshot(t *testing.T) {
	c := newCluster(t, setup{voters: 5})
	c.submit(0, "old", trailingLogs)
	c.write(0, "old")
	check(t, c.servers[1].Snapshot().Error())
	c.write(0, "new")

	// Server 0 compacts all its committed entries. Only server 4 gets its further entries.
	c.separate(0, 4)
	last := c.servers[0].LastIndex() + trailingLogs + 1
	c.submit(0, "later", trailingLogs+1)
	c.await("server 4 to store the entries", func() bool { return c.servers[4].LastIndex() == last })
	check(t, c.servers[0].Snapshot().Error())

	// The next leader commits nothing, but sends server 0 its older snapshot.
	c.servers[1].link.sendsEntriesOnlyTo.Store("0")
	c.elect(1)
	c.separate()
	c.await("the snapshot", func() bool { return c.servers[0].state.restores.Load() > 0 })

	// Server 0 must now apply the entries that it has compacted.
	c.separate(1)
	c.elect(4)
	c.write(4, "newest")
}
