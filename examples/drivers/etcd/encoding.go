// Conversions that all versions of the library share.

package main

import (
	"fmt"
	"strconv"
	"strings"
)

// A wire is a message in protobuf's encoding.
type wire []byte

// encode returns the data of a write, or the context of a read.
func encode(number uint64) []byte {
	return strconv.AppendUint(nil, number, 10)
}

// decode returns nil for the empty entry of a new leader.
func decode(data []byte) *uint64 {
	if len(data) == 0 {
		return nil
	}
	number := must(strconv.ParseUint(string(data), 10, 64))
	return &number
}

func roleName(state fmt.Stringer) string {
	return strings.ToLower(strings.TrimPrefix(state.String(), "State"))
}
