/**
 * Stands in for driver.py and expanding.py, so that `dscheck spark --master session:...` runs without Spark. The executor
 * is the real program, in a process with its own directory and environment. The levels are kept in an array.
 */
import { type ChildProcessWithoutNullStreams, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, symlinkSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import type { Readable, Writable } from "node:stream";
import { setTimeout } from "node:timers/promises";
import type { PartitionBlock } from "../../src/spark/blocks/exchange.ts";
import { inPresentFormat } from "../../src/spark/blocks/format-1.ts";
import type { LevelToExpand } from "../../src/spark/expander.ts";
import { frameOf, LENGTHS_BYTES, lengthsIn, type SparkFrame } from "../../src/spark/frames.ts";
import { Merge } from "../../src/spark/merge.ts";
import type { ListedExecutor, ReadFailure } from "../../src/spark/setup/executor-watch.ts";
import type { LockRecord } from "../../src/spark/setup/storage-lock.ts";
import type { SentFiles } from "../../src/spark/spark-driver.ts";
import type { Committed } from "../../src/spark/stored-search.ts";
import { BINARY, cleanEnvironment, type Ran, ROOT, Scratch } from "../cli/binary.ts";

/** The contents of `--storage`, by depth. */
export interface Storage {
  readonly levels: (readonly PartitionBlock[])[];
  readonly commits: Committed[];
  /** The files of the lock; absent until a command has locked the storage. */
  claims?: LockRecord[];
}

/** Reads a frozen storage. */
export function storageIn(json: string, levelCount?: number): Storage {
  const all: { commit: Committed; rows: [number, string][] }[] = JSON.parse(json);
  const levels = all.slice(0, levelCount);
  return {
    commits: levels.map(({ commit }) => commit),
    levels: levels.map(({ rows }) =>
      rows.map(([partition, text]) => ({ partition, block: new Uint8Array(Buffer.from(text, "base64")) })),
    ),
  };
}

export interface Machine {
  readonly directory: string;
  readonly environment: NodeJS.ProcessEnv;
}

export interface Machines {
  readonly user: Machine;
  readonly executor: Machine;
  /** Returns Spark's list of executors once this many levels are written. One of them may not see the storage. */
  readonly listed?: (levelCount: number) => readonly (ListedExecutor & { readonly failure?: ReadFailure })[];
}

const APPLICATION = "app-mock";

type Request =
  | { readonly do?: undefined }
  | { readonly do: "open"; readonly files: SentFiles }
  | { readonly do: "begin"; readonly partitions: readonly number[]; readonly lengths: readonly number[] }
  | { readonly do: "commit"; readonly committed: Committed }
  | { readonly do: "read-commit"; readonly depth: number }
  | { readonly do: "read-initial" | "last-commit" | "count-tasks" | "list-executors" | "test-storage" }
  | LockRequest
  | Expansion;

type LockRequest =
  | ({ readonly do: "lock" } & Pick<LockRecord, "name" | "holder">)
  | { readonly do: "remove-claim"; readonly name: string }
  | { readonly do: "list-claims" | "unlock" };

interface Expansion {
  readonly do: "expand";
  readonly level: LevelToExpand;
  readonly widths: readonly number[];
  readonly partitions: number;
  readonly stores: boolean;
}

interface FromExecutor {
  readonly next?: true;
  readonly partition?: number;
  readonly done?: object;
}

/** Runs `dscheck spark` with `words` on the machine `user`. The mock cannot build a trace. */
export async function onMockSpark(
  words: readonly string[],
  storage: Storage,
  machines: Machines,
  binary = BINARY,
): Promise<Ran> {
  const scratch = new Scratch();
  const socket = join(scratch.directory, "socket");
  const cluster = ["--master", `session:${socket}`, "--storage", "file:/mock", "--node", BINARY];
  const { directory: cwd, environment } = machines.user;
  let isOver = false;
  const ran = new Promise<Ran>((resolve) => {
    const given = { cwd, env: { ...cleanEnvironment(), ...environment } };
    const child = execFile(
      process.execPath,
      [binary, "spark", ...words, ...cluster],
      given,
      (_, stdout, stderr) => {
        isOver = true;
        resolve({ code: child.exitCode, stdout, stderr });
      },
    );
  });
  const connection = await connected(socket, () => isOver);
  if (connection !== null) await new MockDriver(storage, machines, scratch.directory).serve(connection);
  scratch.remove();
  return ran;
}

/** Tries until dscheck listens or has ended. The file of the socket exists before dscheck listens. */
async function connected(path: string, isOver: () => boolean): Promise<Socket | null> {
  for (; !isOver(); await setTimeout(20)) {
    const socket = connect(path);
    try {
      await once(socket, "connect");
      return socket;
    } catch (error) {
      if (!["ENOENT", "ECONNREFUSED"].includes((error as NodeJS.ErrnoException).code!)) throw error;
    }
  }
  return null;
}

class MockDriver {
  readonly #storage: Storage;
  readonly #machines: Machines;
  readonly #root: string;
  #claimName: string | null = null;
  #executor: ChildProcessWithoutNullStreams | null = null;
  #answers: AsyncGenerator<SparkFrame<FromExecutor>> | null = null;

  constructor(storage: Storage, machines: Machines, root: string) {
    this.#storage = storage;
    this.#machines = machines;
    this.#root = root;
  }

  async serve(socket: Socket): Promise<void> {
    try {
      for await (const { head, data } of framesOf<Request>(socket))
        send(socket, ...(await this.#answer(head, data)));
    } finally {
      socket.destroy();
      if (this.#executor?.kill()) await once(this.#executor, "exit");
    }
  }

  async #answer(request: Request, data: Uint8Array): Promise<[head: unknown, data?: Uint8Array]> {
    const { levels, commits } = this.#storage;
    const executors = this.#machines.listed?.(levels.length) ?? [];
    switch (request.do) {
      case undefined:
        return [{}];
      case "open":
        this.#startExecutor(request.files);
        return [
          {
            committed: commits.at(-1) ?? null,
            settings: { "spark.master": "local" },
            application: { id: APPLICATION, webUi: null },
          },
        ];
      case "lock":
      case "remove-claim":
      case "list-claims":
      case "unlock":
        return [{ claims: this.#claimsAfter(request) }];
      case "list-executors":
        return [{ executors }];
      case "test-storage":
        return [{ failures: executors.flatMap(({ failure }) => failure ?? []) }];
      case "last-commit":
        return [{ committed: commits.at(-1) ?? null }];
      case "count-tasks":
        return [{ tasks: 1 }];
      case "begin": {
        let end = 0;
        levels[0] = request.lengths.map((length, at) => {
          end += length;
          return { partition: request.partitions[at], block: data.subarray(end - length, end) };
        });
        return [{}];
      }
      case "commit":
        commits.push(request.committed);
        return [{}];
      case "read-commit":
        return [commits[request.depth]];
      case "read-initial": {
        const blocks = levels[0].map(({ block }) => block);
        const partitions = levels[0].map(({ partition }) => partition);
        return [{ partitions, lengths: blocks.map(({ length }) => length) }, Buffer.concat(blocks)];
      }
      case "expand":
        return [await this.#expand(request)];
      default:
        throw new Error(`the mock cannot answer ${JSON.stringify(request)}`);
    }
  }

  #claimsAfter(request: LockRequest): readonly LockRecord[] {
    const { claims = [] } = this.#storage;
    if (request.do === "list-claims") return claims;
    if (request.do === "lock") {
      this.#claimName = request.name;
      this.#storage.claims = [...claims, { ...request, application: APPLICATION, renewedMs: 0 }];
    } else {
      const removed = request.do === "remove-claim" ? request.name : this.#claimName;
      this.#storage.claims = claims.filter(({ name }) => name !== removed);
    }
    return this.#storage.claims;
  }

  #startExecutor(files: SentFiles): void {
    const search = join(this.#root, "search");
    mkdirSync(search);
    for (const [file, name] of files) copyFileSync(file, join(search, name));
    symlinkSync(ROOT, join(this.#root, "dscheck-package"));
    this.#executor = spawn(process.execPath, [join(ROOT, "dist/spark/expanding-program.js"), search], {
      cwd: this.#machines.executor.directory,
      env: { ...cleanEnvironment(), ...this.#machines.executor.environment },
    });
    this.#answers = framesOf(this.#executor.stdout);
  }

  async #expand({ level, widths, partitions, stores }: Expansion): Promise<object> {
    const { levels } = this.#storage;
    const merges = Array.from({ length: partitions }, () => new Merge());
    const report = await this.#runTask(level, partitions, ({ partition, block }) =>
      merges[partition].add(block),
    );
    let known = 0;
    for (const { partition, block } of levels.slice(0, widths.length).flat()) {
      known += Buffer.from(block).readUInt32LE(0);
      merges[partition].remove(inPresentFormat(block));
    }
    const made = merges.flatMap((merge, partition) =>
      Array.from(merge.finish(1000), (one) => ({ ...one, partition })),
    );
    if (stores) levels[widths.length] = made;
    return { counted: [report], known, states: made.reduce((sum, { stateCount }) => sum + stateCount, 0) };
  }

  async #runTask(
    level: LevelToExpand,
    partitions: number,
    onFound: (found: PartitionBlock) => void,
  ): Promise<object> {
    const { stdin } = this.#executor!;
    const blocks = this.#storage.levels[level.depth].map(({ block }) => block);
    send(stdin, { do: "expand", level, partitions });
    for (;;) {
      const { done, value } = await this.#answers!.next();
      if (done === true) throw new Error(`the executor has exited: ${this.#executor!.stderr.read()}`);
      const { head, data } = value;
      if (head.done !== undefined) return head.done;
      if (head.next) send(stdin, blocks.length === 0 ? { end: true } : {}, blocks.shift());
      else onFound({ partition: head.partition!, block: data });
    }
  }
}

function send(stream: Writable, head: unknown, data?: Uint8Array): void {
  stream.write(Buffer.concat(frameOf(head, data)));
}

async function* framesOf<Head>(stream: Readable): AsyncGenerator<SparkFrame<Head>> {
  let received = Buffer.alloc(0);
  for await (const bytes of stream) {
    received = Buffer.concat([received, bytes]);
    while (received.length >= LENGTHS_BYTES) {
      const { text, data } = lengthsIn(received);
      const dataAt = LENGTHS_BYTES + text;
      if (received.length < dataAt + data) break;
      const head = JSON.parse(received.subarray(LENGTHS_BYTES, dataAt).toString());
      yield { head, data: new Uint8Array(received.subarray(dataAt, dataAt + data)) };
      received = received.subarray(dataAt + data);
    }
  }
}
