// One node: how it starts and restarts, and what dscheck sees of it.

package main

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

type node struct {
	options options
	config  *raft.Config
	// Each start replaces the following fields.
	raft      *raft.Raft
	disk      *disk
	machine   *machine
	transport *transport
	timers    timers
	stall     *stall
	// The messages and outputs of the current command.
	pending result
}

type view struct {
	Term     uint64  `json:"term"`
	Role     string  `json:"role"`
	Vote     int     `json:"storedVote,omitempty"`
	Commit   uint64  `json:"commit"`
	Log      []entry `json:"log"`
	Snapshot int     `json:"snapshot"`
	Voters   []int   `json:"voters"`
	Learners []int   `json:"learners"`
}

func idOf(number int) raft.ServerID           { return raft.ServerID(strconv.Itoa(number)) }
func addressOf(number int) raft.ServerAddress { return raft.ServerAddress(idOf(number)) }
func numberOf(id raft.ServerID) int           { return must(strconv.Atoi(string(id))) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func (n *node) hello() object {
	return object{
		"protocol": 1,
		"library":  "hashicorp/raft 1.8.0",
		"inputs":   slices.Sorted(maps.Keys(inputs)),
		"timers":   object{"lease": "leader", "transferTimeout": "leader", "callTimeout": "leader", "stall": "follower"},
		"links":    "unordered", // The library's TCP transport has several connections to each peer.
		"members":  true,
	}
}

func (n *node) reset(c command) error {
	n.stop()
	n.config = raft.DefaultConfig()
	n.config.LocalID = idOf(c.Node)
	n.config.Logger = hclog.NewNullLogger()
	n.config.NoLegacyTelemetry = true
	n.config.ShutdownOnRemove = false // A removed node may be added again.
	n.config.PreVoteDisabled = n.options.noPreVote
	n.config.TrailingLogs = n.options.trailingLogs
	n.pending = result{Assumed: []string{
		"the goroutines of a node run in one fixed order, except after the input stall",
		"the transport has no pipeline and no fast path for heartbeats",
	}}

	d := newDisk()
	servers := firstMembers(c)
	if slices.ContainsFunc(servers, func(s raft.Server) bool { return s.ID == n.config.LocalID }) {
		if err := raft.BootstrapCluster(n.config, d, d, d, nil, raft.Configuration{Servers: servers}); err != nil {
			return err
		}
	}
	n.start(d, 0)
	return nil
}

func firstMembers(c command) (servers []raft.Server) {
	for i := 1; i <= c.Nodes; i++ {
		if slices.Contains(c.Learners, i) {
			servers = append(servers, raft.Server{ID: idOf(i), Address: addressOf(i), Suffrage: raft.Nonvoter})
		} else if c.Voters == nil || slices.Contains(c.Voters, i) {
			servers = append(servers, raft.Server{ID: idOf(i), Address: addressOf(i), Suffrage: raft.Voter})
		}
	}
	return servers
}

func (n *node) start(d *disk, lastCall int) {
	n.disk = d
	n.machine = &machine{logs: d}
	n.timers = captureTimers("randomTimeout")
	n.transport = newTransport(raft.ServerAddress(n.config.LocalID), lastCall, n.send)
	n.stall = &stall{}
	n.transport.beforeRequest = n.stall.beforeRequest
	d.beforeAppend = func() {
		if n.raft.State() == raft.Leader {
			n.stall.beforeLeaderWrite()
		}
	}
	var stable raft.StableStore = d
	if n.options.candidateFirst {
		stable = &candidateFirst{disk: d}
	}
	n.raft = must(raft.NewRaft(n.config, n.machine, d, stable, d, n.transport))
	n.machine.onRestore = func(index int) { n.output(object{"installed": index}) }
	settle()
}

// stop cuts the power, and then lets the library's goroutines end.
func (n *node) stop() {
	if n.raft == nil {
		return
	}
	n.disk.crash()
	n.raft.Shutdown()
	settle() // The main loop must end first, or a leadership transfer retries its failing call forever.
	n.transport.stop()
	wake(&n.stall.write)
	wake(&n.stall.replicator)
	settle()
}

func (n *node) restart() {
	n.stop()
	// The numbers of calls continue, so that a new call never gets the answer to an old one.
	n.start(n.disk.atCrash, n.transport.lastCall)
}

func (n *node) send(m message) {
	if n.disk.atCrash == nil {
		n.pending.Sent = append(n.pending.Sent, m)
	}
}

func (n *node) output(o object) {
	if n.disk.atCrash == nil {
		n.pending.Outputs = append(n.pending.Outputs, o)
	}
}

func (n *node) deliver(from int, m message) error {
	return n.transport.receive(from, m)
}

func (n *node) finish() result {
	wake(&n.stall.write)
	if n.raft.State() != raft.Leader {
		wake(&n.stall.replicator)
	}
	// The library keeps waiting reads in a map, so it answers many reads in a random order.
	slices.SortFunc(n.pending.Outputs, func(a, b object) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
	if n.disk.atCrash != nil {
		n.restart()
		n.output(object{"restarted": true})
	}
	finished := n.pending
	finished.View = n.view()
	n.pending = result{}
	return finished
}

func (n *node) view() view {
	v := view{
		Term: n.raft.CurrentTerm(),
		Role: strings.ToLower(n.raft.State().String()),
		Vote: n.disk.voteIn(n.raft.CurrentTerm()),
		// A snapshot raises only the applied index.
		Commit:   max(n.raft.CommitIndex(), n.raft.AppliedIndex()),
		Log:      n.log(),
		Snapshot: len(n.machine.inSnapshot),
		Voters:   []int{},
		Learners: []int{},
	}
	for _, server := range n.raft.GetConfiguration().Configuration().Servers {
		if server.Suffrage == raft.Voter {
			v.Voters = append(v.Voters, numberOf(server.ID))
		} else {
			v.Learners = append(v.Learners, numberOf(server.ID))
		}
	}
	slices.Sort(v.Voters)
	slices.Sort(v.Learners)
	return v
}

// log returns the entries of the snapshot, and then the stored entries that follow it.
func (n *node) log() []entry {
	all := append([]entry{}, n.machine.inSnapshot...)
	var stored raft.Log
	for n.disk.GetLog(uint64(len(all)+1), &stored) == nil {
		all = append(all, entryOf(&stored))
	}
	return all
}
