/** The plain data that the main thread and the workers exchange for one round of walks. */
import type { ParameterValue } from "../../spec/parameters.ts";

export type ParameterValues = Readonly<Record<string, ParameterValue>>;

export interface WalkRound {
  readonly seed: number;
  /** The number of the round's first walk. A walk depends only on the seed and on its number. */
  readonly firstWalk: number;
  /** The round ends after about this many steps; null for no limit. */
  readonly stepsMax: number | null;
  /** Whether the round ends when walks seldom find a new value, which is a sign of a small model. */
  readonly endsIfStale: boolean;
  /** Whether the walks vary the spec's parameters; see variants.ts. */
  readonly varies: boolean;
  /** The names of the failures that are already reported. */
  readonly known: readonly string[];
  /** A bitmap with a bit for the hash of each value that a walk of any round has seen. */
  readonly seen: SharedArrayBuffer;
}

/** The work of one worker since its last report. */
export interface WalkReport {
  walks: number;
  steps: number;
  /** The number of values of variables, other than networks, that no earlier walk has seen. */
  newValues: number;
  /** The number of steps of each action. */
  readonly taken: Map<string, number>;
  readonly reached: Set<string>;
  /** The parameters that were varied, with the values that they had. */
  readonly varied: Map<string, ParameterValue[]>;
  /** The name of a failure that the worker is about to shrink. */
  shrinking?: string;
  candidate?: Candidate;
}

/** A shrunk failure that a search has yet to confirm. */
export interface Candidate {
  readonly walk: number;
  readonly failure: string;
  /** The path; see guide.ts. */
  readonly guide: string;
  /** The parameters whose values differ from the given ones. */
  readonly parameters: ParameterValues;
}

export function emptyReport(): WalkReport {
  return { walks: 0, steps: 0, newValues: 0, taken: new Map(), reached: new Set(), varied: new Map() };
}
