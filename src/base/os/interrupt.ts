/**
 * Handles Ctrl-C, a closed terminal, and requests to terminate. At first, such a signal ends the process. Once the
 * command has called `interruptible`, the first signal only stops the work, so that a partial result can be reported.
 */
import { setImmediate as immediate, setTimeout as timeout } from "node:timers/promises";
import { Worker } from "node:worker_threads";

/**
 * The exit code for each signal: 128 plus its number. SIGHUP arrives when the terminal is closed or disconnected, even
 * under `nohup`, because Node.js resets ignored signals. SIGBREAK is Ctrl-Break, and exists only on Windows.
 */
const SIGNALS = { SIGHUP: 129, SIGINT: 130, SIGTERM: 143, SIGBREAK: 149 } as const;

type Signal = keyof typeof SIGNALS;

const NAMES = Object.keys(SIGNALS) as Signal[];
const INTERRUPT = new AbortController();

/** Aborted by the first interrupt. */
export const interrupted: AbortSignal = INTERRUPT.signal;

/** Signals within this many ms count as one interrupt, because the `timeout` command sends its signal twice. */
const SAME_MS = 50;

/** After an interrupt, the process is killed once both have passed: this much real time and this much CPU time. */
const REPORT_MS = 1500;
const REPORT_PROCESSOR_MS = 500;

let interruptedAt = 0;

/** Makes an interrupt end the process. Call it at start-up. */
export function exitOnInterrupt(): void {
  for (const name of NAMES) process.off(name, interrupt).off(name, exit).on(name, exit);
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
 * Removes the signal handlers, so that a signal kills the process at once, without running exit handlers. Call this
 * before long synchronous work, such as formatting a report, because no signal handler can run during such work.
 * `interruptible` restores the signal handlers.
 */
export async function stopHandlingInterrupts(): Promise<void> {
  // Let pending signals reach the handlers first, or they would be lost. One immediate is not enough: the event loop
  // is only certain to have polled for signals by the time of the second.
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
