// A dscheck driver for github.com/hashicorp/raft, a library with its own goroutines, timers and blocking calls.
//
//	go run ./build
//	dscheck raft-library --set driver=./driver --simulate
//
// For another Go library, keep protocol.go, scheduler.go and build/. The other files are this library's part.
// The driver gives no digest, because part of the state is in local variables of goroutines.
package main

import (
	"flag"
	"log"
	"os"
)

type options struct {
	noPreVote      bool
	freshReads     bool
	candidateFirst bool
	trailingLogs   uint64
}

func main() {
	var o options
	flags := flag.NewFlagSet("driver", flag.ExitOnError)
	flags.BoolVar(&o.noPreVote, "no-prevote", false, "set Config.PreVoteDisabled")
	flags.BoolVar(&o.freshReads, "fresh-reads", false, "hide from a read the answers to calls that began before it")
	flags.BoolVar(&o.candidateFirst, "candidate-first", false, "store the candidate of a vote before its term")
	flags.Uint64Var(&o.trailingLogs, "trailing-logs", 1, "the number of entries that compaction leaves in the log")
	flags.Parse(os.Args[1:])
	if flags.NArg() > 0 {
		log.Fatalf("unknown argument %q; see --help", flags.Arg(0))
	}
	runControlled(func() { serve(&node{options: o}) })
}
