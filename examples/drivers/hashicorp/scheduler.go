// Makes goroutines and timers deterministic. Nothing here is specific to the library.
// The two hooks exist only in the overlay of build/main.go, so a plain `go build` fails.
//
// One goroutine runs at a time, until it blocks. The driver's data therefore needs no locks.

package main

import (
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// The cause of a panic in a goroutine, until settle reports it.
var panicked any

// runControlled runs body with a clock that only time.Sleep advances, and then ends the process.
func runControlled(body func()) {
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(-1)
	runtime.PanicHook = func(cause any) {
		panicked = cause
		select {}
	}
	// Only a test can use synctest. The test's runner must not see the driver's flags.
	os.Args = os.Args[:1]
	test := func(t *testing.T) {
		synctest.Test(t, func(*testing.T) {
			body()
			os.Exit(0)
		})
	}
	testing.Main(nil, []testing.InternalTest{{Name: "driver", F: test}}, nil, nil)
}

// settle waits until all other goroutines are blocked. If one of them has panicked, settle panics too.
func settle() {
	synctest.Wait()
	if cause := panicked; cause != nil {
		panicked = nil
		panic(cause)
	}
}

// collectGarbage must run between commands, because a collection reorders the goroutines that are ready.
func collectGarbage() {
	runtime.GC()
	runtime.Gosched()
}

// timers holds the channels of time.After, by the name of the function that started each timer.
type timers map[string][]chan time.Time

// captureTimers takes over all later calls of time.After. A timer of the function `wrapper` belongs to its caller.
func captureTimers(wrapper string) timers {
	all := timers{}
	time.AfterHook = func() <-chan time.Time {
		var stack [2]uintptr
		runtime.Callers(3, stack[:]) // Skips Callers, this hook and time.After.
		frames := runtime.CallersFrames(stack[:])
		owner := nextName(frames)
		if owner == wrapper {
			owner = nextName(frames)
		}
		timer := make(chan time.Time, 1)
		all[owner] = append(all[owner], timer)
		return timer
	}
	return all
}

// nextName returns "run" for the method run, and "run.func" for a closure in that method.
func nextName(frames *runtime.Frames) string {
	frame, _ := frames.Next()
	path, _, isClosure := strings.Cut(frame.Function, ".func")
	name := path[strings.LastIndexByte(path, '.')+1:]
	if isClosure {
		return name + ".func"
	}
	return name
}

// fire fires all timers of these functions. A timer that its function has abandoned has no effect.
func (all timers) fire(owners ...string) {
	for _, owner := range owners {
		for _, timer := range all[owner] {
			timer <- time.Now()
		}
		delete(all, owner)
	}
}
