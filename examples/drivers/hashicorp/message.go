// The form in which dscheck carries and shows the library's requests and responses.

package main

import (
	"encoding/json"
	"reflect"

	"github.com/hashicorp/raft"
)

type message struct {
	To    int    `json:"to"`
	Type  string `json:"type"`
	Call  int    `json:"call"`
	Wire  string `json:"wire"`
	Error string `json:"error,omitempty"`
	// The other fields repeat parts of Wire, for the reader of a trace.
	Term    uint64  `json:"term,omitempty"`
	Index   uint64  `json:"index,omitempty"`
	Commit  uint64  `json:"commit,omitempty"`
	Entries []entry `json:"entries,omitempty"`
	Success bool    `json:"success,omitempty"`
	Granted bool    `json:"granted,omitempty"`
}

// InstallSnapshotRequest joins the library's request with the stream that follows it.
type InstallSnapshotRequest struct {
	Header *raft.InstallSnapshotRequest
	Data   []byte
}

func encode(to, call int, body any) message {
	m := message{To: to, Call: call, Type: reflect.TypeOf(body).Elem().Name(), Wire: string(must(json.Marshal(body)))}
	switch body := body.(type) {
	case *raft.AppendEntriesRequest:
		m.Term, m.Index, m.Commit = body.Term, body.PrevLogEntry, body.LeaderCommitIndex
		for _, stored := range body.Entries {
			m.Entries = append(m.Entries, entryOf(stored))
		}
	case *raft.AppendEntriesResponse:
		m.Term, m.Success = body.Term, body.Success
	case *raft.RequestVoteRequest:
		m.Term, m.Index = body.Term, body.LastLogIndex
	case *raft.RequestVoteResponse:
		m.Term, m.Granted = body.Term, body.Granted
	case *raft.RequestPreVoteRequest:
		m.Term, m.Index = body.Term, body.LastLogIndex
	case *raft.RequestPreVoteResponse:
		m.Term, m.Granted = body.Term, body.Granted
	case *InstallSnapshotRequest:
		m.Term, m.Index = body.Header.Term, body.Header.LastLogIndex
	case *raft.InstallSnapshotResponse:
		m.Term, m.Success = body.Term, body.Success
	}
	return m
}

// emptyRequest returns a value to decode a request into, or nil for the type of a response.
func emptyRequest(messageType string) any {
	switch messageType {
	case "AppendEntriesRequest":
		return &raft.AppendEntriesRequest{}
	case "RequestVoteRequest":
		return &raft.RequestVoteRequest{}
	case "RequestPreVoteRequest":
		return &raft.RequestPreVoteRequest{}
	case "TimeoutNowRequest":
		return &raft.TimeoutNowRequest{}
	case "InstallSnapshotRequest":
		return &InstallSnapshotRequest{}
	}
	return nil
}
