/** Decides when a running search tries what. The trials take CPU time from it, so they get only a share of its time. */
import type { Progress } from "../../search/result.ts";
import type { RemedyGroup } from "../remedies/remedies.ts";
import { EXCESS_MAX, growthLeft, mayEnd } from "./forecast.ts";

/** The share of the trials in the time of a search. Starting a trial takes the rest of a tenth. */
const SHARE = 0.09;

/** A search is large once it reaches one of these. */
const LARGE = { states: 1_000_000, sets: 10_000, seconds: 30 };

/** The bug finder starts with a time in this range. Each later run takes twice as long as the one before. */
const FINDER_SECONDS = { min: 3, max: 10 };

/** The usual time for a group of remedies. */
const GROUP_SECONDS = 20;

/** A search without a remedy says after this time what the user can do meanwhile. */
const WAITING_SECONDS = 60;

/** "waiting" has no remedy, and only finds the command of the simulation. */
export type Topic = RemedyGroup | "waiting";

export type Task = { readonly finderSeconds: number } | { readonly topic: Topic };

/** The work of the trials so far. */
export interface Done {
  readonly seconds: number;
  /** The time limit of the last run of the bug finder; null before the first. */
  readonly finderSeconds: number | null;
  /** The topics that were tried, or that are needless. */
  readonly topics: readonly Topic[];
}

export function nextTask(progress: Progress, done: Done, memoryBytesMax: number): Task | null {
  if (!isLarge(progress)) return null;
  const secondsLeft =
    SHARE * progress.seconds * Math.max(1, growthLeft(progress) / EXCESS_MAX) - done.seconds;
  if (done.finderSeconds === null)
    return secondsLeft < FINDER_SECONDS.min
      ? null
      : { finderSeconds: Math.min(FINDER_SECONDS.max, secondsLeft) };
  const isOpen = (topic: Topic): boolean => !done.topics.includes(topic);
  if (isOpen("keepingBounds") && secondsLeft >= GROUP_SECONDS) return { topic: "keepingBounds" };
  if (isOpen("waiting") && progress.seconds >= WAITING_SECONDS) return { topic: "waiting" };
  if (isOpen("keepingBounds")) return null;
  // The user may not wait for the end of the search, so all further trials depend on the time that has passed.
  const secondsSpare = SHARE * progress.seconds - done.seconds;
  // The report after an interrupt has the lower bounds, even if the progress does not show them.
  if (isOpen("lowering") && (secondsSpare >= GROUP_SECONDS || !mayEnd(progress, memoryBytesMax)))
    return { topic: "lowering" };
  const finderSeconds = 2 * done.finderSeconds;
  return secondsSpare < finderSeconds ? null : { finderSeconds };
}

function isLarge({ countsSets, distinct, seconds }: Progress): boolean {
  return distinct >= (countsSets ? LARGE.sets : LARGE.states) || seconds >= LARGE.seconds;
}
