//go:build with_tla

// Command etcd-raft runs a cluster of go.etcd.io/raft/v3 nodes in one process and writes their trace events.
// Runs are deterministic: the same seed always gives the same log.
//
//	go run -tags with_tla . -seeds 20 -out logs
package main

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"

	"go.etcd.io/raft/v3"
)

// Mistakes that the application makes on request; see node.go.
const (
	sendBeforeSave = "send-before-save"
	loseEntries    = "lose-entries"
	snapshotTwice  = "snapshot-twice"
)

// The library sleeps for a millisecond at each message that it traces, so seeds run side by side.
const seedsAtOnce = 32

// tracer writes the events of the library and of the application, one a line.
type tracer struct {
	out   *json.Encoder
	lines int
	// The line in which a mistake first shows, or 0. It is not in the log; tests compare it with dscheck's answer.
	mistakeLine int
}

func (t *tracer) TraceEvent(event *raft.TracingEvent) { t.write(event) }

func (t *tracer) write(event any) {
	t.lines++
	check(t.out.Encode(map[string]any{"tag": "trace", "event": event}))
}

func (t *tracer) nextLineIsMistake() {
	if t.mistakeLine == 0 {
		t.mistakeLine = t.lines + 1
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// run ends soon after a mistake. A panic of the library becomes the last line, for which no map has a rule.
func run(seed int64, steps int, trace *tracer, options options) {
	defer func() {
		if reason := recover(); reason != nil {
			trace.write(event{Name: fmt.Sprint("panic: ", reason)})
		}
	}()
	cluster := newCluster(seed, trace, options)
	for step := 0; step < steps && trace.mistakeLine == 0; step++ {
		cluster.step()
	}
}

func writeLog(path string, seed int64, steps int, options options) {
	file := must(os.Create(path))
	buffered := bufio.NewWriter(file)
	trace := &tracer{out: json.NewEncoder(buffered)}
	run(seed, steps, trace, options)
	check(buffered.Flush())
	check(file.Close())
	if trace.mistakeLine > 0 {
		fmt.Printf("%s:%d\n", path, trace.mistakeLine)
	}
}

func main() {
	mistakes := []string{sendBeforeSave, loseEntries, snapshotTwice}
	first := flag.Int64("seed", 1, "the first seed")
	seeds := flag.Int64("seeds", 1, "number of seeds to run; each writes one log")
	steps := flag.Int("steps", 1500, "number of scheduler steps for each seed")
	out := flag.String("out", "logs", "the directory for the logs")
	calm := flag.Bool("calm", false, "run without restarts, compactions or membership changes")
	mistake := flag.String("mistake", "", fmt.Sprint("one of ", mistakes, ": a bug to inject; prints the log line where the bug first shows"))
	flag.Parse()
	if *mistake != "" && !slices.Contains(mistakes, *mistake) {
		log.Fatalf("unknown -mistake %s; choose one of %v", *mistake, mistakes)
	}
	check(os.MkdirAll(*out, 0o755))
	slots := make(chan struct{}, seedsAtOnce)
	for seed := *first; seed < *first+*seeds; seed++ {
		slots <- struct{}{}
		go func() {
			writeLog(filepath.Join(*out, fmt.Sprintf("%d.ndjson", seed)), seed, *steps, options{*calm, *mistake})
			<-slots
		}()
	}
	for range seedsAtOnce {
		slots <- struct{}{}
	}
}
