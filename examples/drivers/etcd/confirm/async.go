package main

import (
	"fmt"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// crashAfterVoteRequest lets server 3 campaign with an entry that it has not stored, crash, and campaign in the same term.
func crashAfterVoteRequest(isAsync bool) {
	c := newCluster(raft.Config{}, 1, 2, 3)
	check(c[1].Campaign())
	c.run(1, 2, 3)
	c[3].config.AsyncStorageWrites = isAsync
	c[3].start()
	c.run(3)
	check(c[1].Propose([]byte("write")))
	for _, m := range c.run(1, 2) {
		check(c[3].Step(m))
	}

	check(c[3].Campaign())
	// A synchronous application may send nothing before its write. An asynchronous one sends at once.
	for _, m := range c[3].Ready().Messages {
		if isAsync && m.GetTo() == 2 {
			check(c[2].Step(m))
		}
	}
	delayed := c.run(2)
	c[3].start()

	check(c[3].Campaign())
	for _, m := range append(delayed, c.run(3)...) {
		if m.GetTo() != 1 {
			check(c[m.GetTo()].Step(m))
		}
	}
	c.run(2, 3)
	fmt.Printf("asynchronous writes %t: server 1 committed %s, server 3 committed %s\n", isAsync, lastCommitted(c[1]), lastCommitted(c[3]))
}

// workAsync handles the messages of one Ready with a fast disk, and returns those for other servers.
func (s *server) workAsync(messages []*pb.Message) (outgoing []*pb.Message) {
	for _, m := range messages {
		if !raft.IsLocalMsgTarget(m.GetTo()) {
			outgoing = append(outgoing, m)
			continue
		}
		if m.GetTo() == raft.LocalAppendThread {
			s.store(m.GetEntries(), &pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit})
		} else {
			s.apply(m.GetEntries())
		}
		outgoing = append(outgoing, m.GetResponses()...)
	}
	return outgoing
}
