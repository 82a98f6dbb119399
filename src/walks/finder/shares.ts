/** Divides the work of the bug finder among its tracks. `bench/tracks.js` measures what each row finds. */

import type { SizedModel } from "../../search/bounds/declare.ts";
import type { DelayRules } from "../delays/delay-search.ts";
import { budgetsToLeaveOut } from "./subsets.ts";

/** A kind of track. */
interface Row {
  /** Its name in the benchmark. */
  readonly name: string;
  /** Null for paced walks. */
  readonly rules: DelayRules | null;
  /** The part of the work, relative to the other tracks. */
  readonly weight: number;
}

export interface Share extends Row {
  readonly sized: SizedModel;
}

const UNDELAYED = { hasCuts: false, hasLateArrivals: false } as const;
const LATE = { ...UNDELAYED, hasLateArrivals: true };
const CUTS = { ...LATE, hasCuts: true };
const EAGER = { ...UNDELAYED, isEager: true } as const;
const AUDIENCES = { ...EAGER, audiences: "any" } as const;
const PAIRS = { ...EAGER, audiences: "pairs" } as const;

/** The tracks of the smallest usual cluster, where most bugs show, and show soonest. */
export const SMALL_CLUSTER_TRACKS: readonly Row[] = [
  { name: "pairs", rules: PAIRS, weight: 18 },
  { name: "audiences", rules: AUDIENCES, weight: 3 },
  { name: "late arrivals", rules: LATE, weight: 9 },
  { name: "cuts", rules: CUTS, weight: 3 },
  { name: "walks", rules: null, weight: 9 },
];

/** With five nodes, a quorum needs the answers of two others. That shows bugs in counting answers. */
const OF_FIVE: readonly Row[] = [
  { name: "five nodes: pairs", rules: { ...PAIRS, prefersNewValues: true }, weight: 15 },
  { name: "five nodes: cuts", rules: CUTS, weight: 1 },
  { name: "five nodes: walks", rules: null, weight: 11 },
];

/** Few bugs need an even number of nodes, as some of membership changes do. */
const OF_OTHER: readonly Row[] = [
  { name: "other sizes: undelayed", rules: UNDELAYED, weight: 7 },
  { name: "other sizes: walks", rules: null, weight: 1 },
];

/** Hardly any bug needs more than five nodes. */
const OF_LARGER: readonly Row[] = [{ name: "over five nodes: walks", rules: null, weight: 1 }];

/** The track of each subset of the budgets. */
const OF_SUBSET = { name: "fewer budgets", rules: LATE, weight: 5 } as const;

/** The only track whose coverage the report claims. */
const EXACT: Row = { name: "exact", rules: { ...UNDELAYED, isExact: true }, weight: 3 };

const SMALL_SIZE = 3;
const FIVE_SIZE = 5;

/** The number of members of the largest set of ids. */
function clusterSizeOf({ model }: SizedModel): number {
  return Math.max(0, ...model.idSets.map(({ size }) => size));
}

/**
 * `models` begins with the given size. The tracks of one model follow each other in the result, so that one worker gets
 * them, and they share their evaluations.
 */
export function sharesOf(models: readonly SizedModel[]): Share[] {
  const ofSize = (size: number): SizedModel | undefined => models.find((one) => clusterSizeOf(one) === size);
  const small = ofSize(SMALL_SIZE) ?? models[0];
  const others = models.filter((sized) => sized !== small);
  return [small, ...others].flatMap((sized) => {
    const isLarge = sized === ofSize(FIVE_SIZE) || sized === models[0];
    const rest = clusterSizeOf(sized) > FIVE_SIZE ? OF_LARGER : OF_OTHER;
    const rows = sized === small ? SMALL_CLUSTER_TRACKS : isLarge ? OF_FIVE : rest;
    return rows.map((row) => ({ ...row, sized }));
  });
}

/** Adds the tracks that spend only some budgets. */
export function withSubsets(shares: readonly Share[], seed: number): Share[] {
  const { sized } = shares[0];
  const ofSubsets = budgetsToLeaveOut(sized.model, seed).map((unspent) => ({
    ...OF_SUBSET,
    sized,
    rules: { ...OF_SUBSET.rules, unspent },
  }));
  return [...ofSubsets, ...shares];
}

/** Splits the walks into more tracks, until every worker can have one. */
export function spread(shares: readonly Share[], workers: number): Share[] {
  const weightMax = totalWeightOf(shares) / workers;
  return shares.flatMap((share) => {
    const count = share.rules === null ? Math.ceil(share.weight / weightMax) : 1;
    return Array.from({ length: count }, () => ({ ...share, weight: share.weight / count }));
  });
}

/** Adds the exact search of the first model. It comes last, because the index of a track selects its walks. */
export function withExactSearch(shares: readonly Share[]): Share[] {
  return [...shares, { ...EXACT, sized: shares[0].sized }];
}

function totalWeightOf(shares: readonly Share[]): number {
  return shares.reduce((sum, { weight }) => sum + weight, 0);
}

/** Returns the worker of each track. Each worker gets a range of tracks, and all ranges have about the same weight. */
export function workersOf(shares: readonly Share[], workers: number): number[] {
  const total = totalWeightOf(shares);
  return shares.map(({ weight }, at) =>
    Math.floor((workers * (totalWeightOf(shares.slice(0, at)) + weight / 2)) / total),
  );
}
