/**
 * The kind of a search says which program its workers run. It follows from the plan's method. A method that consists of
 * several programs also needs a task, which names one of them and has its input.
 */

import type { Dump, Walks } from "../../spec/model/ordered.ts";
import type { Method, Plan } from "../plan/plan.ts";

export type WorkerTask = SampleKind | GuidedKind | WalkBatchKind | OrderedKind | TlcWalksKind;

export type SearchKind = WorkerTask | KindWithoutInput;

interface KindWithoutInput {
  /**
   * "levels": the exhaustive breadth-first search. A TLA+ spec that depends on TLC's order gets the ordered search instead.
   * "reduced": the exhaustive search of sets of states (reduce/program.ts).
   * "paths": the proof by one path for each node (reduce/paths).
   * "refuting": the search for a violation before a refusal of any number of rounds (reduce/refute).
   */
  readonly name: "levels" | "reduced" | "paths" | "refuting";
}

/** A breadth-first search that expands about `width` states of each level, chosen by a hash of their content and `seed`. */
export interface SampleKind {
  readonly name: "sample";
  readonly width: number;
  readonly seed: number;
  /** Stop before the first level that has more states than this. */
  readonly widthMax?: number;
  /** Set if the search keeps the messages that a learned `m.ignore` test would drop. */
  readonly skipsLearning?: true;
}

/** A breadth-first search that expands only the states of one path. */
export interface GuidedKind {
  readonly name: "guided";
  /** The path; see walks/guide.ts. */
  readonly guide: string;
  /** The seed of the hashes that identify the states of the path. */
  readonly seed: number;
  /** The failures that the simulation has reported; see walks/failure-names.ts. */
  readonly known: readonly string[];
  /** Whether written `m.ignore` tests are off. Learned tests are always off. */
  readonly keepsIgnored: boolean;
  /** Whether the path also gets the progress test, which reports to `SearchHooks.onStuck`. */
  readonly testsProgress?: true;
}

/** One batch of the random walks of `--simulate`. The workers store no states, and report to `SearchHooks.onWalks`. */
export interface WalkBatchKind {
  readonly name: "walk-batch";
  /** A WalkBatch (walks/batch.ts). The search only passes it to the walks. */
  readonly batch: object;
  /** Whether written `m.ignore` tests are off. Learned tests are always off. */
  readonly keepsIgnored: boolean;
}

/** The search of a TLA+ spec in TLC's order (ordered/), because the user has asked for a dump or for TLC's StateDeque. */
export interface OrderedKind {
  readonly name: "ordered";
  readonly dump: Dump | undefined;
  /** Not for use with `depthMax`. */
  readonly isDepthFirst: boolean;
}

/** The random walks of `dscheck tlc -simulate`. */
export interface TlcWalksKind {
  readonly name: "tlc-walks";
  readonly walks: Walks;
}

interface MethodRow {
  /** The kind of a search without a task. */
  readonly kind: KindWithoutInput;
  readonly tasks?: readonly WorkerTask["name"][];
}

const REDUCED: MethodRow = { kind: { name: "reduced" } };

const KINDS: Readonly<Record<Method, MethodRow>> = {
  levels: { kind: { name: "levels" } },
  ordered: { kind: { name: "levels" }, tasks: ["ordered"] },
  simulation: { kind: { name: "refuting" }, tasks: ["sample", "guided", "walk-batch", "tlc-walks"] },
  reduce: REDUCED,
  sets: REDUCED,
  rounds: REDUCED,
  compact: REDUCED,
  relaxed: REDUCED,
  paths: { kind: { name: "paths" } },
};

interface Planned {
  readonly plan: Plan;
  readonly task?: WorkerTask;
}

export function kindOf({ plan: { method }, task }: Planned): SearchKind {
  const { kind, tasks } = KINDS[method];
  if (task === undefined) return kind;
  if (tasks?.includes(task.name)) return task;
  throw new Error(`bug in dscheck: the method ${method} has the task ${task.name}`);
}

/** The ways in which the shared parts of a search depend on its kind. */
type Trait =
  /** Sets and Maps may be split. A simulation chooses by hashes of values, which a split would change. */
  | "splits"
  /** The first worker loads a second copy of the spec, for the cross-check. */
  | "loads-copy"
  /** The VIEW of a TLA+ spec applies. It could drop a state of a guide. */
  | "applies-view"
  /** The digests of a real library are audited. */
  | "audits-digests"
  /** The first worker's counters of states count sets of states. It works alone, unless the search shares cases. */
  | "counts-sets"
  /** These sets are the cases of the search by paths. All workers take them from a CaseBoard. */
  | "shares-cases";

const TRAITS: Readonly<Record<SearchKind["name"], readonly Trait[]>> = {
  levels: ["splits", "loads-copy", "applies-view", "audits-digests"],
  reduced: ["counts-sets"],
  paths: ["counts-sets", "shares-cases"],
  refuting: ["counts-sets"],
  sample: ["loads-copy", "applies-view", "audits-digests"],
  guided: [],
  "walk-batch": [],
  ordered: ["loads-copy", "applies-view"],
  "tlc-walks": ["applies-view"],
};

export function hasTrait(search: Planned, trait: Trait): boolean {
  return TRAITS[kindOf(search).name].includes(trait);
}

/** The search expands about `width` states of each level, chosen by a hash of their content and `seed`. */
export interface Sample {
  readonly width: number;
  readonly seed: number;
  /** Set for random walks, which store no states: their number, and their maximum length. */
  readonly walks?: { readonly count: number; readonly depth: number };
}

/** Returns the sample of each level that a search expands; null if it expands whole levels, or has no levels. */
export function sampleOf({ task }: Planned): Sample | null {
  if (task?.name === "sample") return { width: task.width, seed: task.seed };
  // A path has one state at each depth.
  return task?.name === "guided" ? { width: 1, seed: task.seed } : null;
}

export function isDepthFirst({ task }: Planned): boolean {
  return task?.name === "ordered" && task.isDepthFirst;
}
