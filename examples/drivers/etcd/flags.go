//go:build !v31

package main

import (
	"flag"
	"slices"
	"strconv"
	"strings"
)

var (
	preVote      = flag.Bool("pre-vote", false, "set Config.PreVote")
	checkQuorum  = flag.Bool("check-quorum", false, "set Config.CheckQuorum")
	stepDown     = flag.Bool("step-down", false, "set Config.StepDownOnRemoval")
	atomicWrites = flag.Bool("atomic-writes", false, "store the entries and the HardState of a Ready in one write")
	syncAll      = flag.Bool("sync-all", false, "sync every write, whatever the library asks for")
	holdVotes    = flag.Bool("hold-votes", false, "with asynchronous writes, send a vote request only after its write")

	// By default the nodes differ, so that one search covers both values of these settings.
	asyncNodes    = nodeListFlag("async-nodes", "3", "the nodes with Config.AsyncStorageWrites")
	batchingNodes = nodeListFlag("batching-nodes", "2,3,4", "the nodes that send several entries in one message")
)

// A nodeList is a flag with node numbers, separated by commas.
type nodeList []string

func nodeListFlag(name, initial, usage string) *nodeList {
	list := &nodeList{}
	check(list.Set(initial))
	flag.Var(list, name, usage)
	return list
}

func (list *nodeList) String() string { return strings.Join(*list, ",") }

func (list *nodeList) Set(text string) error {
	*list = nil
	for word := range strings.FieldsFuncSeq(text, func(c rune) bool { return c == ',' }) {
		id, err := strconv.ParseUint(word, 10, 64)
		if err != nil {
			return err
		}
		*list = append(*list, strconv.FormatUint(id, 10))
	}
	return nil
}

func (list *nodeList) has(id uint64) bool { return slices.Contains(*list, strconv.FormatUint(id, 10)) }
