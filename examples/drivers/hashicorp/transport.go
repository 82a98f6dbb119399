// The library's Transport. A blocking call becomes two messages, a request and a response with the same number.

package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"

	"github.com/hashicorp/raft"
)

const everyPeer = 0

var errClosed = errors.New("the connection is closed")

type openCall struct {
	peer     int
	response chan message
}

type transport struct {
	address   raft.ServerAddress
	send      func(message)
	requests  chan raft.RPC
	calls     map[int]openCall
	lastCall  int
	isStopped bool
	// With --fresh-reads, the last call that began before the latest read.
	lastStaleCall int
	beforeRequest func()
}

func newTransport(address raft.ServerAddress, lastCall int, send func(message)) *transport {
	return &transport{
		address:  address,
		send:     send,
		requests: make(chan raft.RPC),
		calls:    map[int]openCall{},
		lastCall: lastCall,
	}
}

// call sends a request, and blocks until dscheck delivers the response or the call fails.
func (t *transport) call(to raft.ServerID, request, response any) error {
	if t.isStopped {
		return errClosed
	}
	t.lastCall++
	open := openCall{peer: numberOf(to), response: make(chan message, 1)}
	t.calls[t.lastCall] = open
	t.send(encode(open.peer, t.lastCall, request))
	m, isAnswered := <-open.response
	if !isAnswered {
		return errClosed
	}
	if m.Error != "" {
		return errors.New(m.Error)
	}
	if m.Success && m.Call <= t.lastStaleCall {
		return t.call(to, request, response)
	}
	return json.Unmarshal([]byte(m.Wire), response)
}

func (t *transport) receive(from int, m message) error {
	request := emptyRequest(m.Type)
	if request == nil {
		if open, isOpen := t.calls[m.Call]; isOpen {
			delete(t.calls, m.Call)
			open.response <- m
		}
		return nil
	}
	if err := json.Unmarshal([]byte(m.Wire), request); err != nil {
		return err
	}
	go t.respond(from, m.Call, request)
	return nil
}

func (t *transport) respond(to, call int, request any) {
	responses := make(chan raft.RPCResponse, 1)
	rpc := raft.RPC{Command: request, RespChan: responses}
	if install, hasData := request.(*InstallSnapshotRequest); hasData {
		rpc.Command, rpc.Reader = install.Header, bytes.NewReader(install.Data)
	}
	t.requests <- rpc
	if response := <-responses; response.Error != nil {
		t.send(message{To: to, Type: "Error", Call: call, Error: response.Error.Error()})
	} else {
		t.send(encode(to, call, response.Response))
	}
}

func (t *transport) failCalls(peer int) {
	for _, number := range slices.Sorted(maps.Keys(t.calls)) {
		if open := t.calls[number]; peer == everyPeer || peer == open.peer {
			delete(t.calls, number)
			close(open.response)
		}
	}
}

func (t *transport) stop() {
	t.isStopped = true
	t.failCalls(everyPeer)
}

func (t *transport) AppendEntries(to raft.ServerID, _ raft.ServerAddress,
	request *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse) error {
	return t.call(to, request, response)
}

func (t *transport) RequestVote(to raft.ServerID, _ raft.ServerAddress,
	request *raft.RequestVoteRequest, response *raft.RequestVoteResponse) error {
	return t.call(to, request, response)
}

func (t *transport) RequestPreVote(to raft.ServerID, _ raft.ServerAddress,
	request *raft.RequestPreVoteRequest, response *raft.RequestPreVoteResponse) error {
	return t.call(to, request, response)
}

func (t *transport) TimeoutNow(to raft.ServerID, _ raft.ServerAddress,
	request *raft.TimeoutNowRequest, response *raft.TimeoutNowResponse) error {
	return t.call(to, request, response)
}

func (t *transport) InstallSnapshot(to raft.ServerID, _ raft.ServerAddress,
	request *raft.InstallSnapshotRequest, response *raft.InstallSnapshotResponse, data io.Reader) error {
	return t.call(to, &InstallSnapshotRequest{Header: request, Data: must(io.ReadAll(data))}, response)
}

func (t *transport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (t *transport) EncodePeer(_ raft.ServerID, address raft.ServerAddress) []byte {
	t.beforeRequest()
	return []byte(address)
}

func (t *transport) Consumer() <-chan raft.RPC                    { return t.requests }
func (t *transport) LocalAddr() raft.ServerAddress                { return t.address }
func (t *transport) DecodePeer(encoded []byte) raft.ServerAddress { return raft.ServerAddress(encoded) }
func (t *transport) SetHeartbeatHandler(func(raft.RPC))           {}
