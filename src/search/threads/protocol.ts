/** The messages between the pool (pool.ts) and its threads (host.ts), and the exports that the program of a job needs. */

export interface JobOrder {
  /** The URL of a module in dist that is a JobProgram. */
  readonly program: string;
  readonly data: unknown;
}

export interface JobProgram {
  readonly run: (data: unknown, port: JobPort) => Promise<void>;
}

/** A job's connection to the thread that started it. Only a pending `receive` keeps the job's event loop alive. */
export interface JobPort<Sent = unknown> {
  readonly post: (message: Sent) => void;
  readonly receive: () => Promise<unknown>;
}

/**
 * The condition of a thread after a job. A "clean" thread waits for the next job, and the others exit. A "full" thread
 * holds too much memory. In a "retired" thread, the job has had an effect that cannot be undone.
 */
export type ThreadCondition = "clean" | "full" | "retired";

export type ToHost = { readonly order: JobOrder } | { readonly message: unknown };
export type FromHost = { readonly condition: ThreadCondition } | { readonly message: unknown };

export interface HostData {
  /** The data of the current job, for debuggers and for tests that disturb a search from its spec. */
  job: unknown;
}

/** The exit code of a thread whose job waits for a promise that never settles. */
export const NEVER_LOADED = 13;
