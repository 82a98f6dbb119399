/** Computes some levels of a stored search again, to test that this build and today's data give the same search. */
import { isDeepStrictEqual } from "node:util";
import type { PartitionBlock } from "./blocks/exchange.ts";
import { inPresentFormat } from "./blocks/format-1.ts";
import type { ExpandedLevel } from "./cluster-search.ts";
import type { Progressed } from "./counts.ts";
import type { LevelToExpand } from "./expander.ts";
import { Merge } from "./merge.ts";
import { isRepeated } from "./stored-search.ts";

/** If the data may have changed, this many first levels are expanded again. They are small, so each costs little. */
const FIRST_LEVELS = 3;

export interface StoredLevels {
  /** Returns the totals that were committed with the level of this depth. */
  progressedAt(depth: number): Promise<Progressed>;
  initialBlocks(): Promise<readonly PartitionBlock[]>;
  /** Like `LevelStore.expand`, but stores nothing. `widths` selects the first levels as the known states. */
  count(level: LevelToExpand, widths: readonly number[]): Promise<ExpandedLevel>;
}

export interface FirstLevel {
  readonly blocks: readonly PartitionBlock[];
  readonly progressed: Progressed;
}

/** Returns the depths to expand again, if the last stored level has the depth `lastDepth`. */
export function depthsToRepeat(lastDepth: number, mayHaveOtherData: boolean): number[] {
  return Array.from({ length: lastDepth }, (_, depth) => depth).filter(
    (depth) => depth === lastDepth - 1 || (mayHaveOtherData && depth < FIRST_LEVELS),
  );
}

/** Whether the stored search has the same initial states, in the same partitions, and the same findings in them. */
export async function beginsAlike(
  stored: StoredLevels,
  { blocks, progressed }: FirstLevel,
): Promise<boolean> {
  const { levels, notes } = await stored.progressedAt(0);
  if (!isDeepStrictEqual([levels, notes], [progressed.levels, progressed.notes])) return false;
  const storedBlocks = await stored.initialBlocks();
  return [...new Set(blocks.map(({ partition }) => partition))].every((partition) => {
    const merge = new Merge();
    for (const found of blocks) if (found.partition === partition) merge.add(found.block);
    for (const found of storedBlocks)
      if (found.partition === partition) merge.remove(inPresentFormat(found.block));
    return [...merge.finish(levels[0])].length === 0;
  });
}

/**
 * Whether the level of this depth still leads to the stored next level. Other data can remove a successor without
 * changing any number of steps, so a second expansion then counts the new states.
 */
export async function expandsAlike(
  stored: StoredLevels,
  depth: number,
  mayHaveOtherData: boolean,
): Promise<boolean> {
  const before = await stored.progressedAt(depth);
  const after = await stored.progressedAt(depth + 1);
  const level = { depth, notes: before.notes };
  if (!isRepeated(before, after, await stored.count(level, after.levels))) return false;
  return !mayHaveOtherData || (await stored.count(level, before.levels)).stateCount === after.levels.at(-1);
}
