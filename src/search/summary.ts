/** Builds the result of a search, but not its verdict, from the workers' outcomes or, if they did not finish, from their counters. */

import type { Violation } from "../engine/step/trace.ts";
import { FULL, STOP } from "../engine/stop.ts";
import { CONTROL, coverageOf, type SharedMemory, STATS, total } from "../engine/store/memory.ts";
import type { Halt } from "./attempt/outcome.ts";
import { REDUCE } from "./methods/reduce-control.ts";
import { hasTrait, isDepthFirst, sampleOf } from "./methods/search-kind.ts";
import type { SearchOptions } from "./options.ts";
import type { Unjudged } from "./result.ts";
import { type Sample, type SearchResult, type StateCounts, UNDECLARED_ROUNDS } from "./result.ts";
import type { SearchData } from "./result-data.ts";
import { stoppedAt } from "./stopped.ts";

export interface Ended {
  readonly control: Int32Array;
  /** Null when the search ended before the model was known. */
  readonly memory: SharedMemory | null;
  readonly actions: readonly string[];
  /** Null if the workers did not finish. */
  readonly outcomes: SearchData | null;
  /** Ordered by length, kind and name. */
  readonly violations: readonly Violation[];
  readonly failure: Halt | null;
  /** Set if the workers had to be terminated. `unended`: the spec's function that did not return, if any. */
  readonly givenUp: { readonly unended: string | null } | null;
  /** The number of workers, if they took a notable part of the memory. */
  readonly crowding?: number;
  /** The last text of `Reporter.growing`. */
  readonly growing?: string;
}

export function resultOf(
  ended: Ended,
  options: SearchOptions,
  { seconds, peakBytes }: { readonly seconds: number; readonly peakBytes: number },
): Unjudged {
  const { control, violations, givenUp } = ended;
  const outcomes = ended.outcomes && withFirstViolation(ended.outcomes, violations);
  const failure = ended.failure ?? outcomes?.failure ?? null;
  const counted = outcomes ?? countedSoFar(ended);
  // Terminated workers have not finished the audit, so the search counts as stopped.
  const stop =
    outcomes === null || givenUp !== null
      ? control[CONTROL.stoppedBy] || control[CONTROL.interrupt]
      : outcomes.stop;
  const { generated, distinct, queued, boundTerminal } = counted;
  const [first] = violations;
  const isCutShort =
    first !== undefined && first.kind !== "temporal" && !first.cannotEnd && !options.keepGoing;
  const wasDepthFirst = outcomes === null ? isDepthFirst(options) : outcomes.isDepthFirst;
  const depth = isCutShort && !wasDepthFirst ? first.trace.length - 1 : counted.depth;
  const states = { generated, distinct, queued, boundTerminal, depth };
  const working = options.others === "together" ? options.workers : 1 + control[CONTROL.joined];
  const sampled = sampledBy(options, outcomes);
  return {
    isAtEnd: outcomes !== null && stop === STOP.none,
    symmetry: outcomes?.symmetry ?? [],
    workers: options.workers,
    states,
    ...((outcomes?.excused ?? 0) === 0 ? {} : { excused: outcomes!.excused }),
    ...(outcomes?.mayBeStuck && { mayBeStuck: true }),
    levels: counted.levels,
    properties: outcomes?.properties ?? [],
    bounds: outcomes?.bounds ?? [],
    violations,
    ...(first !== undefined && outcomes?.untraced?.length ? { untraced: outcomes.untraced } : {}),
    reached: outcomes?.reached ?? [],
    coverage: { actions: counted.actions },
    ...(outcomes?.audit == null ? {} : { audit: outcomes.audit }),
    ...(outcomes === null
      ? {}
      : { crossCheck: outcomes.crossChecked === null ? null : { states: outcomes.crossChecked } }),
    specWarnings: outcomes?.specWarnings ?? [],
    ...(outcomes === null ? {} : { whyNever: outcomes.whyNever }),
    ...(outcomes?.slowVariables.length ? { slowVariables: outcomes.slowVariables } : {}),
    ...(outcomes?.crowdedVariables.length ? { crowdedVariables: outcomes.crowdedVariables } : {}),
    ...(outcomes?.wholeReaders.length ? { wholeReaders: outcomes.wholeReaders } : {}),
    ...(outcomes?.splitVariables.length ? { splitVariables: outcomes.splitVariables } : {}),
    ...(outcomes?.assumed?.length ? { assumed: outcomes.assumed } : {}),
    ...(outcomes?.ignoreLearned && { ignoreLearned: outcomes.ignoreLearned }),
    ...(outcomes?.census && { census: outcomes.census }),
    ...(outcomes?.obstacles && { obstacles: outcomes.obstacles }),
    ...(stop !== STOP.none && control[REDUCE.relay] !== 0 && { isAllToAll: true }),
    ...(outcomes?.inOrder && { inOrder: outcomes.inOrder }),
    ...(outcomes?.unwritten?.length ? { unwritten: outcomes.unwritten } : {}),
    ...(wasDepthFirst && generated > 0 && { isDepthFirst: true }),
    seconds,
    memory: {
      peakBytes,
      bytesPerState: distinct === 0 ? 0 : (outcomes?.storedBytes ?? 0) / distinct,
      ...(outcomes?.isOnDisk === true ? { diskBytes: outcomes.storedBytes } : {}),
    },
    stopped: stoppedAt(
      {
        stop,
        full: FULL[control[CONTROL.full]],
        growing: outcomes?.growing ?? "",
        unended: givenUp?.unended ?? null,
        crowding: ended.crowding,
        undecided: outcomes?.undecided ?? [],
        unshown: outcomes?.unshown ?? [],
        isTla: outcomes?.isTla === true,
        ordersTried: ((outcomes?.ties.tried ?? 0) * working) / Math.max(1, generated),
      },
      options,
      states,
    ),
    failure,
    ...(sampled && { sampled }),
    ...(hasTrait(options, "counts-sets") && countedAsSets(states, ended)),
  };
}

/** The workers have not counted a violation that has taken the place of an error; see ordered/earlier-violation.ts. */
function withFirstViolation(outcomes: SearchData, [first]: readonly Violation[]): SearchData {
  if (!outcomes.isTla || !outcomes.isErrorFirst || (first?.kind !== "invariant" && first?.kind !== "step"))
    return outcomes;
  const { kind, property, trace } = first;
  return {
    ...outcomes,
    // The state of the error is not fully expanded. With an empty queue, the report would claim to have seen all steps.
    queued: Math.max(1, outcomes.queued),
    properties: outcomes.properties.map((one) =>
      one.name === property ? { ...one, verdict: "violated" } : one,
    ),
    untraced: (outcomes.untraced ?? []).filter(
      (one) => one.kind !== kind || one.property !== property || one.steps !== trace.length - 1,
    ),
  };
}

/** The workers of a reduced search count sets of states in the counters of states. */
function countedAsSets(
  { generated, distinct, queued }: StateCounts,
  { control, outcomes, growing = "" }: Ended,
): Pick<SearchResult, "states" | "levels" | "reduce"> {
  const sets = { generated, stored: distinct, queued };
  // If a restart has switched the rounds off, the caller replaces the reason.
  const because = control[REDUCE.hasBegun] === 1 ? UNDECLARED_ROUNDS : "the search had not begun";
  const rounds =
    control[REDUCE.hasRounds] === 1 ? { applied: true, ...outcomes?.relaxed } : { applied: false, because };
  return {
    states: { generated: 0, distinct: 0, queued: 0, boundTerminal: 0, depth: 0 },
    levels: [],
    reduce: {
      applied: true,
      sets,
      ...(outcomes?.paths && { paths: outcomes.paths }),
      rounds,
      ...(growing !== "" && { whySlow: growing }),
      deadlockChecked: false,
    },
  };
}

/** Returns the sample that a search has explored; null if it has skipped no state. */
function sampledBy(options: SearchOptions, outcomes: SearchData | null): Sample | null {
  if (options.task?.name !== "tlc-walks") return outcomes?.isSampled === true ? sampleOf(options) : null;
  const { seed, depth } = options.task.walks;
  return { width: 1, seed, walks: { count: outcomes?.walkCount ?? 0, depth } };
}

type Counted = Pick<SearchData, keyof SearchResult["states"] | "levels" | "actions">;

function countedSoFar({ control, memory, actions, failure }: Ended): Counted {
  if (memory === null)
    return { generated: 0, distinct: 0, queued: 0, boundTerminal: 0, depth: 0, levels: [], actions: {} };
  const distinct = total(memory, STATS.distinct);
  const counted = {
    generated: total(memory, STATS.generated),
    distinct,
    queued: distinct - total(memory, STATS.expanded),
    boundTerminal: total(memory, STATS.boundTerminal),
    depth: Math.max(0, control[CONTROL.depth]),
    levels: [],
    actions: {},
  };
  // After a failure, the levels and the coverage are of no use.
  if (failure !== null) return counted;
  const levels = Array.from({ length: control[CONTROL.levelCount] }, (_, at) => memory.levels[2 * at + 1]);
  return { ...counted, levels, actions: coverageOf(memory, actions) };
}
