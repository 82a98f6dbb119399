/** A worker's program for `dscheck tlc -simulate`. All workers walk, and then the first one reports for all. */
import type { Engine } from "../../engine/engine.ts";
import type { Violation } from "../../engine/step/trace.ts";
import { mute } from "../../sanitizer/patches/spec-console.ts";
import { configured, type WalkerResults, type Walks } from "../../spec/model/ordered.ts";
import { StorageError } from "../disk/storage.ts";
import type { SearchOptions } from "../options.ts";
import { dumpFile } from "./dump-file.ts";
import { type OrderedReport, orderedOptions, reportOf } from "./ordered-program.ts";
import { plainViolationOf } from "./ordered-trace.ts";
import { WalkTeam } from "./walk-team.ts";

export interface WalkerReport {
  readonly worker: number;
  readonly walked: WalkerResults;
  /** The main thread reports these itself if another worker never finishes. */
  readonly violations: readonly Violation[];
}

/** A worker's connection to the other workers. */
export interface WalkLink {
  readonly worker: number;
  readonly board: SharedArrayBuffer;
  readonly send: (report: WalkerReport) => void;
  /** Waits for the results of all workers. Only the first worker receives them. */
  readonly receive: () => Promise<readonly WalkerResults[]>;
}

/** Call this before loading the spec. Only the first worker shows the output of assumptions and of Init. */
export function prepareWalker({ workers }: SearchOptions, worker: number): void {
  configured.workers = workers;
  mute(worker > 0);
}

/** Returns null in all workers but the first. */
export async function walkInTeam(
  engine: Engine,
  options: SearchOptions,
  walks: Walks,
  { worker, board, send, receive }: WalkLink,
): Promise<OrderedReport | null> {
  const { model, memory } = engine;
  const team = new WalkTeam(memory, board, worker);
  const walker = model.frontEnd!.run.walker({
    ...orderedOptions(model, options),
    walks,
    team,
    open: (file) => dumpFile(file, failWith),
  });
  mute(false);
  while (walker.advance()) await outputSent();
  team.leave();
  await outputSent();
  const walked = walker.walked();
  send({ worker, walked, violations: walked.result.findings.map(plainViolationOf) });
  return worker === 0 ? reportOf(engine, options, walker.merge(await receive())) : null;
}

/** A simulation may be endless, so the error cannot wait for its verdict. */
function failWith(message: string): never {
  throw new StorageError(message);
}

/** A thread keeps its output in memory until its event loop runs, so an endless simulation must pause for it. */
async function outputSent(): Promise<void> {
  if (process.stderr.writableLength > 0) await new Promise((resume) => process.stderr.write("", resume));
}
