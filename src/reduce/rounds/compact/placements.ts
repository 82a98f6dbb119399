/** Lists the rounds that lagging nodes may have, up to their order among each other and among the stored rounds. */

import { assert } from "../../../base/assert.ts";
import { CLOSED_BASE, LAGGING } from "../renumbering/numbers.ts";

export interface LaggingNode {
  readonly slot: number;
  /** The node's round is at least this one. */
  readonly earliest: number;
  /** Two such nodes have different rounds, and none has the initial round (deposed.ts). */
  readonly isDeposed: boolean;
}

/** By slot: the round of its node. */
export type Placement = ReadonlyMap<number, number>;

/** Five nodes without a stored round have 1,082 placements, and six have 9,366. Each costs an evaluation and its tests. */
const PLACEMENTS_MAX = 5000;

/** Nodes are placed by ascending round, and then by ascending slot. So no order occurs twice. */
interface Beginning {
  readonly placement: Placement;
  readonly lastRound: number;
  readonly lastSlot: number;
  /** Whether a deposed node may have `lastRound`. */
  readonly admitsDeposed: boolean;
}

/** `stored`: closed rounds, in ascending order. Returns null if there are too many placements, or too few free numbers. */
export function placementsOf(
  nodes: readonly LaggingNode[],
  stored: readonly number[],
  initial: number,
): Placement[] | null {
  assert(
    stored.every((round) => round > CLOSED_BASE && round < LAGGING),
    "the rounds are closed",
    stored,
  );
  const starts = [CLOSED_BASE, ...stored];
  if ([...stored, LAGGING].some((end, at) => starts[at] + nodes.length >= end)) return null;
  let all: Beginning[] = [{ placement: new Map(), lastRound: initial, lastSlot: -1, admitsDeposed: false }];
  for (let count = 0; count < nodes.length; count++) {
    all = all.flatMap((beginning) => nodes.flatMap((node) => continued(beginning, node, stored)));
    if (all.length > PLACEMENTS_MAX) return null;
  }
  assert(all.length > 0, "lagging nodes have a placement");
  return all.map(({ placement }) => placement);
}

/** Returns the ways to place a node next: in the last round, in a later stored round, or right after one of these. */
function continued(
  { placement, lastRound, lastSlot, admitsDeposed }: Beginning,
  { slot, earliest, isDeposed }: LaggingNode,
  stored: readonly number[],
): Beginning[] {
  if (placement.has(slot)) return [];
  const mayTie = slot > lastSlot && (admitsDeposed || !isDeposed);
  const later = stored.filter((round) => round > lastRound).flatMap((round) => [round, round + 1]);
  return [...(mayTie ? [lastRound] : []), Math.max(lastRound, CLOSED_BASE) + 1, ...later]
    .filter((round) => round >= earliest)
    .map((round) => ({
      placement: new Map(placement).set(slot, round),
      lastRound: round,
      lastSlot: slot,
      admitsDeposed: !isDeposed && (round > lastRound || admitsDeposed),
    }));
}
