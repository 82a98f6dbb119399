/**
 * Runs a check in a child process, for two reasons: the settings of V8 and malloc affect a whole process, and the
 * child's exit frees the memory of a large search. The child sends its progress and result, and exits whenever the
 * parent does. After a small check, it can stay for the next one (runner.ts).
 */
import { type ChildProcess, fork } from "node:child_process";
import { fileURLToPath } from "node:url";
import { EXIT, UserError } from "../../base/errors.ts";
import { withFreshPages } from "../../base/os/fresh-pages.ts";
import { removeDirectory, temporaryDirectory } from "../../base/os/temporary-directory.ts";
import { grouped } from "../../base/text/layout.ts";
import { repeatText } from "../../report/progress/found-text.ts";
import type { SizeRow } from "../../report/sizes.ts";
import { inheritedArguments, inheritedEnvironment } from "../../search/node-options.ts";
import type { Progress } from "../../search/result.ts";
import { type ErrorData, thrownFrom } from "../errors/error-data.ts";
import type { VariablesRead } from "../load/content-hash.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { CheckHooks, FinishedRun } from "./in-this-process.ts";

export type ToProcess =
  | {
      readonly type: "check";
      readonly path: string;
      readonly options: CheckedOptions;
      readonly scratch: string;
      readonly directory: string;
      readonly mayStay: boolean;
    }
  | { readonly type: "stop" };

export type FromProcess =
  | { readonly type: "progress"; readonly progress: Progress }
  | { readonly type: "size"; readonly row: SizeRow }
  | { readonly type: "read"; readonly read: VariablesRead }
  | { readonly type: "ending" }
  /** Comes before the result, if the process has cleaned up for another check. */
  | { readonly type: "staying"; readonly residentBytes: number }
  | { readonly type: "done"; readonly checked: FinishedRun }
  | { readonly type: "error"; readonly error: ErrorData };

/** After an interrupt, a child that is silent for this long is assumed to be building a large result, and is killed. */
const SILENT_MS = 1500;

const running = new Set<ChildProcess>();
process.once("exit", () => {
  for (const child of running) child.kill("SIGKILL");
});

export class CheckProcess {
  /** The memory of the child while it waits for another check; null if it cannot take one. */
  idleBytes: number | null = null;
  readonly #child: ChildProcess;
  readonly #exited: Promise<void>;
  /** Null if the process has started. Otherwise the child has no channel, and must not be killed. */
  readonly #startError: Promise<Error> | null;

  /** Starts the process. It loads its modules while it waits for the check. */
  constructor() {
    const child = startChild();
    this.#child = child;
    this.#startError =
      child.pid === undefined ? new Promise((resolve) => child.once("error", resolve)) : null;
    if (this.#startError === null) running.add(child);
    this.#exited = new Promise((resolve) => {
      child.once("exit", () => {
        running.delete(child);
        this.idleBytes = null;
        resolve();
      });
    });
  }

  /** Runs a check. Without `mayStay`, the process ends after it. Rejects with a UserError for wrong inputs. */
  async check(
    path: string,
    options: CheckedOptions,
    { onProgress, onSize, onRead, onEnding, signal }: CheckHooks,
    mayStay = false,
  ): Promise<FinishedRun> {
    if (this.#startError !== null) throw notStarted(await this.#startError);
    const child = this.#child;
    const scratch = temporaryDirectory("dscheck");
    let seen: Progress | null = null;
    let silence: NodeJS.Timeout | undefined;
    let giveUp = (): void => {};
    let stopListening = (): void => {};
    this.idleBytes = null;
    this.#keepParentAlive(true);
    const stop = (): void => {
      this.#send({ type: "stop" });
      if (seen !== null && options.search.checkpoint === undefined) silence = setTimeout(giveUp, SILENT_MS);
    };
    try {
      return await new Promise<FinishedRun>((resolve, reject) => {
        if (onEnding !== undefined) giveUp = () => reject(interruptedAfter(seen));
        const onMessage = (message: FromProcess): void => {
          silence?.refresh();
          if (message.type === "done") resolve(message.checked);
          else if (message.type === "error") reject(thrownFrom(message.error));
          else if (message.type === "size") onSize?.(message.row);
          else if (message.type === "read") onRead?.(message.read);
          else if (message.type === "ending") onEnding?.();
          else if (message.type === "staying")
            this.idleBytes = running.has(child) ? message.residentBytes : null;
          else {
            seen = message.progress;
            onProgress?.(seen);
          }
        };
        const onError = (error: Error): void => reject(notStarted(error));
        const onExit = (code: number | null, by: NodeJS.Signals | null): void => {
          // The child ignores the signals of a terminal, but only once it has started.
          const fail = (): void =>
            reject(
              signal?.aborted === true || by === "SIGINT" ? interruptedAfter(seen) : noResult(code, by, seen),
            );
          // Messages that the child sent before it exited may still be in transit.
          if (child.connected) child.once("disconnect", () => setImmediate(fail));
          else setImmediate(fail);
        };
        child.on("message", onMessage).once("error", onError).once("exit", onExit);
        stopListening = () => child.off("message", onMessage).off("error", onError).off("exit", onExit);
        if (!running.has(child)) onExit(child.exitCode, child.signalCode);
        this.#send({ type: "check", path, options, scratch, directory: process.cwd(), mayStay });
        signal?.addEventListener("abort", stop, { once: true });
        if (signal?.aborted === true) stop();
      });
    } finally {
      signal?.removeEventListener("abort", stop);
      clearTimeout(silence);
      if (signal?.aborted === true) this.idleBytes = null;
      // Do not wait for the exit: freeing the memory of a large search takes a while.
      if (this.idleBytes === null) child.kill("SIGKILL");
      else {
        stopListening();
        this.#keepParentAlive(false);
      }
      removeDirectory(scratch);
    }
  }

  /** Kills the child, whether or not it has answered. Resolves when its memory has been freed. */
  async end(): Promise<void> {
    if (this.#startError !== null) return;
    this.#keepParentAlive(true);
    this.#child.kill("SIGKILL");
    await this.#exited;
  }

  #keepParentAlive(isKept: boolean): void {
    for (const handle of [this.#child, this.#child.channel]) {
      if (isKept) handle?.ref();
      else handle?.unref();
    }
  }

  #send(message: ToProcess): void {
    // Ignore send errors: if the child has ended, the "exit" event reports that.
    this.#child.send(message, () => {});
  }
}

/** Node.js throws some errors of a start. It reports others, such as a lack of file descriptors, by the event "error". */
function startChild(): ChildProcess {
  const environment = withFreshPages(process.env);
  try {
    return fork(fileURLToPath(new URL("./process-main.js", import.meta.url)), [], {
      env: inheritedEnvironment(environment),
      execArgv: inheritedArguments(process.execArgv),
      stdio: ["ignore", "inherit", "inherit", "ipc"],
      serialization: "advanced",
    });
  } catch (error) {
    throw notStarted(error as Error);
  }
}

function notStarted({ message }: Error): UserError {
  return new UserError(EXIT.system, `the search could not be started: ${message}`);
}

function interruptedAfter(seen: Progress | null): UserError {
  return new UserError(EXIT.interrupted, `interrupted${foundText(seen)}`);
}

function noResult(code: number | null, by: NodeJS.Signals | null, seen: Progress | null): UserError {
  const after = seen === null ? "" : ` after ${grouped(seen.distinct)} distinct states, depth ${seen.depth}`;
  const how = by === null ? `exited with code ${code}` : `was killed by ${by}`;
  const why = by === "SIGKILL" ? ". The machine probably ran out of memory; lower --max-memory" : "";
  return new UserError(EXIT.system, `the search process ${how}${after}${why}${foundText(seen)}`);
}

/** Returns the end of an error message for a child that had found a failure, but sent no result. */
function foundText(seen: Progress | null): string {
  return seen?.found === undefined ? "" : `. ${repeatText(seen.found)}`;
}
