/**
 * Ctrl-C, a closed terminal, and requests to terminate. Before a command can report anything, they end the process.
 * After that the first one ends the work that is under way, and the command reports what it has.
 */
import { setImmediate as immediate, setTimeout as timeout } from "node:timers/promises";
import { Worker } from "node:worker_threads";

/**
 * Signals, and the exit codes of a process that they end: 128 plus the number of the signal. SIGHUP comes when the
 * terminal is closed or its connection is lost. It also reaches a process under `nohup`, as Node.js does not keep that
 * a signal was ignored. SIGBREAK is Ctrl-Break on Windows; other systems never send it.
 */
const SIGNALS = { SIGHUP: 129, SIGINT: 130, SIGTERM: 143, SIGBREAK: 149 } as const;

type Signal = keyof typeof SIGNALS;

const NAMES = Object.keys(SIGNALS) as Signal[];
const INTERRUPT = new AbortController();

/** Aborted when the user has asked to end. */
export const interrupted: AbortSignal = INTERRUPT.signal;

/**
 * `timeout` and other programs signal the process that they started, and then its group. Two signals so close together
 * are one interrupt.
 */
const SAME_MS = 50;

/** After an interrupt, a report is given up when this time has passed and it has had this much processor time. */
const REPORT_MS = 1500;
const REPORT_PROCESSOR_MS = 500;

let interruptedAt = 0;

/** Called at the start of the process: an interrupt then ends it. */
export function exitOnInterrupt(): void {
  for (const name of NAMES) process.on(name, exit);
}

/** From now on the first interrupt aborts `interrupted`, the second ends the process. */
export function interruptible(): void {
  if (interrupted.aborted) return;
  for (const name of NAMES) {
    process.off(name, exit);
    process.off(name, interrupt);
    process.on(name, interrupt);
  }
}

/**
 * Call this before work that may block the main thread, such as formatting a report. A handler would not run meanwhile, so the
 * handlers are removed, and a signal ends the process without its exit handlers. `interruptible` puts them back.
 */
export async function stopHandlingInterrupts(): Promise<void> {
  // A signal that has arrived would be lost with its handler. The event loop polls between two immediates.
  await immediate();
  await immediate();
  if (interrupted.aborted) await timeout(Math.max(0, interruptedAt + SAME_MS - performance.now()));
  for (const name of NAMES) process.off(name, exit).off(name, interrupt);
  if (!interrupted.aborted) return;
  const watchdog = `const begun = process.cpuUsage();
    setTimeout(() => setInterval(() => {
      if (process.cpuUsage(begun).user > ${REPORT_PROCESSOR_MS * 1000}) process.kill(process.pid, "SIGINT");
    }, 50), ${Math.max(0, interruptedAt + REPORT_MS - performance.now())});`;
  new Worker(watchdog, { eval: true, execArgv: [] }).unref();
}

function interrupt(signal: Signal): void {
  if (!interrupted.aborted) {
    interruptedAt = performance.now();
    INTERRUPT.abort();
  } else if (performance.now() > interruptedAt + SAME_MS) exit(signal);
}

function exit(signal: Signal): void {
  process.exit(SIGNALS[signal]);
}
