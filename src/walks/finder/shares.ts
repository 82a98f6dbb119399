/** Divides the work of the bug finder among its tracks. `bench/find.js --paper` measures the result. */

import type { SizedModel } from "../../bounds/declare.ts";
import type { DelayRules } from "../delays/delay-search.ts";
import { budgetsToLeaveOut } from "./subsets.ts";

export interface Share {
  readonly sized: SizedModel;
  /** Null for paced walks. */
  readonly rules: DelayRules | null;
  /** The part of the work, relative to the other tracks. */
  readonly weight: number;
}

const UNDELAYED = { order: "fixed", delaysMax: 0, hasCuts: false, hasLateArrivals: false } as const;
const LATE = { ...UNDELAYED, hasLateArrivals: true };
const CUTS = { ...LATE, hasCuts: true };
const EAGER = { ...UNDELAYED, isEager: true } as const;
const AUDIENCES = { ...EAGER, audiences: "any" } as const;
const PAIRS = { ...EAGER, audiences: "pairs" } as const;

type Row = readonly [rules: DelayRules | null, weight: number];

/** The basic tracks of the smallest usual cluster, where most bugs show, and show soonest. */
export const SMALL_CLUSTER_TRACKS: readonly Row[] = [
  [LATE, 14],
  [{ ...UNDELAYED, isBySize: true }, 3],
  [CUTS, 7],
  [{ ...UNDELAYED, delaysMax: 1, hasCuts: true }, 2],
  [{ order: "any", delaysMax: 0 }, 1],
  [{ order: "any", delaysMax: 1 }, 1],
  [{ order: "any", delaysMax: 2 }, 1],
  [null, 10],
];

interface Rows {
  /** The smallest usual cluster. */
  readonly small: readonly Row[];
  /** With five nodes, a quorum needs the answers of two others. That shows bugs in counting answers. */
  readonly five: readonly Row[];
  /** Few bugs need an even number of nodes, as some of membership changes do. */
  readonly other: readonly Row[];
}

/** Never change these tracks; see `FinderOrder.isBasic`. */
const BASIC: Rows = {
  small: SMALL_CLUSTER_TRACKS,
  five: [
    [CUTS, 3],
    [null, 11],
  ],
  other: [
    [UNDELAYED, 1],
    [null, 4],
  ],
};

const FULL: Rows = {
  small: [
    [EAGER, 1],
    [PAIRS, 18],
    [AUDIENCES, 3],
    [LATE, 9],
    [{ ...UNDELAYED, isBySize: true }, 2],
    [CUTS, 3],
    [{ ...UNDELAYED, delaysMax: 1, hasCuts: true }, 1],
    [{ order: "any", delaysMax: 0 }, 1],
    [{ order: "any", delaysMax: 1 }, 1],
    [{ order: "any", delaysMax: 2 }, 1],
    [null, 9],
  ],
  five: [
    [{ ...PAIRS, prefersNewValues: true }, 15],
    [CUTS, 1],
    [null, 11],
  ],
  other: [
    [UNDELAYED, 7],
    [null, 1],
  ],
};

/** Hardly any bug needs more than five nodes. */
const LARGER: readonly Row[] = [[null, 1]];

/** The tracks of each subset of the budgets. */
const OF_SUBSET = [
  [LATE, 5],
  [PAIRS, 1],
] as const;

/**
 * A node that has crashed may have forgotten the messages that it has sent, so they must make states differ.
 * Only a model with small budgets can afford that.
 */
const OF_FAULTS = {
  rules: { ...AUDIENCES, hasLateArrivals: true, comparesMessages: true },
  weight: 32,
} as const;

/** The only track whose coverage the report claims. */
const EXACT = { rules: { ...UNDELAYED, isBySize: true, isExact: true }, weight: 3 } as const;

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
export function sharesOf(models: readonly SizedModel[], isBasic: boolean): Share[] {
  const table = isBasic ? BASIC : FULL;
  const ofSize = (size: number): SizedModel | undefined => models.find((one) => clusterSizeOf(one) === size);
  const small = ofSize(SMALL_SIZE) ?? models[0];
  const others = models.filter((sized) => sized !== small);
  return [small, ...others].flatMap((sized) => {
    const isLarge = sized === ofSize(FIVE_SIZE) || sized === models[0];
    const rest = clusterSizeOf(sized) > FIVE_SIZE ? LARGER : table.other;
    const rows = sized === small ? table.small : isLarge ? table.five : rest;
    return rows.map(([rules, weight]) => ({ sized, rules, weight }));
  });
}

/**
 * Adds the tracks that spend or raise only some budgets. In `faulty`, only the faults are raised; it is null
 * if there is no such model.
 */
export function withSubsets(shares: readonly Share[], faulty: SizedModel | null, seed: number): Share[] {
  const { sized } = shares[0];
  const ofSubsets = budgetsToLeaveOut(sized.model, seed).flatMap((unspent) =>
    OF_SUBSET.map(([rules, weight]) => ({ sized, rules: { ...rules, unspent }, weight })),
  );
  return [...ofSubsets, ...shares, ...(faulty === null ? [] : [{ ...OF_FAULTS, sized: faulty }])];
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
