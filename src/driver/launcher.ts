/**
 * The process that starts and watches the drivers: one for each connection to its socket. It writes their commands,
 * collects their answers, and notices an end or a hang. dscheck cannot start them itself, because forking may fail once
 * a search has reserved its memory. The launcher exits when dscheck has ended or has removed the socket's directory.
 */
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { jsonLines, readLines } from "./lines.ts";

export interface Request {
  readonly command: string;
  readonly directory: string;
  /** The longest wait for one answer. */
  readonly seconds: number;
  readonly commands: readonly string[];
}

export interface Reply {
  readonly lines: readonly string[];
  /** Completes the sentence "the driver ..."; null if every command got its line. */
  readonly failure: string | null;
  /** The end of the standard error; much more of it after a failure. */
  readonly standardError: string;
}

/** Kills the driver's process group when the pipe at descriptor 3 closes. That works even if the launcher is killed. */
const GUARDED = '(read line <&3; kill -KILL 0) >/dev/null 2>&1 <&- & exec sh -c "$1" 3<&-';
const KEPT_CHARACTERS = 200_000;

/** Starts a driver, and returns the function that sends it commands. */
function start(
  socket: Socket,
  { command, directory: cwd, seconds }: Request,
): (commands: readonly string[]) => void {
  // On Windows, Node.js itself ends the children of a process that exits.
  const child =
    process.platform === "win32"
      ? spawn(command, { cwd, shell: true })
      : spawn("sh", ["-c", GUARDED, "sh", command], { cwd, detached: true, stdio: Array(4).fill("pipe") });
  let [lines, wanted, errors] = [[] as string[], 0, ""];
  let failure: string | null = null;
  const stop = (): unknown => child.stdio[3]?.destroy() ?? child.kill("SIGKILL");
  const reply = (): void => {
    const standardError = failure === null ? errors.slice(-400) : errors;
    if (wanted > 0)
      socket.write(jsonLines([JSON.stringify({ lines, failure, standardError } satisfies Reply)]));
    [lines, wanted] = [[], 0];
  };
  const fail = (why: string): void => {
    failure ??= why;
    stop();
    reply();
  };
  const timer = setTimeout(() => wanted > 0 && fail(`gave no answer for ${seconds} s`), seconds * 1000);
  readLines(child.stdout, (line) => {
    if (line.trim() === "") return;
    if (wanted === 0) return fail(`printed a line that answers no command (${line.slice(0, 80)})`);
    timer.refresh();
    if (lines.push(line.replace(/^\ufeff/, "")) === wanted) reply();
  });
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    errors = (errors + text).slice(-KEPT_CHARACTERS);
  });
  // A failed write means that the process has ended, which "close" reports.
  child.stdin.on("error", () => {});
  child.on("error", (error) => fail(`could not be started (${error.message})`));
  child.on("exit", stop);
  child.on("close", (code, signal) => fail(`ended with ${signal ?? `exit code ${code}`}`));
  socket.on("close", stop);
  return (commands) => {
    wanted = commands.length;
    if (failure !== null) return reply();
    timer.refresh();
    child.stdin.write(jsonLines(commands));
  };
}

const [address, ownDirectory] = process.argv.slice(2);
const parent = process.ppid;
setInterval(() => (process.ppid === parent && existsSync(ownDirectory)) || process.exit(), 200);
createServer((socket) => {
  let send: ReturnType<typeof start> | undefined;
  socket.on("error", () => {});
  readLines(socket, (line) => {
    const request = JSON.parse(line) as Request;
    send ??= start(socket, request);
    send(request.commands);
  });
}).listen(address);
