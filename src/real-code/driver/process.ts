/** Synchronous connections to driver processes. */
import { type DriverCommand, LaunchedDriver } from "./launched-driver.ts";
import { DirectConnection } from "./live/direct-connection.ts";
import type { Connection } from "./protocol.ts";

/**
 * Runs `command` with the shell in `directory`. `seconds` is the longest wait for one answer. The first call for a
 * `scratch` directory must come before a search reserves its memory; see launcher.ts.
 */
export function startDriver(command: string, directory: string, scratch: string, seconds = 30): Connection {
  return relayedConnection({ command, directory, scratch, seconds });
}

/**
 * Windows has no `mkfifo`. On macOS the write end of a named pipe polls as readable, so Python's asyncio closes it
 * (python/cpython#145030).
 */
function usesNamedPipes(): boolean {
  return process.platform !== "win32" && process.platform !== "darwin";
}

/** A connection through the launcher, which suits long batches of commands. */
function relayedConnection(command: DriverCommand): Connection {
  const launched = new LaunchedDriver(command);
  return {
    errors: () => launched.errors(),
    restart: () => launched.stop(),
    another: () => (usesNamedPipes() ? new DirectConnection(command) : relayedConnection(command)),
    ask(commands) {
      const { lines, failure } = launched.request({ do: "ask", commands });
      if (failure === null) return lines;
      throw launched.ended(failure, commands.slice(0, lines.length + 1));
    },
  };
}
