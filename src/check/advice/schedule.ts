/** Decides when a running search tries what. The trials take CPU time from it, so they get only a share of its time. */
import type { Progress } from "../../search/result.ts";
import type { RemedyGroup } from "../remedies/remedies.ts";
import { growthLeft, mayEnd } from "./forecast.ts";

/** The share of the trials in the time that the search needs at least. Starting a trial takes the rest of a tenth. */
const SHARE = 0.08;

/** A search is large once it reaches one of these. */
const LARGE = { states: 1_000_000, sets: 10_000, seconds: 30 };

/** The bug finder starts with a time in this range. Each later run takes twice as long as the one before. */
const FINDER_SECONDS = { min: 3, max: 10 };

/** The usual time for a group of remedies. */
const GROUP_SECONDS = 30;

export type Task = { readonly finderSeconds: number } | { readonly group: RemedyGroup };

/** What the trials have done so far. */
export interface Done {
  readonly seconds: number;
  /** The time limit of the last run of the bug finder; null before the first. */
  readonly finderSeconds: number | null;
  /** The groups that were tried, or that are needless. */
  readonly groups: readonly RemedyGroup[];
}

export function nextTask(progress: Progress, done: Done, memoryBytesMax: number): Task | null {
  if (!isLarge(progress)) return null;
  const secondsLeft = SHARE * progress.seconds * growthLeft(progress) - done.seconds;
  if (done.finderSeconds === null)
    return secondsLeft < FINDER_SECONDS.min
      ? null
      : { finderSeconds: Math.min(FINDER_SECONDS.max, secondsLeft) };
  if (!done.groups.includes("keepingBounds"))
    return secondsLeft < GROUP_SECONDS ? null : { group: "keepingBounds" };
  // A forecast may be far above the time that the user will wait, so all further trials depend on the time that has passed.
  const secondsSpare = SHARE * progress.seconds - done.seconds;
  // The report after an interrupt has the lower bounds, even if the progress does not show them.
  if (
    !done.groups.includes("lowering") &&
    (secondsSpare >= GROUP_SECONDS || !mayEnd(progress, memoryBytesMax))
  )
    return { group: "lowering" };
  const finderSeconds = 2 * done.finderSeconds;
  return secondsSpare < finderSeconds ? null : { finderSeconds };
}

function isLarge({ countsSets, distinct, seconds }: Progress): boolean {
  return distinct >= (countsSets ? LARGE.sets : LARGE.states) || seconds >= LARGE.seconds;
}
