/** The program of the process that process.ts starts: runs one check at a time, and sends the result back. */

import { parse } from "node:path";
import { hideFreshPages } from "../../base/os/fresh-pages.ts";
import { otherProcesses } from "../../base/os/other-processes.ts";
import { removeDirectory, useTemporaryRoot } from "../../base/os/temporary-directory.ts";
import { specScope } from "../../base/spec-scope.ts";
import { countBeside } from "../../search/memory/memory-gauge.ts";
import { freeReserved } from "../../search/memory/reserved.ts";
import type { Progress } from "../../search/result.ts";
import { saveBytecode } from "../../search/threads/bytecode.ts";
import { collectLate } from "../../search/threads/late-collection.ts";
import { isPoolClean } from "../../search/threads/pool.ts";
import { errorData } from "../errors/error-data.ts";
import { startEsbuild } from "../load/compile.ts";
import { type CheckHooks, checkHere } from "./in-this-process.ts";
import type { FromProcess, ToProcess } from "./process.ts";

/** After a larger search, the exit is the quickest way to give all memory back. */
const STAYING_BYTES_MAX = 2 ** 30;

let stopping = new AbortController();

/** The directory for temporary files. The parent removes it, unless the parent is killed. */
let directory: string | null = null;

function send(message: FromProcess): Promise<void> {
  return new Promise((sent) => process.send!(message, undefined, {}, () => sent()));
}

async function answer(request: Extract<ToProcess, { type: "check" }>): Promise<void> {
  const { path, options, scratch } = request;
  process.chdir(request.directory);
  stopping = new AbortController();
  directory = scratch;
  useTemporaryRoot(scratch);
  // After a TLA+ spec, this process might be unable to start esbuild for the next one.
  if (request.mayStay) startEsbuild();
  const onProgress = (progress: Progress): void => void send({ type: "progress", progress });
  const hooks: CheckHooks = {
    onProgress,
    onSize: (row) => void send({ type: "size", row }),
    onRead: (read) => void send({ type: "read", read }),
    signal: stopping.signal,
  };
  const outcome = await checkHere(path, options, hooks).then(
    (checked): FromProcess => ({ type: "done", checked }),
    (error: unknown): FromProcess => ({ type: "error", error: errorData(error) }),
  );
  saveBytecode();
  if (request.mayStay && !isOwnFault(outcome) && (await cleanUp()))
    await send({ type: "staying", residentBytes: process.memoryUsage.rss() });
  await send({ type: "ending" });
  await send(outcome);
}

function isOwnFault(outcome: FromProcess): boolean {
  if (outcome.type === "error") return outcome.error.stack !== null;
  return outcome.type === "done" && outcome.checked.internalError !== null;
}

/** Returns whether the process is ready for another check. */
async function cleanUp(): Promise<boolean> {
  if (!isPoolClean() || process.memoryUsage.rss() > STAYING_BYTES_MAX) return false;
  specScope.dispose();
  // Windows cannot remove the working directory of a process.
  process.chdir(parse(process.execPath).root);
  return freeReserved();
}

collectLate();
countBeside(otherProcesses());
hideFreshPages(process.env);
process.on("message", (message: ToProcess) => {
  if (message.type === "check") void answer(message);
  else stopping.abort();
});
process.on("uncaughtException", (error) => void send({ type: "error", error: errorData(error) }));
process.on("disconnect", () => {
  if (directory !== null) removeDirectory(directory);
  // process.exit() would wait for a thread that is blocked in a system call.
  process.kill(process.pid, "SIGKILL");
});
// A terminal signals the whole process group. Ignore the signal here; the parent decides how to react.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"] as const) process.on(signal, () => {});
