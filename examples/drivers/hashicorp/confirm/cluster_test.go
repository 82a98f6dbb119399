package confirm

import (
	"errors"
	"io"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// The value of the writes that a leader accepts while it is cut off.
const uncommitted = "uncommitted"

// register is a state machine that holds the last write.
type register struct {
	value                 atomic.Value
	restores              atomic.Int32
	hasAppliedUncommitted atomic.Bool
	persistsSlowly        atomic.Bool
}

func (r *register) Apply(l *raft.Log) any {
	r.value.Store(string(l.Data))
	if string(l.Data) == uncommitted {
		r.hasAppliedUncommitted.Store(true)
	}
	return nil
}

func (r *register) Restore(source io.ReadCloser) error {
	data, err := io.ReadAll(source)
	r.value.Store(string(data))
	r.restores.Add(1)
	return err
}

func (r *register) Snapshot() (raft.FSMSnapshot, error) {
	return snapshot{r.value.Load().(string), &r.persistsSlowly}, nil
}

type snapshot struct {
	value  string
	isSlow *atomic.Bool
}

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	for s.isSlow.Load() {
		time.Sleep(10 * time.Millisecond)
	}
	_, err := io.WriteString(sink, s.value)
	return err
}

func (snapshot) Release() {}

// link is the library's in-memory transport, which a test can make slow or lossy.
type link struct {
	*raft.InmemTransport
	delaysAnswers atomic.Bool
	losesAnswers  atomic.Bool
	mayCampaign   atomic.Bool
	// Each holds the id of a server, as a string, or nothing.
	losesAnswersOf, sendsEntriesOnlyTo atomic.Value
	// Holds a func(), or nothing.
	onEncodePeer atomic.Value
}

func (l *link) EncodePeer(id raft.ServerID, address raft.ServerAddress) []byte {
	if hook, isSet := l.onEncodePeer.Load().(func()); isSet {
		hook()
	}
	return l.InmemTransport.EncodePeer(id, address)
}

var errLost = errors.New("the message was lost")

func (l *link) AppendEntries(id raft.ServerID, to raft.ServerAddress,
	request *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse) error {
	time.Sleep(time.Millisecond)
	if only := l.sendsEntriesOnlyTo.Load(); only != nil && only != string(id) && len(request.Entries) > 0 {
		return errLost
	}
	err := l.InmemTransport.AppendEntries(id, to, request, response)
	for l.delaysAnswers.Load() {
		time.Sleep(10 * time.Millisecond)
	}
	if l.losesAnswers.Load() || l.losesAnswersOf.Load() == string(id) {
		return errLost
	}
	return err
}

func (l *link) RequestPreVote(id raft.ServerID, to raft.ServerAddress,
	request *raft.RequestPreVoteRequest, response *raft.RequestPreVoteResponse) error {
	if !l.mayCampaign.Load() {
		return errLost
	}
	return l.InmemTransport.RequestPreVote(id, to, request, response)
}

func (l *link) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

type server struct {
	*raft.Raft
	link  link
	disk  slowStore
	state register
}

type cluster struct {
	t       *testing.T
	servers []*server
}

type setup struct {
	voters, nonvoters int
	// Server 0 gets long timeouts. They stand for a pause or a slow clock, which delays the check of its lease.
	hasSlowLeader bool
	hasSlowDisks  bool
}

func configOf(id raft.ServerID) *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput = id, io.Discard
	config.SnapshotInterval = 24 * time.Hour
	return config
}

func membersOf(s setup) (members raft.Configuration) {
	for i := range s.voters + s.nonvoters {
		member := raft.Server{ID: raft.ServerID(strconv.Itoa(i)), Address: raft.ServerAddress(strconv.Itoa(i))}
		if i >= s.voters {
			member.Suffrage = raft.Nonvoter
		}
		members.Servers = append(members.Servers, member)
	}
	return members
}

// newCluster returns a cluster in which server 0 leads, and all servers have applied the write "old".
func newCluster(t *testing.T, s setup) *cluster {
	c, members := &cluster{t: t}, membersOf(s)
	t.Cleanup(func() { time.Sleep(time.Minute) }) // Lets the last calls time out.
	for i, member := range members.Servers {
		config, store, snapshots := configOf(member.ID), raft.NewInmemStore(), raft.NewInmemSnapshotStore()
		if i == 0 && s.hasSlowLeader {
			config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = slow, slow, slow
		}
		one := &server{disk: slowStore{InmemStore: store}}
		var logs raft.LogStore = store
		if s.hasSlowDisks {
			logs = &one.disk
		}
		_, one.link.InmemTransport = raft.NewInmemTransport(member.Address)
		check(t, raft.BootstrapCluster(config, store, store, snapshots, &one.link, members))
		var err error
		one.Raft, err = raft.NewRaft(config, &one.state, logs, store, snapshots, &one.link)
		check(t, err)
		t.Cleanup(func() { one.Shutdown() })
		c.servers = append(c.servers, one)
	}
	c.separate()
	c.elect(0)
	c.write(0, "old")
	return c
}

const slow = 30 * time.Second

// separate cuts the links between these servers and the others, and connects all other pairs.
func (c *cluster) separate(side ...int) {
	for i, from := range c.servers {
		for j, to := range c.servers {
			if slices.Contains(side, i) == slices.Contains(side, j) {
				from.link.Connect(to.link.LocalAddr(), to.link.InmemTransport)
			} else {
				from.link.Disconnect(to.link.LocalAddr())
			}
		}
	}
}

func (c *cluster) elect(i int) {
	c.servers[i].link.mayCampaign.Store(true)
	c.await("an election", func() bool { return c.servers[i].State() == raft.Leader })
	c.servers[i].link.mayCampaign.Store(false)
}

// write returns when the followers have had time to apply the value.
func (c *cluster) write(i int, value string) {
	check(c.t, c.servers[i].Apply([]byte(value), 0).Error())
	time.Sleep(300 * time.Millisecond)
}

// submit starts many writes, and does not wait for their results.
func (c *cluster) submit(i int, value string, count uint64) {
	for range count {
		c.servers[i].Apply([]byte(value), 0)
	}
}

func (c *cluster) await(what string, hasHappened func() bool) {
	for start := time.Now(); !hasHappened(); time.Sleep(time.Millisecond) {
		if time.Since(start) > 3*time.Minute {
			c.t.Fatalf("waited in vain for %s", what)
		}
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
