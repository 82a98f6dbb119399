/**
 * Test hosts on this machine. Each is a network namespace with one address. A bridge inside the first host joins them,
 * and no host has a route or a link to anything else. The hosts share the file system. Needs root and iproute2.
 */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";

const ip = (...words: string[]): string => execFileSync("ip", words, { encoding: "utf8" });

export class Host {
  readonly name: string;
  readonly address: string;
  readonly directory: string;

  constructor(number: number, scratch: string) {
    this.name = `dscheck-${process.pid}-${number}`;
    this.address = `10.77.0.${number}`;
    this.directory = join(scratch, this.name);
    mkdirSync(this.directory);
    // Java looks up names only in this file, and so never asks a name server.
    writeFileSync(join(this.directory, "hosts"), `${this.address} ${hostname()}\n127.0.0.1 localhost\n`);
    ip("netns", "add", this.name);
  }

  /** Connects the host to the bridge in `first`. Call it for `first` itself before the others. */
  connect(first: Host): void {
    if (first === this) this.#ip("link", "add", "net", "type", "bridge");
    else {
      const port = `port${this.address.split(".").at(-1)}`;
      this.#ip("link", "add", "net", "type", "veth", "peer", "name", port, "netns", first.name);
      first.#ip("link", "set", port, "master", "net", "up");
    }
    this.#ip("address", "add", `${this.address}/24`, "dev", "net");
    this.#ip("link", "set", "net", "up");
    this.#ip("link", "set", "lo", "up");
  }

  #ip(...words: string[]): void {
    ip("-n", this.name, ...words);
  }

  /** Starts a command on the host. Its output goes to the log of that name. */
  start(log: string, command: readonly string[], environment: NodeJS.ProcessEnv = {}): ChildProcess {
    const output = openSync(join(this.directory, log), "w");
    const child = spawn("ip", ["netns", "exec", this.name, ...command], {
      cwd: this.directory,
      stdio: ["ignore", output, output],
      env: {
        ...process.env,
        SPARK_LOCAL_IP: this.address,
        SPARK_LOCAL_HOSTNAME: this.address,
        SPARK_LOCAL_DIRS: this.directory,
        JAVA_TOOL_OPTIONS: `-Djdk.net.hosts.file=${join(this.directory, "hosts")} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC`,
        ...environment,
      },
    });
    closeSync(output);
    return child;
  }

  read(log: string): string {
    return readFileSync(join(this.directory, log), "utf8");
  }

  /** Signals all processes on the host. */
  signal(signal: NodeJS.Signals): void {
    for (const pid of ip("netns", "pids", this.name).match(/\d+/g) ?? [])
      try {
        process.kill(Number(pid), signal);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
      }
  }

  remove(): void {
    // Stop the processes first, so that none starts another one that the kill would miss.
    this.signal("SIGSTOP");
    this.signal("SIGKILL");
    ip("netns", "delete", this.name);
  }
}
