/**
 * The process that starts and watches the drivers: one for each connection to its socket. It writes their commands,
 * collects their answers, and notices an end or a hang. dscheck cannot start them itself, because forking may fail once
 * a search has reserved its memory. The launcher exits when dscheck has ended or has removed the socket's directory.
 */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { closeSync, existsSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { join } from "node:path";
import { newScratchDirectory, removeTree, removeTreeLater } from "../../base/files/scratch.ts";
import { jsonLines, readLines } from "./lines.ts";
import { openEnd } from "./live/pipe-end.ts";
import type { PipeFiles } from "./live/pipes.ts";
import { shellCommandOf } from "./serve/module-command.ts";
import { strayLineFailure } from "./stray-line.ts";
import { killTree, spawnOnWindows } from "./windows-processes.ts";

export interface Launch {
  /** A shell command, or the path of a module. */
  readonly command: string;
  readonly directory: string;
  /** The longest wait for one answer. */
  readonly seconds: number;
}

export type LauncherRequest =
  | { readonly do: "ask"; readonly commands: readonly string[] }
  /** Makes two named pipes, and starts no driver. The reply's lines are their paths. */
  | { readonly do: "make pipes" }
  /** Starts the driver on these pipes. dscheck must have opened its ends, or the driver would find them closed. */
  | { readonly do: "start"; readonly pipes: PipeFiles }
  /** Replies at once, or when the driver has ended. */
  | { readonly do: "report" | "await end" }
  /** Kills a driver that has not answered on its pipe in time. There is no reply. */
  | { readonly do: "time out" };

export type Request = Launch & LauncherRequest;

export interface LauncherReply {
  readonly lines: readonly string[];
  /** Completes the sentence "the driver ..."; null if every command got its line. */
  readonly failure: string | null;
  /** The end of the standard error; much more of it after a failure. */
  readonly standardError: string;
}

/**
 * Kills the other process groups in the shell's session. A wrapper such as `timeout` makes such a group. In Linux's
 * /proc/PID/stat, the name is followed by the state, the parent, the group and the session.
 */
const KILL_OTHER_GROUPS = String.raw`
  for group in $(cat /proc/[0-9]*/stat | sed -n "s/.*) . [0-9]* \([0-9]*\) $$ [^)]*\$/\1/p"); do
    [ "$group" = $$ ] || kill -KILL "-$group"
  done`;

/** Kills the driver's processes when the pipe at descriptor 3 closes. That works even if the launcher is killed. */
const GUARDED = `(read line <&3; LC_ALL=C; export LC_ALL; ${KILL_OTHER_GROUPS}; kill -KILL 0) >/dev/null 2>&1 </dev/null &
  exec sh -c "$1" 3<&-`;
const KEPT_CHARACTERS = 200_000;

const [address, ownDirectory] = process.argv.slice(2);
const running = new Set<WatchedDriver>();
let pipeCount = 0;

function makePipes(): string[] {
  const paths = ["input", "output"].map((name) => join(ownDirectory, `${name}-${pipeCount++}`));
  execFileSync("mkfifo", paths);
  return paths;
}

/** Opens the driver's ends of its pipes, and removes their names. */
function openDriverEnds([input, output]: PipeFiles): number[] {
  const ends = [openEnd(input, "r"), openEnd(output, "w")];
  for (const path of [input, output]) removeTree(path);
  return ends;
}

function spawnDriver(request: Request, scratch: string): ChildProcess {
  const cwd = request.directory;
  const command = shellCommandOf(request.command, cwd, ownDirectory);
  const env = { ...process.env, DSCHECK_SCRATCH: scratch };
  if (process.platform === "win32") return spawnOnWindows(command, { cwd, env });
  const ends = request.do === "start" ? openDriverEnds(request.pipes) : [];
  const child = spawn("sh", ["-c", GUARDED, "sh", command], {
    cwd,
    env,
    detached: true,
    stdio: [ends.at(0) ?? "pipe", ends.at(1) ?? "pipe", "pipe", "pipe"],
  });
  // Only the driver may keep the pipes open, so that dscheck notices its end.
  for (const end of ends) closeSync(end);
  return child;
}

function send(socket: Socket, reply: LauncherReply): void {
  socket.write(jsonLines([JSON.stringify(reply)]));
}

class WatchedDriver {
  readonly #socket: Socket;
  readonly #child: ChildProcess;
  readonly #timer: NodeJS.Timeout;
  readonly #seconds: number;
  #lines: string[] = [];
  /** The lines of the last reply. One of them may turn out to be a log line. */
  #repliedLines: readonly string[] = [];
  /** The number of lines that the next reply needs; 0 if no reply is due. */
  #wanted = 0;
  #errors = "";
  #failure: string | null = null;

  constructor(socket: Socket, request: Request) {
    this.#socket = socket;
    this.#seconds = request.seconds;
    const scratch = newScratchDirectory(ownDirectory, "driver");
    this.#child = spawnDriver(request, scratch);
    // A killed driver cannot remove its files. If this removal fails, they go with the launcher's own directory.
    this.#child.on("close", () => removeTreeLater(scratch));
    this.#timer = setTimeout(() => this.#wanted > 0 && this.#timeOut(), request.seconds * 1000);
    this.#listen();
    running.add(this);
  }

  handle(task: LauncherRequest): void {
    if (task.do === "time out") return this.#timeOut();
    this.#wanted = task.do === "ask" ? task.commands.length : 1;
    if (this.#failure !== null || task.do === "start" || task.do === "report") return this.#reply();
    this.#timer.refresh();
    if (task.do === "ask") this.#child.stdin!.write(jsonLines(task.commands));
  }

  #listen(): void {
    const child = this.#child;
    if (child.stdout !== null) readLines(child.stdout, (line) => this.#addLine(line));
    child.stderr!.setEncoding("utf8").on("data", (text: string) => {
      this.#errors = (this.#errors + text).slice(-KEPT_CHARACTERS);
    });
    // A failed write means that the process has ended, which "close" reports.
    child.stdin?.on("error", () => {});
    child.on("error", (error) => this.#fail(`could not be started (${error.message})`));
    child.on("exit", () => this.stop());
    child.on("close", (code, signal) => this.#fail(`ended with ${signal ?? `exit code ${code}`}`));
    this.#socket.on("close", () => this.stop());
  }

  #addLine(line: string): void {
    if (line.trim() === "") return;
    if (this.#wanted === 0) return this.#fail(strayLineFailure([...this.#repliedLines, line]));
    this.#timer.refresh();
    if (this.#lines.push(line.replace(/^\ufeff/, "")) === this.#wanted) this.#reply();
  }

  #reply(): void {
    const failure = this.#failure;
    const standardError = failure === null ? this.#errors.slice(-400) : this.#errors;
    if (this.#wanted > 0) send(this.#socket, { lines: this.#lines, failure, standardError });
    this.#repliedLines = this.#lines;
    this.#lines = [];
    this.#wanted = 0;
  }

  #timeOut(): void {
    this.#fail(`gave no answer for ${this.#seconds} s`);
  }

  #fail(why: string): void {
    this.#failure ??= why;
    this.stop();
    this.#reply();
  }

  stop(): void {
    running.delete(this);
    if (process.platform === "win32") killTree(this.#child);
    else this.#child.stdio[3]?.destroy();
  }
}

function serve(socket: Socket): void {
  let driver: WatchedDriver | undefined;
  socket.on("error", () => {});
  readLines(socket, (line) => {
    const request = JSON.parse(line) as Request;
    try {
      if (request.do === "make pipes")
        return send(socket, { lines: makePipes(), failure: null, standardError: "" });
      driver ??= new WatchedDriver(socket, request);
    } catch (error) {
      const failure = `could not be started (${(error as Error).message.replace(/\s+/g, " ")})`;
      return send(socket, { lines: [], failure, standardError: "" });
    }
    driver.handle(request);
  });
}

const parent = process.ppid;

function hasParent(): boolean {
  if (process.platform !== "win32") return process.ppid === parent;
  // Windows gives an orphan no new parent. Signal 0 only tests whether the process exists.
  try {
    return process.kill(parent, 0);
  } catch {
    return false;
  }
}

process.on("exit", () => {
  for (const driver of running) driver.stop();
});
setInterval(() => (hasParent() && existsSync(ownDirectory)) || process.exit(), 200);
createServer(serve).listen(address);
