// This file speaks dscheck's driver protocol (docs/real-code/DRIVERS.md), and knows no library. The other files provide
// describe, the type wire, and newNode with the methods handle and answer.

package main

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"
)

type command struct {
	Do               string
	Digest           *bool
	Node, Nodes      uint64
	Voters, Learners []uint64
	Input            string
	Argument         uint64
	Message          message
}

type hello struct {
	Protocol int               `json:"protocol"`
	Library  string            `json:"library"`
	Inputs   []string          `json:"inputs"`
	Timers   map[string]string `json:"timers,omitempty"`
	Members  bool              `json:"members,omitempty"`
}

// A message carries the library's own encoding in Wire. The other fields are for traces and maps.
type message struct {
	To      uint64  `json:"to"`
	Type    string  `json:"type"`
	Term    uint64  `json:"term"`
	Index   uint64  `json:"index,omitempty"`
	Entries []entry `json:"entries,omitempty"`
	Commit  uint64  `json:"commit,omitempty"`
	Reject  bool    `json:"reject,omitempty"`
	Wire    wire    `json:"wire"`
}

type entry struct {
	Term uint64 `json:"term"`
	// Value is nil for an entry that no client wrote.
	Value *uint64 `json:"value"`
}

type view struct {
	Term     uint64    `json:"term"`
	Role     string    `json:"role"`
	Log      []entry   `json:"log"`
	Commit   uint64    `json:"commit"`
	Applied  *uint64   `json:"appliedCount,omitempty"`
	Snapshot uint64    `json:"snapshot,omitempty"`
	Match    []*uint64 `json:"match,omitempty"`
	Next     []*uint64 `json:"next,omitempty"`
	*members
}

type members struct {
	Voters   []uint64 `json:"voters"`
	Learners []uint64 `json:"learners"`
}

type output map[string]any

type result struct {
	View    view      `json:"view"`
	Digest  string    `json:"digest,omitempty"`
	Sent    []message `json:"sent,omitempty"`
	Outputs []output  `json:"outputs,omitempty"`
}

type session struct {
	hello       hello
	wantsDigest bool
	node        *node
}

func (s *session) answer(line []byte) (answer any) {
	defer func() {
		if p := recover(); p != nil {
			answer = output{"crashed": fmt.Sprint(p)}
		}
	}()
	var c command
	if err := json.Unmarshal(line, &c); err != nil {
		return output{"error": err.Error()}
	}
	switch {
	case c.Do == "hello":
		s.wantsDigest = c.Digest == nil || *c.Digest
		return s.hello
	case c.Do == "reset":
		s.node = newNode(c.Node, c.Nodes, firstMembers(c))
	case c.Do == "look", c.Do == "deliver", c.Do == "input" && slices.Contains(s.hello.Inputs, c.Input):
		s.node.handle(c)
	default:
		return output{"error": "unknown command: " + strings.TrimSpace(string(line))}
	}
	return s.node.answer(s.wantsDigest)
}

func firstMembers(reset command) members {
	first := members{reset.Voters, reset.Learners}
	if first.Voters == nil {
		for i := range reset.Nodes {
			first.Voters = append(first.Voters, i+1)
		}
	}
	return first
}

// versionOf returns a module's path, and the version that this program was built with.
func versionOf(path string) string {
	info, _ := debug.ReadBuildInfo()
	at := slices.IndexFunc(info.Deps, func(module *debug.Module) bool { return module.Path == path })
	return path + " " + strings.TrimSuffix(info.Deps[at].Version, "+incompatible")
}

func main() {
	flag.Parse()
	s := session{hello: describe()}
	in, out := bufio.NewReader(os.Stdin), bufio.NewWriter(os.Stdout)
	answers := json.NewEncoder(out)
	for {
		line, err := in.ReadBytes('\n')
		if err != nil {
			return
		}
		check(answers.Encode(s.answer(line)))
		// dscheck sends many commands at once. Flushing only after the last of them saves system calls.
		if in.Buffered() == 0 {
			check(out.Flush())
		}
	}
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
