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

/** A connection through the launcher, which suits long batches of commands. */
function relayedConnection(command: DriverCommand): Connection {
  const launched = new LaunchedDriver(command);
  return {
    errors: () => launched.errors(),
    restart: () => launched.stop(),
    // Windows has no `mkfifo`.
    another: () =>
      process.platform === "win32" ? relayedConnection(command) : new DirectConnection(command),
    ask(commands) {
      const { lines, failure } = launched.request({ do: "ask", commands });
      if (failure === null) return lines;
      throw launched.ended(failure, commands.slice(0, lines.length + 1));
    },
  };
}
