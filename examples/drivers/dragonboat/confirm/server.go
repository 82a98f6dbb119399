package main

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lni/dragonboat/v3"
	"github.com/lni/dragonboat/v3/config"
	"github.com/lni/dragonboat/v3/internal/logdb"
	"github.com/lni/dragonboat/v3/raftio"
	pb "github.com/lni/dragonboat/v3/raftpb"
	"github.com/lni/dragonboat/v3/statemachine"
	"github.com/lni/goutils/vfs"
)

const (
	clusterID     = 1
	tick          = 5 * time.Millisecond
	electionTicks = 20
)

// A server is a whole NodeHost, with its Pebble database on a file system in memory.
type server struct {
	*dragonboat.NodeHost
	network *network
	disk    *disk
	config  config.Config
	// The first voters, or none for a server that joins.
	voters map[uint64]string
}

func address(id uint64) string { return fmt.Sprint("server", id) }

func newServer(n *network, settings config.Config, voters ...uint64) *server {
	settings.ClusterID, settings.ElectionRTT, settings.HeartbeatRTT = clusterID, electionTicks, 1
	s := &server{network: n, disk: &disk{MemFS: vfs.NewStrictMem()}, config: settings, voters: map[uint64]string{}}
	for _, id := range voters {
		s.voters[id] = address(id)
	}
	s.start()
	return s
}

func (s *server) start() {
	database := config.GetTinyMemLogDBConfig()
	database.Shards = 1
	s.NodeHost = must(dragonboat.NewNodeHost(config.NodeHostConfig{
		NodeHostDir: "/data", RaftAddress: address(s.config.NodeID), RTTMillisecond: uint64(tick.Milliseconds()),
		Expert: config.ExpertConfig{FS: s.disk.MemFS, LogDBFactory: s.disk, TransportFactory: s.network, LogDB: database},
	}))
	s.network.connect(address(s.config.NodeID))
	newList := func(_, _ uint64) statemachine.IStateMachine { return &list{} }
	check(s.StartCluster(s.voters, len(s.voters) == 0, newList, s.config))
}

func (s *server) write(value string) {
	retry(func(ctx context.Context) error {
		_, err := s.SyncPropose(ctx, s.GetNoOPSession(clusterID), []byte(value))
		return err
	})
}

// read is linearizable.
func (s *server) read() (values any) {
	retry(func(ctx context.Context) (err error) {
		values, err = s.SyncRead(ctx, clusterID, nil)
		return err
	})
	return values
}

// retry repeats a request while the library drops it for lack of a leader.
func retry(request func(context.Context) error) {
	await(func() bool {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		err := request(ctx)
		if err != dragonboat.ErrClusterNotReady {
			check(err)
		}
		return err == nil
	})
}

func await(condition func() bool) {
	for began := time.Now(); !condition(); time.Sleep(tick) {
		if time.Since(began) > time.Minute {
			panic("the cluster did not reach the expected state within a minute")
		}
	}
}

// A list is a state machine that keeps all writes. It is never asked for a snapshot.
type list struct {
	statemachine.IStateMachine
	values []string
}

func (l *list) Update(value []byte) (statemachine.Result, error) {
	l.values = append(l.values, string(value))
	return statemachine.Result{}, nil
}

func (l *list) Lookup(any) (any, error) { return fmt.Sprint(l.values), nil }
func (l *list) Close() error            { return nil }

// A disk creates the library's default database, and delays the saving of entries while isSlow is set.
type disk struct {
	*vfs.MemFS
	isSlow atomic.Bool
}

type slowDatabase struct {
	raftio.ILogDB
	disk *disk
}

func (d *disk) Name() string { return logdb.NewDefaultFactory(d.MemFS).Name() }

func (d *disk) Create(host config.NodeHostConfig, onBusy config.LogDBCallback, dirs, walDirs []string) (raftio.ILogDB, error) {
	database, err := logdb.NewDefaultFactory(d.MemFS).Create(host, onBusy, dirs, walDirs)
	return slowDatabase{database, d}, err
}

func (d slowDatabase) SaveRaftState(updates []pb.Update, shard uint64) error {
	if slices.ContainsFunc(updates, func(u pb.Update) bool { return len(u.EntriesToSave) > 0 }) {
		await(func() bool { return !d.disk.isSlow.Load() })
	}
	return d.ILogDB.SaveRaftState(updates, shard)
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](made T, err error) T {
	check(err)
	return made
}
