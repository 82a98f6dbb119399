// One other order of a new leader's goroutines. A replicator reads the end of the log, then calls the transport's
// EncodePeer, and then reads the commit index. So a slow store and a slow transport can separate the two reads.

package main

// After the input "stall", the node's next first entry as a leader is stored slowly. The replicators start meanwhile,
// and the first of them waits between its two reads, until the next heartbeat.
type stall struct {
	isArmed bool
	// Closing one of these channels wakes the goroutine that waits for it. Each is nil while none does.
	write, replicator chan struct{}
}

func (s *stall) beforeLeaderWrite() {
	if s.isArmed {
		s.isArmed = false
		wait(&s.write)
	}
}

func (s *stall) beforeRequest() {
	if s.write != nil && s.replicator == nil {
		wait(&s.replicator)
	}
}

func wait(place *chan struct{}) {
	*place = make(chan struct{})
	<-*place
}

// wake lets a waiting goroutine run, until all goroutines are blocked again.
func wake(place *chan struct{}) {
	if waiting := *place; waiting != nil {
		*place = nil
		close(waiting)
		settle()
	}
}
