// Shows the findings about etcd's Raft library (docs/real-code/FINDINGS.md) without dscheck or the driver: `go run ./confirm`.
package main

import (
	"fmt"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// readAtRemovedLeader reads at a leader that has removed itself from two voters, after the other one has written.
func readAtRemovedLeader(stepsDown bool) {
	c := newCluster(raft.Config{StepDownOnRemoval: stepsDown}, 1, 2)
	check(c[1].Campaign())
	c.run(1, 2)
	check(c[1].Propose([]byte("old")))
	c[1].change(pb.ConfChangeRemoveNode, 1)
	c.run(1, 2)

	check(c[2].Campaign())
	c.run(1, 2)
	check(c[2].Propose([]byte("new")))
	c.run(1, 2)

	c[1].ReadIndex([]byte("read"))
	c.run(1, 2)
	fmt.Printf("StepDownOnRemoval %t: server 2 applied %q, then server 1 read %q\n", stepsDown, c[2].value, c[1].reads)
}

// crashBeforeHardState lets server 3 store two membership changes, and crash before it stores their commit index.
func crashBeforeHardState(isAtomic bool) {
	c := newCluster(raft.Config{}, 1, 2, 3)
	check(c[1].Campaign())
	c.run(1, 2, 3)
	var delayed []*pb.Message
	for _, id := range []uint64{4, 5} {
		c[1].change(pb.ConfChangeAddNode, id)
		delayed = append(delayed, c.run(1, 2, 4, 5)...)
	}
	for _, m := range delayed {
		check(c[3].Step(m))
	}
	ready := c[3].Ready()
	check(c[3].storage.Append(ready.Entries))
	if isAtomic {
		check(c[3].storage.SetHardState(ready.HardState))
	}
	c[3].start()
	c.run(3)

	check(c[3].Campaign())
	c.run(2, 3)
	check(c[1].Propose([]byte("write")))
	c.run(1, 4, 5)
	fmt.Printf("atomic writes %t: server 1 committed %s, server 3 committed %s\n", isAtomic, lastCommitted(c[1]), lastCommitted(c[3]))
}

func lastCommitted(s *server) string {
	index := s.BasicStatus().GetCommit()
	term, err := s.storage.Term(index)
	check(err)
	return fmt.Sprintf("entry %d of term %d", index, term)
}

func main() {
	readAtRemovedLeader(false)
	readAtRemovedLeader(true)
	crashBeforeHardState(false)
	crashBeforeHardState(true)
	crashAfterVoteRequest(false)
	crashAfterVoteRequest(true)
}
