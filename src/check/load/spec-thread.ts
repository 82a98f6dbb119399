/**
 * Calls a module's functions in a separate thread, because they evaluate spec code. The command can then exit even if a
 * spec function never returns, and an error that the spec throws asynchronously ends only that thread.
 */

import { onAbort } from "../../base/disposal.ts";
import { EXIT, UserError } from "../../base/errors.ts";
import { interrupted } from "../../base/os/interrupt.ts";
import { removeDirectory, temporaryDirectory } from "../../base/os/temporary-directory.ts";
import { after } from "../../base/os/timers.ts";
import { CallReader, callMemory } from "../../search/spec-calls.ts";
import { startJob, type ThreadJob } from "../../search/threads/pool.ts";
import type { Doubt } from "../../spec/doubts.ts";
import { type ErrorData, thrownFrom } from "../errors/error-data.ts";
import { LimitWatch, STUCK_MS, type ThreadLimits } from "./thread-limits.ts";

export type OnDoubt = (note: Doubt) => void;

export interface SpecThreadData {
  readonly module: string;
  /** The thread's directory for temporary files. The parent removes it, as the thread may be terminated at any time. */
  readonly scratch: string;
  readonly calls: SharedArrayBuffer;
  readonly sendsDoubts: boolean;
}

/** Instead of a call, null ends the job. */
export interface ThreadCall {
  readonly name: string;
  readonly given: readonly unknown[];
}

export type ThreadAnswer = { readonly answer: unknown } | { readonly failed: ErrorData };

/** `stray`: an error that a timer or a promise of the spec threw while no call was waiting. */
export type FromThread = ThreadAnswer | { readonly stray: ErrorData } | { readonly note: Doubt };

type Given<Exported> = Exported extends (...given: infer List) => unknown ? List : never;
type Answer<Exported> = Exported extends (...given: never) => infer Result ? Awaited<Result> : never;

/** Every POLL_MS, the parent checks the limits, and which spec function is running. */
const POLL_MS = 250;

export interface SpecThreadOptions {
  /** Gets the doubts of a call before its answer arrives. */
  readonly onDoubt?: OnDoubt;
  /** At a limit, the calls reject with a LimitError. */
  readonly limits?: ThreadLimits;
}

interface Waiter {
  readonly resolve: (answer: ThreadAnswer) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * A thread that runs the functions of a module, in the order of the calls. `Module` is the module's type, such as
 * `typeof import("./describe.ts")`. If the command is interruptible, an interrupt rejects the pending calls.
 *
 * The thread keeps the process alive only while a caller waits for it. So a test runner can exit after a test that has
 * timed out, and that never ends its thread.
 */
export class SpecThread<Module> implements AsyncDisposable {
  /** Set once the thread has failed, has exited, or was interrupted or ended. */
  #failure: { readonly error: unknown } | null = null;
  #isEnding = false;
  readonly #scratch = temporaryDirectory("dscheck");
  readonly #job: ThreadJob;
  readonly #waiting: Waiter[] = [];
  readonly #timer: NodeJS.Timeout;
  readonly #reader: CallReader;

  /** `module` is the URL of the compiled module in dist. */
  constructor(module: URL, { onDoubt, limits = {} }: SpecThreadOptions = {}) {
    const calls = callMemory(1);
    const sendsDoubts = onDoubt !== undefined;
    const data: SpecThreadData = { module: module.href, scratch: this.#scratch, calls, sendsDoubts };
    this.#job = startJob<FromThread>(
      { program: new URL("./spec-thread-program.js", import.meta.url), data },
      {
        onMessage: (message) => {
          if ("stray" in message) this.#fail(thrownFrom(message.stray));
          else if ("note" in message) onDoubt?.(message.note);
          else this.#answer(message);
        },
        onError: (error) => this.#fail(error),
        onUnreadable: (error) => this.#fail(error),
        onExit: (code) =>
          this.#fail(new UserError(EXIT.system, `the spec's thread exited unexpectedly with code ${code}`)),
      },
    );
    this.#job.keepAlive(false);
    this.#reader = new CallReader(calls);
    const watch = new LimitWatch(limits, this.#reader);
    this.#timer = setInterval(() => this.#look(watch), POLL_MS).unref();
    interrupted.addEventListener("abort", this.interrupt);
  }

  get hasFailed(): boolean {
    return this.#failure !== null;
  }

  /** Whether one function of the spec has been running for this long. */
  isStuckFor(ms: number): boolean {
    return this.#reader.unended(performance.now(), ms) !== null;
  }

  /** Calls a function of the module with cloneable arguments. Rejects with the error that the function throws. */
  async call<Name extends keyof Module & string>(
    name: Name,
    ...given: Given<Module[Name]>
  ): Promise<Answer<Module[Name]>> {
    const answered = this.#nextAnswer();
    if (!this.hasFailed) this.#job.post({ name, given } satisfies ThreadCall);
    const answer = await answered;
    if ("failed" in answer) throw thrownFrom(answer.failed);
    return answer.answer as Answer<Module[Name]>;
  }

  /** Lets the thread run by itself, for example as a server. Rejects when it fails or is interrupted. No call may follow. */
  async untilFailure(): Promise<void> {
    await this.#nextAnswer();
  }

  /** Like `call`, but ends the thread afterwards. */
  callOnce<Name extends keyof Module & string>(
    name: Name,
    ...given: Given<Module[Name]>
  ): Promise<Answer<Module[Name]>> {
    return this.call(name, ...given).finally(() => this[Symbol.asyncDispose]());
  }

  /** Like `callOnce`, but the call is interrupted at the time limit or at the signal. */
  async callInTime<Name extends keyof Module & string>(
    { secondsMax, signal }: { readonly secondsMax: number; readonly signal?: AbortSignal | undefined },
    name: Name,
    ...given: Given<Module[Name]>
  ): Promise<Answer<Module[Name]>> {
    using _timer = after(secondsMax * 1000, this.interrupt);
    using _listener = onAbort(signal, this.interrupt);
    return await this.callOnce(name, ...given);
  }

  /** Gives the thread back to the pool, or terminates it if it is busy. Rejects all pending and later calls. */
  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#timer);
    interrupted.removeEventListener("abort", this.interrupt);
    this.#isEnding = true;
    this.#job.keepAlive(true);
    if (this.hasFailed || this.#waiting.length > 0) await this.#job.terminate();
    else {
      this.#job.post(null);
      await this.#job.release();
    }
    this.#fail(new UserError(EXIT.system, "the spec's thread has ended"));
    removeDirectory(this.#scratch);
  }

  /** Rejects all pending calls as interrupted. The caller must then end the thread. */
  readonly interrupt = (): void => {
    const unended = this.#reader.unended(performance.now(), STUCK_MS);
    const why = unended === null ? "" : `; ${unended} had not returned`;
    this.#fail(new UserError(EXIT.interrupted, `interrupted${why}`));
  };

  #nextAnswer(): Promise<ThreadAnswer> {
    if (this.#failure !== null) return Promise.reject(this.#failure.error);
    this.#job.keepAlive(true);
    return new Promise((resolve, reject) => this.#waiting.push({ resolve, reject }));
  }

  #answer(answer: ThreadAnswer): void {
    this.#waiting.shift()?.resolve(answer);
    if (this.#waiting.length === 0 && !this.#isEnding) this.#job.keepAlive(false);
  }

  /** Rejects all pending and later calls. Only the first error counts. */
  #fail(error: unknown): void {
    this.#failure ??= { error };
    for (const { reject } of this.#waiting.splice(0)) reject(this.#failure.error);
  }

  #look(watch: LimitWatch): void {
    const now = performance.now();
    this.#reader.look(now);
    const error = watch.errorAt(now);
    if (error !== null) this.#fail(error);
  }
}
