// Shows the findings about etcd's Raft library (docs/FINDINGS.md) without dscheck or the driver: `go run ./confirm`.
package main

import (
	"fmt"

	"go.etcd.io/raft/v3"
)

// readAtRemovedLeader reads at a leader that has removed itself from two voters, after the other one has written.
func readAtRemovedLeader(stepsDown bool) {
	c := newCluster(raft.Config{StepDownOnRemoval: stepsDown}, 1, 2)
	check(c[1].Campaign())
	c.run(1, 2)
	check(c[1].Propose([]byte("old")))
	c[1].remove(1)
	c.run(1, 2)

	check(c[2].Campaign())
	c.run(1, 2)
	check(c[2].Propose([]byte("new")))
	c.run(1, 2)

	c[1].ReadIndex([]byte("read"))
	c.run(1, 2)
	fmt.Printf("StepDownOnRemoval %t: server 2 applied %q, then server 1 read %q\n", stepsDown, c[2].value, c[1].reads)
}

func main() {
	readAtRemovedLeader(false)
	readAtRemovedLeader(true)
}
