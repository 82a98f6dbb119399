package main

import (
	"fmt"

	"github.com/lni/dragonboat/v3/logger"
)

func init() {
	logger.SetLoggerFactory(func(string) logger.ILogger { return quiet{} })
}

// quiet drops the library's log. Panicf must still panic: the library uses it for its assertions.
type quiet struct{}

func (quiet) SetLevel(logger.LogLevel)          {}
func (quiet) Debugf(string, ...any)             {}
func (quiet) Infof(string, ...any)              {}
func (quiet) Warningf(string, ...any)           {}
func (quiet) Errorf(string, ...any)             {}
func (quiet) Panicf(format string, args ...any) { panic(fmt.Sprintf(format, args...)) }
