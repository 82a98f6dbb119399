/**
 * The shared memory of the workers of `dscheck tlc -simulate`.
 *
 * A worker that finds a violation does not stop the others at once. They first take as many steps as it did, so the
 * earliest violation of all is found, however the threads were scheduled.
 */
import { BroadcastChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import { specScope } from "../../base/spec-scope.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, type SharedMemory, STATS, statsOf, total } from "../../engine/store/memory.ts";
import type { CodedRegisters, Team } from "../../spec/model/ordered.ts";

/** How long slower workers may delay a result. After hours of walks, they could be many minutes behind. */
const CATCH_UP_MS = 10_000;

/** The board begins with a flag that some worker has ended. Then each worker has a cache line, which only it writes. */
const ROW = { traces: 0, endStep: 1, deadline: 2 } as const;
const ROW_BYTES = 64;

type Sent = [worker: number, registers: CodedRegisters];

export function walkBoard(workers: number): SharedArrayBuffer {
  return new SharedArrayBuffer(ROW_BYTES * (1 + workers));
}

export class WalkTeam implements Team {
  readonly worker: number;
  readonly size: number;
  readonly #memory: SharedMemory;
  readonly #stats: Float64Array;
  readonly #hasEnd: Int32Array;
  readonly #rows: readonly Float64Array[];
  /** A process runs only one simulation, so the name can be fixed. */
  readonly #channel = new BroadcastChannel("dscheck registers");
  #arrived = new Map<number, CodedRegisters>();

  constructor(memory: SharedMemory, board: SharedArrayBuffer, worker: number) {
    this.worker = worker;
    this.size = board.byteLength / ROW_BYTES - 1;
    this.#memory = memory;
    this.#stats = statsOf(memory, worker);
    // Messages arrive as events while the worker pauses for its output.
    this.#channel.onmessage = (event) => this.#arrived.set(...(event as { data: Sent }).data);
    specScope.defer(() => this.#channel.close());
    this.#hasEnd = new Int32Array(board);
    this.#rows = Array.from({ length: this.size }, (_, at) => new Float64Array(board, ROW_BYTES * (1 + at)));
  }

  get generated(): number {
    return total(this.#memory, STATS.generated);
  }

  get traces(): number {
    return this.#rows.reduce((sum, row) => sum + row[ROW.traces], 0);
  }

  get isInterrupted(): boolean {
    return this.#memory.control[CONTROL.interrupt] !== STOP.none;
  }

  beginWalk(): void {
    this.#rows[this.worker][ROW.traces]++;
  }

  publish(generated: number, longest: number): void {
    const { control } = this.#memory;
    this.#stats[STATS.generated] = generated;
    if (longest > control[CONTROL.depth]) control[CONTROL.depth] = longest;
  }

  exchange(own: CodedRegisters): ReadonlyMap<number, CodedRegisters> {
    this.#channel.postMessage([this.worker, own]);
    // Node.js accepts a BroadcastChannel here, although its types say otherwise.
    const port = this.#channel as unknown as MessagePort;
    for (let next = receiveMessageOnPort(port); next !== undefined; next = receiveMessageOnPort(port))
      this.#arrived.set(...(next.message as Sent));
    const latest = this.#arrived;
    this.#arrived = new Map();
    return latest;
  }

  leave(): void {
    this.#channel.close();
  }

  endAt(step: number, now: number): void {
    const row = this.#rows[this.worker];
    row[ROW.endStep] = step + 1;
    row[ROW.deadline] = now + CATCH_UP_MS;
    // Pairs with the load in `hasEndedBefore`, which may also see half a row of another worker, and skips zeros.
    Atomics.store(this.#hasEnd, 0, 1);
  }

  hasEndedBefore(step: number, now: number): boolean {
    // Pairs with the store in `endAt`.
    if (Atomics.load(this.#hasEnd, 0) === 0) return false;
    return this.#rows.some((row) => reaches(step, row[ROW.endStep]) || reaches(now, row[ROW.deadline]));
  }
}

function reaches(value: number, limit: number): boolean {
  return limit !== 0 && value >= limit;
}
