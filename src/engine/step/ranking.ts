/**
 * Chooses the steps of a counterexample that are marked with `*`.
 *
 * In a shortest trace nearly every step is necessary, so the causes (causes.ts) must be ranked. Each cause links a step
 * to the later step or the failure that depended on it. A step's cost is its distance from the failure along these
 * links, adjusted for what the step did. The cheapest steps are marked, as is each step that last wrote a value that the
 * failure read.
 *
 * This is a heuristic: it cannot know which rule of a spec is wrong. Run bench/causes.js after changing a cost.
 */
import { type Cause, type Itf, type TraceStep, type Violation, writersOf } from "./trace.ts";

/** The share of a trace's steps to mark, and the limits on their number. */
const MARKED = { share: 0.45, min: 3, max: 10 } as const;

const COST = {
  /** A link through a value, and a link through a message. The sender of a message decided what it says. */
  value: 1,
  message: 0.5,
  /**
   * Added for a value in the property's guard, if another value made the property false. The latest cause is exempt,
   * because the mistake may be that its step was possible, as when a server with a stale log is elected.
   */
  guard: 2,
  /** Added each time the number of readers of a value doubles. A value that many steps use is background. */
  readers: 1,
  /** The step's action occurs again later, so the step is probably routine. Not applied to a direct cause. */
  repeated: 2,
  /** The step removed or cleared data. */
  loss: -2,
  /** The step received a message that was sent more than LATE steps before, and may have been out of date. */
  late: -1,
  fault: -9,
  /** The cost of a step that is no cause, but last wrote a value that the failure read. */
  writer: 2,
} as const;
const LATE = 2;

/** Adds the causes to a violation, ranks them, and marks the ranked causes, the writers of its reads and the last step. */
export function withCauses(violation: Violation, causes: readonly Cause[]): Violation {
  const { ranks, steps } = mainCauses(violation, causes);
  const marked = new Set([...steps, ...writersOf(violation.reads)]);
  return {
    ...violation,
    causes: causes.map((cause) => (ranks.has(cause) ? { ...cause, rank: ranks.get(cause)! } : cause)),
    trace: violation.trace.map((step) => ({ ...step, relevant: step.step > 0 && marked.has(step.step) })),
  };
}

/** Returns the ranks of the chosen causes, and the chosen steps, which include the last step. */
export function mainCauses(
  violation: Violation,
  causes: readonly Cause[],
): { readonly ranks: ReadonlyMap<Cause | null, number>; readonly steps: ReadonlySet<number> } {
  const { trace } = violation;
  const last = trace.length - 1;
  const latest = causes.reduce((most, { step }) => Math.max(most, step), 0);
  const count = Math.min(MARKED.max, Math.max(MARKED.min, Math.round(last * MARKED.share)));
  // The latest cause comes first, because the explanation starts from the failure.
  const own = (step: number): number => (step === latest ? -Infinity : costOf(trace, step, causes));
  const links = nearestLinks(causes, latest);
  // A failure may have two sufficient reasons. Undoing one of them changes nothing, so its step is not a cause.
  const writers = new Set(violation.reads.map(({ writtenAt }) => writtenAt));
  const candidates = [
    ...[...links].map(([step, { cause, distance }]) => ({ step, cause, cost: distance + own(step) })),
    ...[...writers]
      .filter((step) => step > 0 && step < last && !links.has(step))
      .map((step) => ({ step, cause: null, cost: COST.writer })),
  ].sort((a, b) => a.cost - b.cost || b.step - a.step);
  // If a history has counted an event twice, the first occurrence is marked whatever its cost.
  const counted = new Set(causes.map(({ countedAt }) => countedAt));
  const required = candidates.filter(({ step }) => step === latest || counted.has(step));
  const chosen = [...new Set([...required, ...candidates])].slice(0, latest === last ? count : count - 1);
  const ranked = candidates.filter((one) => chosen.includes(one));
  const ranks = new Map(ranked.map(({ cause }, at) => [cause, at + 1]));
  return { ranks, steps: new Set([last, ...ranked.map(({ step }) => step)]) };
}

/** Returns each step's distance from the failure, and the first link of its shortest path there. */
function nearestLinks(
  causes: readonly Cause[],
  latest: number,
): Map<number, { cause: Cause; distance: number }> {
  const keyOf = ({ step, what }: Cause): string => `${step} ${what}`;
  const readers = new Map(causes.map((cause) => [keyOf(cause), new Set<number | null>()]));
  for (const cause of causes) readers.get(keyOf(cause))!.add(cause.by);
  const nearest = new Map<number, { cause: Cause; distance: number }>();
  const hasOtherValue = causes.some(({ by, guard }) => by === null && !guard);
  // A link always leads to a later step, so one pass from the last step is enough.
  for (const cause of causes.toSorted((a, b) => b.step - a.step)) {
    const distance =
      (cause.by === null ? 0 : nearest.get(cause.by)!.distance) +
      (cause.message === undefined ? COST.value : COST.message) +
      (cause.guard && hasOtherValue && cause.step < latest ? COST.guard : 0) +
      COST.readers * Math.log2(readers.get(keyOf(cause))!.size);
    if (distance < (nearest.get(cause.step)?.distance ?? Infinity))
      nearest.set(cause.step, { cause, distance });
  }
  return nearest;
}

function costOf(trace: readonly TraceStep[], at: number, causes: readonly Cause[]): number {
  const { fault, actionName } = trace[at];
  const isDirect = causes.some(({ step, by }) => step === at && by === null);
  const isRepeated = !isDirect && trace.some((later) => later.step > at && later.actionName === actionName);
  const isLoss = causes.some(({ step, before, after }) => step === at && sizeOf(after) < sizeOf(before));
  const isLate = causes.some(({ step, by, message }) => by === at && message && at - step > LATE);
  const ofAction = (fault ? COST.fault : 0) + (isRepeated ? COST.repeated : 0);
  return ofAction + (isLoss ? COST.loss : 0) + (isLate ? COST.late : 0);
}

/** Returns the number of items in a collection, 0 for null, and 1 for any other value. */
function sizeOf(value: Itf): number {
  if (typeof value !== "object" || value === null) return value === null ? 0 : 1;
  const items = "#set" in value ? value["#set"] : "#map" in value ? value["#map"] : value;
  return Array.isArray(items) ? items.length : 1;
}
