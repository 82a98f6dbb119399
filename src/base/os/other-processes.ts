/** Measures the memory of the other processes of a command. Only Linux provides it cheaply; elsewhere it counts as 0. */
import { readdirSync, readFileSync } from "node:fs";
import { orElse } from "../errors.ts";

/** A driver may have dozens of threads, and each lists its own children. So the descendants are measured less often. */
const DESCENDANTS_MS = 1000;

/** Returns a function that measures the parent of this process, and its descendants, such as esbuild and drivers. */
export function otherProcesses(): () => number {
  let [descendantBytes, measureAt] = [0, 0];
  return () => {
    if (performance.now() >= measureAt) {
      // Many drivers share the pages of one program file, so those pages do not count.
      const sizes = descendantsOf(process.pid).map((pid) => bytesOf(pid, ["RssAnon", "RssShmem"]));
      descendantBytes = sizes.reduce((sum, size) => sum + size, 0);
      measureAt = performance.now() + DESCENDANTS_MS;
    }
    return bytesOf(process.ppid, ["VmRSS"]) + descendantBytes;
  };
}

function descendantsOf(pid: number): number[] {
  const threads = orElse(() => readdirSync(`/proc/${pid}/task`), []);
  const children = threads.flatMap((thread) => textOf(`${pid}/task/${thread}/children`).match(/\d+/g) ?? []);
  return children.map(Number).flatMap((child) => [child, ...descendantsOf(child)]);
}

/** Adds up some fields of a process's status. */
function bytesOf(pid: number, fields: readonly string[]): number {
  const rows = [...textOf(`${pid}/status`).matchAll(/^(\w+):\s+(\d+) kB$/gm)];
  return rows.reduce((sum, [, field, size]) => sum + (fields.includes(field) ? 1024 * Number(size) : 0), 0);
}

/** A process may end at any time. */
function textOf(path: string): string {
  return orElse(() => readFileSync(`/proc/${path}`, "utf8"), "");
}
