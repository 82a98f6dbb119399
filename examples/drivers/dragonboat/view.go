// Builds the view of the node. The Raft core has no getters, so reflection reads its private fields.

package main

import (
	"reflect"
	"slices"
	"strings"

	"github.com/lni/dragonboat/v3/internal/raft"
)

func (n *node) view() view {
	v := view{
		Term: n.core("term").Uint(), Role: n.role(), Commit: field(n.core("log"), "committed").Uint(),
		Log:      append([]entry{}, n.disk.snapshot.Data.Applied...),
		Snapshot: n.disk.snapshot.Record.Index,
	}
	v.Log = append(v.Log, shownEntries(n.disk.entries)...)
	if v.Role == "leader" {
		v.Match, v.Next = make([]*uint64, n.nodes), make([]*uint64, n.nodes)
	}
	v.members = &members{n.readMembers("remotes", v.Match, v.Next), n.readMembers("observers", v.Match, v.Next)}
	return v
}

// readMembers returns the ids in one of the core's maps. It also fills in a leader's match and next.
func (n *node) readMembers(name string, match, next []*uint64) []uint64 {
	ids := []uint64{}
	for key, remote := range n.core(name).Seq2() {
		id := key.Uint()
		ids = append(ids, id)
		if match != nil && id != n.id {
			match[id-1], next[id-1] = new(field(remote, "match").Uint()), new(field(remote, "next").Uint())
		}
	}
	slices.Sort(ids)
	return ids
}

func (n *node) role() string {
	return strings.ToLower(raft.State(n.core("state").Uint()).String())
}

func (n *node) core(name string) reflect.Value {
	return field(field(reflect.ValueOf(n.peer), "raft"), name)
}

func field(pointer reflect.Value, name string) reflect.Value {
	return pointer.Elem().FieldByName(name)
}
