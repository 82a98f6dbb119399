/** Test hosts on this machine. Each has its own directory and processes, and listens only on the loopback address. */
import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, mkdirSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { vi } from "vitest";

export const LOOPBACK = "127.0.0.1";

const BINARY = fileURLToPath(new URL("../../../bin/dscheck.js", import.meta.url));

export const until = <Value>(value: () => Value) => vi.waitUntil(value, { timeout: 600_000, interval: 50 });

export const hasEnded = ({ exitCode, signalCode }: ChildProcess): boolean =>
  exitCode !== null || signalCode !== null;

export class Host {
  readonly directory: string;
  /** Each leads a process group, which includes the executors of a worker. */
  readonly #started: ChildProcess[] = [];

  constructor(name: string, scratch: string) {
    this.directory = join(scratch, name);
    mkdirSync(this.directory);
  }

  /** Starts a command on the host. Its output goes to the log of that name. */
  start(
    log: string,
    [program, ...words]: readonly string[],
    environment: NodeJS.ProcessEnv = {},
  ): ChildProcess {
    const output = openSync(join(this.directory, log), "w");
    const child = spawn(program, words, {
      cwd: this.directory,
      detached: true,
      stdio: ["ignore", output, output],
      env: {
        ...process.env,
        SPARK_LOCAL_IP: LOOPBACK,
        SPARK_LOCAL_HOSTNAME: LOOPBACK,
        SPARK_LOCAL_DIRS: this.directory,
        JAVA_TOOL_OPTIONS: "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
        ...environment,
      },
    });
    closeSync(output);
    this.#started.push(child);
    return child;
  }

  /** Starts `dscheck spark`. */
  dscheck(log: string, words: readonly string[], environment: NodeJS.ProcessEnv = {}): ChildProcess {
    const cheap = ["--types", "off", "--conf", "spark.ui.enabled=false"];
    return this.start(log, [process.execPath, BINARY, "spark", ...words, ...cheap], environment);
  }

  read(log: string): string {
    return readFileSync(join(this.directory, log), "utf8");
  }

  /** Signals the commands that still run on the host. */
  signal(signal: NodeJS.Signals): void {
    for (const child of this.#started) if (!hasEnded(child)) process.kill(-child.pid!, signal);
  }
}
