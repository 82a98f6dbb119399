/**
 * Notices work that a library leaves for later, such as a timer or a promise. Node.js creates an asynchronous resource
 * for all such work, but also for some calls that finish at once. Those resources do not count.
 */
import { createHook } from "node:async_hooks";

/** Stack frames of `console.log` and its siblings, and of the functions such as `zlib.deflateSync`. */
const SYNCHRONOUS_FRAME = /node:internal\/console\/|\bsyncBufferWrapper\b.*node:zlib/;
const FRAMES_MAX = 30;

/** Whether the library's current call of Node.js is one that never calls back later. */
function isInSynchronousCall(hook: (...given: never[]) => void): boolean {
  const { stackTraceLimit } = Error;
  const trace: { stack?: string } = {};
  Error.stackTraceLimit = FRAMES_MAX;
  Error.captureStackTrace(trace, hook);
  Error.stackTraceLimit = stackTraceLimit;
  return SYNCHRONOUS_FRAME.test(trace.stack!);
}

/** A job of node:crypto, as for `sign` or `pbkdf2Sync`, gets the callback `ondone` only if it is asynchronous. */
function isFinishedJob(type: string, resource: object): boolean {
  return type.endsWith("REQUEST") && resource.constructor?.name.endsWith("Job") && !("ondone" in resource);
}

export class DeferredWork {
  #created: (readonly [type: string, resource: object])[] = [];
  readonly #onCreated = (_id: number, type: string, _trigger: number, resource: object): void => {
    if (!isInSynchronousCall(this.#onCreated)) this.#created.push([type, resource]);
  };
  readonly #hook = createHook({ init: this.#onCreated });

  watching<T>(run: () => T): T {
    this.#created = [];
    this.#hook.enable();
    try {
      return run();
    } finally {
      this.#hook.disable();
    }
  }

  /** Returns the type of the first work that was deferred since the last call, such as "Timeout"; null if none was. */
  take(): string | null {
    return this.#created.splice(0).find((one) => !isFinishedJob(...one))?.[0] ?? null;
  }
}
