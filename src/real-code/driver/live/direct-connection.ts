/**
 * A connection to a driver process through named pipes. A walk waits for each answer, and passing it through the
 * launcher and a thread would take longer than most steps of a library. The launcher still starts and ends the process.
 */
import { type DriverCommand, LaunchedDriver } from "../launched-driver.ts";
import type { LauncherRequest } from "../launcher.ts";
import type { Connection } from "../protocol.ts";
import { strayLineFailure } from "../stray-line.ts";
import { type PipeFiles, Pipes } from "./pipes.ts";

/** Commands of this total size fit into any pipe, so writing them cannot block while the driver waits to answer. */
const BATCH_BYTES = 4000;

export class DirectConnection implements Connection {
  readonly #launched: LaunchedDriver;
  #pipes: Pipes;

  constructor(command: DriverCommand) {
    this.#launched = new LaunchedDriver(command);
    this.#pipes = this.#start();
  }

  ask(commands: readonly string[]): readonly string[] {
    const lines: string[] = [];
    while (lines.length < commands.length) {
      const end = batchEnd(commands, lines.length);
      this.#launched.beginWait();
      this.#pipes.write(commands.slice(lines.length, end));
      while (lines.length < end) {
        const line = this.#pipes.readLine();
        if (line === null) throw this.#ended(commands.slice(0, lines.length + 1));
        lines.push(line);
        this.#launched.beginWait();
      }
      this.#launched.endWait();
    }
    const { surplus } = this.#pipes;
    if (surplus === "") return lines;
    throw this.#launched.ended(strayLineFailure([...lines, ...surplus.split("\n")]), commands);
  }

  errors(): string {
    this.#launched.request({ do: "report" });
    return this.#launched.errors();
  }

  restart(): void {
    this.#pipes.close();
    this.#launched.stop();
    this.#pipes = this.#start();
  }

  #start(): Pipes {
    const paths = this.#request({ do: "make pipes" }) as PipeFiles;
    const pipes = new Pipes(paths);
    this.#request({ do: "start", pipes: paths });
    return pipes;
  }

  #request(task: LauncherRequest): readonly string[] {
    const { lines, failure } = this.#launched.request(task);
    if (failure !== null) throw this.#launched.ended(failure, []);
    return lines;
  }

  #ended(commands: readonly string[]): Error {
    this.#launched.endWait();
    return this.#launched.ended(this.#launched.request({ do: "await end" }).failure!, commands);
  }
}

/** Returns the end of the batch that starts at `start`. A batch has at least one command. */
function batchEnd(commands: readonly string[], start: number): number {
  if (start === commands.length - 1) return commands.length;
  let bytes = 0;
  for (let end = start; end < commands.length; end++) {
    bytes += Buffer.byteLength(commands[end]) + 1;
    if (bytes > BATCH_BYTES && end > start) return end;
  }
  return commands.length;
}
