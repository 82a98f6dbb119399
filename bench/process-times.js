// @ts-check
/**
 * Samples the CPU time and memory of all descendants of this process, and the time of their threads, from Linux's /proc.
 * The shell's `times` cannot measure Spark, because no process waits for Spark's Python workers.
 *
 * A process that ends between two samples is counted through its parent. If the parent does not wait for it, the time
 * since the last sample is lost.
 */
import { readdirSync, readFileSync } from "node:fs";

const TICKS_PER_SECOND = 100;

/**
 * @typedef {{ name: string, parent: number, seconds: number, childSeconds: number }} Stat `childSeconds` is the time of
 *   the children that the process has waited for
 * @typedef {Stat & { command: string, threads: Map<string, Stat>, endedSeconds: number, peakBytes: number }} Sampled
 *   `endedSeconds` is the part of `childSeconds` that samples of the children have already counted
 */

/**
 * Returns null if the process or thread has ended.
 * @template T
 * @param {() => T} read
 */
function unlessEnded(read) {
  try {
    return read();
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    if (code === "ENOENT" || code === "ESRCH") return null;
    throw error;
  }
}

/**
 * @param {string} directory
 * @returns {Stat | null}
 */
function statIn(directory) {
  const text = unlessEnded(() => readFileSync(`${directory}/stat`, "utf8"));
  if (!text) return null;
  const nameEnd = text.lastIndexOf(")");
  const fields = text
    .slice(nameEnd + 2)
    .split(" ")
    .map(Number);
  return {
    name: text.slice(text.indexOf("(") + 1, nameEnd),
    parent: fields[1],
    seconds: (fields[11] + fields[12]) / TICKS_PER_SECOND,
    childSeconds: (fields[13] + fields[14]) / TICKS_PER_SECOND,
  };
}

/**
 * Returns the most resident memory that a process has had, or 0 if it has ended.
 * @param {number} pid
 */
function peakBytesOf(pid) {
  const status = unlessEnded(() => readFileSync(`/proc/${pid}/status`, "utf8")) ?? "";
  return 1024 * Number(/^VmHWM:\s*(\d+)/m.exec(status)?.[1] ?? 0);
}

export class ProcessTimes {
  /** @type {Map<number, Sampled>} */
  #running = new Map();
  /** @type {Sampled[]} */
  #ended = [];

  sample() {
    const pids = readdirSync("/proc").map(Number).filter(Number.isInteger);
    for (const [pid, sampled] of this.#running) {
      if (pids.includes(pid)) continue;
      this.#running.delete(pid);
      this.#ended.push(sampled);
      const parent = this.#running.get(sampled.parent);
      if (parent !== undefined) parent.endedSeconds += sampled.seconds + sampled.childSeconds;
    }
    for (const pid of pids) {
      const stat = statIn(`/proc/${pid}`);
      if (stat === null) continue;
      const before = this.#running.get(pid);
      if (before === undefined && stat.parent !== process.pid && !this.#running.has(stat.parent)) continue;
      const command =
        unlessEnded(() => readFileSync(`/proc/${pid}/cmdline`, "utf8")) || before?.command || "";
      const peakBytes = Math.max(before?.peakBytes ?? 0, peakBytesOf(pid));
      this.#running.set(pid, { threads: new Map(), endedSeconds: 0, ...before, ...stat, command, peakBytes });
    }
  }

  /** Samples the threads of the known processes. This costs much more than `sample`. */
  sampleThreads() {
    for (const [pid, { threads }] of this.#running)
      for (const thread of unlessEnded(() => readdirSync(`/proc/${pid}/task`)) ?? []) {
        const stat = statIn(`/proc/${pid}/task/${thread}`);
        if (stat !== null) threads.set(thread, stat);
      }
  }

  /** Returns each process. Its `seconds` include `unseenSeconds`, the time of its children that no sample saw. */
  all() {
    return [...this.#ended, ...this.#running.values()].map((sampled) => {
      const unseenSeconds = Math.max(0, sampled.childSeconds - sampled.endedSeconds);
      const { command, threads, seconds, peakBytes } = sampled;
      return {
        command,
        threads: [...threads.values()],
        seconds: seconds + unseenSeconds,
        unseenSeconds,
        peakBytes,
      };
    });
  }
}
