/**
 * Makes synchronous requests to the launcher about one driver process. A spec's functions cannot wait for a promise, so
 * another thread (process-thread.ts) does the input and output, while this thread blocks. The process ends when this
 * thread does.
 */
import type { MessagePort } from "node:worker_threads";
import { specScope } from "../../base/spec-scope.ts";
import { driverWaitBegins, driverWaitEnds } from "../../search/spec-calls.ts";
import type { Launch, LauncherReply, LauncherRequest } from "./launcher.ts";
import type { ProcessThreadSetup } from "./process-thread.ts";
import { commandName, DriverEnded } from "./protocol.ts";

export interface DriverCommand extends Launch {
  /** A temporary directory. The threads that have the same one share a launcher. */
  readonly scratch: string;
}

export class LaunchedDriver {
  readonly #command: string;
  readonly #port: MessagePort;
  // Every spec loads this file, and few need threads.
  readonly #threads = process.getBuiltinModule("node:worker_threads");
  readonly #replied = new Int32Array(new SharedArrayBuffer(4));
  readonly #wait = new Int32Array(new SharedArrayBuffer(4));
  #waitCount = 0;
  #standardError = "";

  constructor({ command, directory, seconds, scratch }: DriverCommand) {
    specScope.retireThread();
    const { MessageChannel, Worker } = this.#threads;
    const { port1, port2: port } = new MessageChannel();
    // A timer cannot wait much longer than a million seconds.
    const launch = { command, directory, seconds: Math.min(seconds, 1e6) };
    const workerData: ProcessThreadSetup = {
      scratch,
      launch,
      port,
      replied: this.#replied,
      wait: this.#wait,
    };
    new Worker(new URL("./process-thread.js", import.meta.url), { workerData, transferList: [port] }).unref();
    this.#command = command;
    this.#port = port1;
  }

  /** Starts the process if there is none. */
  request(task: LauncherRequest): LauncherReply {
    this.#replied[0] = 0;
    this.#port.postMessage(task);
    driverWaitBegins();
    // Pairs with the store in process-thread.ts, which follows the posting of the reply.
    while (Atomics.load(this.#replied, 0) === 0) Atomics.wait(this.#replied, 0, 0);
    driverWaitEnds();
    const reply = this.#threads.receiveMessageOnPort(this.#port)!.message as LauncherReply;
    this.#standardError = reply.standardError;
    return reply;
  }

  stop(): void {
    this.#port.postMessage(null);
  }

  /** Starts the time limit for an answer that the launcher does not see. At the limit, the process is killed. */
  beginWait(): void {
    // Pairs with the load in process-thread.ts, as does the store in `endWait`.
    Atomics.store(this.#wait, 0, ++this.#waitCount);
    driverWaitBegins();
  }

  endWait(): void {
    Atomics.store(this.#wait, 0, 0);
    driverWaitEnds();
  }

  /** Returns the end of the standard error as of the last request, as a suffix for a message. */
  errors(): string {
    const end = this.#standardError.trim().split(/\r?\n/).slice(-3).join(" | ").slice(-400);
    return end === "" ? "" : `. Its standard error ends with: ${end}`;
  }

  /** Returns the error for a failure. The last of the `commands` got no answer. */
  ended(failure: string, commands: readonly string[]): DriverEnded {
    const last =
      commands.length === 0 ? "" : `; its last commands were ${commands.map(commandName).join(", ")}`;
    const message = `the driver "${this.#command}" ${failure}${last}${this.errors()}`;
    return new DriverEnded(message, failure.startsWith("ended") ? this.#standardError : null);
  }
}
