/**
 * The Node.js process that expands and merges states for one Python worker of a cluster (expanding.py). It reads tasks
 * from standard input and waits for nothing else, so all its I/O is synchronous.
 */

import { readFileSync, readSync, writeSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import { beginSpecThread } from "../search/begin-spec-thread.ts";
import { failureOf } from "../search/failure-of.ts";
import type { SearchOptions } from "../search/options.ts";
import { callMemory } from "../search/spec-calls.ts";
import type { SourceLocation } from "../spec/call-site.ts";
import type { Spec } from "../spec/define-spec.ts";
import { SpecError } from "../spec/errors.ts";
import type { Model } from "../spec/model/model.ts";
import type { ParameterValue } from "../spec/parameters.ts";
import { inPresentFormat } from "./blocks/format-1.ts";
import { type Counted, NOTHING } from "./counts.ts";
import { type SentEnvironment, useEnvironment } from "./environment.ts";
import { Expander, type LevelToExpand, type Marked } from "./expander.ts";
import { frameOf, LENGTHS_BYTES, lengthsIn, type SparkFrame } from "./frames.ts";
import { layoutOf, reserveTables } from "./level-tables.ts";
import { Merge } from "./merge.ts";
import { beginSeeing, seenSoFar, type ThreadObservations } from "./seen.ts";

/** The contents of job.json, which the Spark driver sends to the cluster along with the spec. */
export interface SparkJob {
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly options: SearchOptions;
  /** The path of the spec's bundle on the user's machine, for locations in messages. */
  readonly bundle: string;
  /** The result of `layoutOf` on the user's machine. */
  readonly layout: string;
  readonly environment: SentEnvironment;
  /** The files that the spec read while it loaded on the user's machine, and the names of their copies. */
  readonly copies: readonly (readonly [name: string, copy: string])[];
}

/** The answer to an `expand` task. */
export type TaskReport = Counted & ThreadObservations;

type Task =
  | { readonly do: "expand"; readonly level: LevelToExpand; readonly partitions: number }
  | { readonly do: "merge" }
  | { readonly do: "convert" }
  | { readonly do: "mark"; readonly level: LevelToExpand; readonly target: number };

/** The number of states in a block. It is large, to keep the number of blocks small. */
const BLOCK_STATES = 2 ** 18;

/** The directory with the files of the search. */
const SEARCH = pathToFileURL(`${process.argv[2]}/`);
const SPEC = new URL("spec.mjs", SEARCH);
const job = JSON.parse(readFileSync(new URL("job.json", SEARCH), "utf8")) as SparkJob;

/** The real `process.exit`. It is saved here because begin-spec-thread.ts replaces it to stop a spec from exiting. */
const end = process.exit.bind(process);

/** All reads share this memory, because allocating a buffer for each block would cause many full garbage collections. */
let input = Buffer.alloc(2 ** 16);

/** Reads exactly `length` bytes from standard input, or returns null at its end. The next call overwrites the result. */
function read(length: number): Buffer | null {
  if (length > input.length) input = Buffer.alloc(length);
  const bytes = input.subarray(0, length);
  for (let at = 0; at < length;) {
    const count = readSync(0, bytes, at, length - at, null);
    if (count === 0) return null;
    at += count;
  }
  return bytes;
}

function readFrame(): SparkFrame | null {
  const lengths = read(LENGTHS_BYTES);
  if (lengths === null) return null;
  const { text, data } = lengthsIn(lengths);
  const head = read(text)?.toString();
  const bytes = read(data);
  return head === undefined || bytes === null ? null : { head: JSON.parse(head), data: bytes };
}

function send(head: unknown, data?: Uint8Array): void {
  for (const part of frameOf(head, data))
    for (let at = 0; at < part.length;) at += writeSync(1, part, at, part.length - at);
}

/** Yields the input frames of the current task, requesting each from the Python worker on demand. Each overwrites the last. */
function* given<Head extends object>(): Generator<SparkFrame<Head>, void> {
  for (;;) {
    send({ next: true });
    const frame = readFrame();
    // The Python worker has exited, and expects no answer.
    if (frame === null) return end(0);
    if ("end" in (frame.head as object)) return;
    yield frame as SparkFrame<Head>;
  }
}

function* blocks(): Generator<Uint8Array, void> {
  for (const { data } of given()) yield inPresentFormat(data);
}

let model: Model | null = null;
let expander: Expander | null = null;

async function begin(): Promise<void> {
  // Standard output carries the frames. The Python worker would take a spec's text for a length, and wait forever.
  Object.defineProperty(process, "stdout", { get: () => process.stderr });
  useEnvironment(job.environment);
  beginSeeing(new Map(job.copies.map(([name, copy]) => [name, readFileSync(new URL(copy, SEARCH))])));
  beginSpecThread(callMemory(1), 0);
  const { default: spec } = (await import(SPEC.href)) as { readonly default: Spec };
  model = spec.instantiate(job.parameters).switchIgnoreOff(job.options.plan.ignoreOff);
}

function expanding(): Expander {
  if (layoutOf(model!) !== job.layout)
    throw new SpecError(
      "the spec has other variables or actions on a Spark executor than on this machine; it must not depend on the machine that loads it",
    );
  const { options } = job;
  expander ??= new Expander(model!, options, reserveTables(model!, options.memoryBytesMax));
  return expander;
}

function expand({ level, partitions }: Task & { readonly do: "expand" }): Counted {
  try {
    const found = expanding().expand(blocks(), level, partitions);
    for (;;) {
      const { done, value } = found.next();
      if (done === true) return value;
      send({ partition: value.partition }, value.block);
    }
  } catch (error) {
    // The expander may have stopped in the middle of an update, so the next task gets a new one.
    expander = null;
    return { ...NOTHING, failure: inUsersBundle(failureOf(error, model)) };
  }
}

function seenHere(): ThreadObservations {
  const { reads, observations } = seenSoFar();
  return {
    reads,
    observations: observations.map((one) =>
      one.type === "note" ? { ...one, note: inUsersBundle(one.note) } : one,
    ),
  };
}

/** Replaces the path of this executor's bundle by its path on the user's machine, which has the source map. */
function inUsersBundle<Placed extends { readonly message: string; readonly location: SourceLocation | null }>(
  placed: Placed,
): Placed {
  const { message, location } = placed;
  const here = fileURLToPath(SPEC);
  return {
    ...placed,
    message: message.replaceAll(SPEC.href, job.bundle).replaceAll(here, job.bundle),
    location: location?.file === here ? { ...location, file: job.bundle } : location,
  };
}

function merge(): void {
  const merge = new Merge();
  for (const { head, data } of given<{ readonly known: boolean }>())
    if (head.known) merge.remove(data);
    else merge.add(data);
  for (const { block, stateCount } of merge.finish(BLOCK_STATES)) send({ states: stateCount }, block);
}

function mark({ level, target }: Task & { readonly do: "mark" }): void {
  const above: Marked[] = [];
  for (const { head, data } of given<{ readonly marks: number }>())
    above.push({
      marks: new Uint8Array(data.subarray(0, head.marks)),
      block: new Uint8Array(data.subarray(head.marks)),
    });
  for (const { marks, block } of expanding().mark(blocks(), level, target, above))
    send({ marks: marks.length }, Buffer.concat([marks, block]));
}

await begin();
for (let frame = readFrame(); frame !== null; frame = readFrame()) {
  const task = frame.head as Task;
  try {
    let done: TaskReport | boolean = true;
    if (task.do === "expand") done = { ...expand(task), ...seenHere() };
    else if (task.do === "merge") merge();
    else if (task.do === "mark") mark(task);
    else for (const block of blocks()) send({}, block);
    send({ done });
  } catch (error) {
    send({ error: failureOf(error, model).message });
    break;
  }
}
end(0);
