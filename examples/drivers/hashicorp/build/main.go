// Builds ./driver. Run it in the driver's directory, with Go 1.27:
//
//	go run ./build
//
// The library is unchanged, but the driver needs control over Go's scheduler and timers. So the compiler gets edited
// copies of five files of the standard library (go build -overlay). The installation of Go is only read.
// Nothing here is specific to Raft.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// An edit replaces the only match of a regular expression. $0 stands for the match.
type edit struct{ pattern, replacement string }

const endOfFile = `\z`

var edits = map[string][]edit{
	// A select tries its cases in a fixed order.
	"runtime/select.go": {{`cheaprandn\(.*norder.*\)`, "norder"}},
	// A goroutine runs until it blocks.
	"runtime/proc.go": {{`(const forcePreemptNS =).*`, "$1 1 << 60"}},
	// A loop over a map of up to 8 keys has a fixed order.
	"internal/runtime/maps/table.go": {{`(entryOffset =) rand\(\)`, "$1 0"}},
	// The driver hears of a panic in any goroutine, before that panic ends the process.
	"runtime/panic.go": {
		{`preprintpanics\(&p\)`, "if PanicHook != nil { PanicHook(e) }; $0"},
		{endOfFile, "var PanicHook func(any)\n"},
	},
	// The driver decides when each timer fires.
	"time/sleep.go": {
		{`func After\(.*{`, "$0 if AfterHook != nil { return AfterHook() }"},
		{endOfFile, "var AfterHook func() <-chan Time\n"},
	},
}

func main() {
	if err := build(); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func build() error {
	sources, err := standardLibrary()
	if err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "overlay")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	copies := map[string]string{}
	for name, changes := range edits {
		original := filepath.Join(sources, name)
		copies[original] = filepath.Join(scratch, filepath.Base(name))
		if err := copyEdited(original, copies[original], changes); err != nil {
			return err
		}
	}
	overlay := filepath.Join(scratch, "overlay.json")
	content, _ := json.Marshal(map[string]any{"Replace": copies})
	if err := os.WriteFile(overlay, content, 0o600); err != nil {
		return err
	}
	compiler := exec.Command("go", "build", "-overlay", overlay, "-buildvcs=false", "-o", "driver", ".")
	compiler.Env = append(os.Environ(), "CGO_ENABLED=0")
	compiler.Stderr = os.Stderr
	return compiler.Run()
}

// standardLibrary returns the directory with the sources of Go's packages.
func standardLibrary() (string, error) {
	text, err := exec.Command("go", "env", "-json", "GOROOT", "GOMODCACHE").Output()
	if err != nil {
		return "", err
	}
	var env struct{ GOROOT, GOMODCACHE string }
	if err := json.Unmarshal(text, &env); err != nil {
		return "", err
	}
	if strings.HasPrefix(env.GOROOT, env.GOMODCACHE+string(filepath.Separator)) {
		return "", fmt.Errorf("Go allows no overlay of the downloaded toolchain %s; install Go 1.27 itself", env.GOROOT)
	}
	return filepath.Join(env.GOROOT, "src"), nil
}

func copyEdited(from, to string, changes []edit) error {
	text, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	for _, change := range changes {
		pattern := regexp.MustCompile(change.pattern)
		if count := len(pattern.FindAll(text, -1)); count != 1 {
			return fmt.Errorf("%s has %d matches of %s instead of 1; use Go 1.27", from, count, pattern)
		}
		text = pattern.ReplaceAll(text, []byte(change.replacement))
	}
	return os.WriteFile(to, text, 0o600)
}
