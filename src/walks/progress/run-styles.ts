/** The ways in which a fair run orders its steps. A stall must survive all of them, since each has its blind spots. */
import { Random } from "../random.ts";
import type { FairInstances } from "./fair-instances.ts";

export interface RunStyle {
  readonly random: Random;
  /** The kinds of action instance whose steps are all events. A timeout need not have a budget. */
  readonly late: readonly number[];
  /** Whether the period of events doubles each time, because each event may undo the work of the sweeps before it. */
  readonly slowsDown: boolean;
  /** Whether the period varies. A fixed period could always meet the same phase of a rotation, and starve an action. */
  readonly isIrregular?: boolean;
  /** Whether the run spends budgets like ordinary steps, and crosses no bound. Crossing one may skip a goal like "all work is done". */
  readonly staysWithin?: boolean;
}

/** The share of the weakly fair local actions that an uneven run delays. */
const LATE_SHARE = 0.4;

/** The share of uneven runs among those that follow a walk. */
const UNEVEN_SHARE = 0.3;

/** For each run of a stall. One run delays all weakly fair local actions, so that the strongly fair ones are never disturbed. */
const LATE_SHARES = [0, 0, 1, ...new Array<number>(5).fill(LATE_SHARE)];

export const STALL_RUN_COUNT = LATE_SHARES.length;

/** Draws the style of a run that follows a walk. */
export function drawStyle(instances: FairInstances, random: Random): RunStyle {
  return delaying(instances, random, random.chance(UNEVEN_SHARE) ? LATE_SHARE : 0);
}

/** Returns the styles of the runs that must all leave a goal open. The first is that of the long run. */
export function stallStyles(instances: FairInstances): RunStyle[] {
  return LATE_SHARES.map((share, number) => ({
    ...delaying(instances, new Random(0, number), share),
    isIrregular: true,
  }));
}

/**
 * Returns further styles that may reach a goal which the others miss. A strongly fair action may be a timeout, or the
 * work that timeouts undo. So it is once the only delayed local action, and once the only one that is not delayed.
 */
export function refutingStyles(instances: FairInstances): RunStyle[] {
  const local = localKinds(instances);
  const strong = local.filter((kind) => instances.strong.has(kind));
  const delays = strong.flatMap((kind) => [[kind], local.filter((other) => other !== kind)]);
  const styles = [{ late: [], staysWithin: true }, ...delays.map((late) => ({ late }))];
  return styles.map((style, number) => ({ ...style, random: new Random(1, number), slowsDown: true }));
}

function delaying(instances: FairInstances, random: Random, share: number): RunStyle {
  const weak = share === 0 ? [] : localKinds(instances).filter((kind) => !instances.strong.has(kind));
  return { random, late: weak.filter(() => random.chance(share)), slowsDown: share > 0 };
}

function localKinds({ all }: FairInstances): number[] {
  return [...new Set(all.filter(({ role }) => role !== "delivery").map(({ kind }) => kind))];
}
