/**
 * The kinds of search, as plain data that can cross threads. To add a kind, add a member to SearchKind. The compiler then
 * demands its row in TRAITS, and a case in every switch over the kinds.
 */
import type { Dump, Walks } from "../../spec/model/ordered.ts";

export type SearchKind =
  | LevelsKind
  | ReducedKind
  | SampleKind
  | GuidedKind
  | WalksKind
  | OrderedKind
  | TlcWalksKind;

/** The exhaustive breadth-first search. A TLA+ spec that depends on TLC's order gets the ordered search instead. */
export interface LevelsKind {
  readonly name: "levels";
  /** Set if the limit on states applies only between levels. */
  readonly completesLevels?: true;
}

/** The exhaustive search of `--reduce`, which stores sets of states (reduce/). It has one worker. */
export interface ReducedKind {
  readonly name: "reduced";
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
export interface WalksKind {
  readonly name: "walks";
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

export const LEVELS: LevelsKind = { name: "levels" };

/** The ways in which the shared parts of a search depend on its kind. */
export interface Traits {
  /** Whether Sets and Maps may be split. A simulation chooses by hashes of values, which a split would change. */
  readonly maySplit: boolean;
  /** Whether the first worker loads a second copy of the spec, for the cross-check. */
  readonly loadsCopy: boolean;
  /** Whether the VIEW of a TLA+ spec applies. It could drop a state of a guide. */
  readonly appliesView: boolean;
  /** Whether the digests of a real library are audited. */
  readonly auditsDigests: boolean;
}

const TRAITS: Readonly<Record<SearchKind["name"], Traits>> = {
  levels: { maySplit: true, loadsCopy: true, appliesView: true, auditsDigests: true },
  reduced: { maySplit: false, loadsCopy: false, appliesView: false, auditsDigests: false },
  sample: { maySplit: false, loadsCopy: true, appliesView: true, auditsDigests: true },
  guided: { maySplit: false, loadsCopy: false, appliesView: false, auditsDigests: false },
  walks: { maySplit: false, loadsCopy: false, appliesView: false, auditsDigests: false },
  ordered: { maySplit: false, loadsCopy: true, appliesView: true, auditsDigests: false },
  "tlc-walks": { maySplit: false, loadsCopy: false, appliesView: true, auditsDigests: false },
};

export function traitsOf({ name }: SearchKind): Traits {
  return TRAITS[name];
}

/** The search expands about `width` states of each level, chosen by a hash of their content and `seed`. */
export interface Sample {
  readonly width: number;
  readonly seed: number;
  /** Set for random walks, which store no states: their number, and their maximum length. */
  readonly walks?: { readonly count: number; readonly depth: number };
}

/** Returns the sample of each level that a search expands; null if it expands whole levels, or has no levels. */
export function sampleOf(kind: SearchKind): Sample | null {
  switch (kind.name) {
    case "sample":
      return { width: kind.width, seed: kind.seed };
    case "guided":
      // A path has one state at each depth.
      return { width: 1, seed: kind.seed };
    case "levels":
    case "reduced":
    case "walks":
    case "ordered":
    case "tlc-walks":
      return null;
  }
}

export function isDepthFirst(kind: SearchKind): boolean {
  return kind.name === "ordered" && kind.isDepthFirst;
}
