package confirm

import (
	"errors"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"
)

// dyingStore stands for a crash between the two writes of a vote. Set is the second one.
type dyingStore struct{ *raft.InmemStore }

func (dyingStore) Set(_, _ []byte) error { return errors.New("the power is off") }

// The test plays servers 1 and 2, and starts server 0 anew for each request.
func TestTornVoteGoesToAnOutdatedCandidate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config, store, snapshots := configOf("0"), raft.NewInmemStore(), raft.NewInmemSnapshotStore()
		check(t, raft.BootstrapCluster(config, store, store, snapshots, nil, membersOf(setup{voters: 3})))
		grants := func(stable raft.StableStore, candidate string, request raft.RequestVoteRequest) bool {
			_, own := raft.NewInmemTransport("0")
			voter, err := raft.NewRaft(config, &register{}, store, stable, snapshots, own)
			check(t, err)
			_, peer := raft.NewInmemTransport(raft.ServerAddress(candidate))
			peer.Connect("0", own)
			request.RPCHeader = raft.RPCHeader{ProtocolVersion: 3, ID: []byte(candidate), Addr: []byte(candidate)}
			var response raft.RequestVoteResponse
			check(t, peer.RequestVote("0", "0", &request, &response))
			check(t, voter.Shutdown().Error())
			return response.Granted
		}

		grants(store, "1", raft.RequestVoteRequest{Term: 2, LastLogIndex: 1, LastLogTerm: 1})
		// Server 2 wins term 3 with the vote of server 1, and commits an entry on server 0.
		check(t, store.StoreLog(&raft.Log{Index: 2, Term: 3, Type: raft.LogNoop}))
		outdated := raft.RequestVoteRequest{Term: 4, LastLogIndex: 1, LastLogTerm: 1}
		if grants(store, "1", outdated) {
			t.Fatal("the outdated candidate got the vote without a crash")
		}
		grants(dyingStore{store}, "2", raft.RequestVoteRequest{Term: 4, LastLogIndex: 2, LastLogTerm: 3})
		if !grants(store, "1", outdated) {
			t.Fatal("the outdated candidate did not get the vote after the crash")
		}
	})
}
