/**
 * Searches for a behaviour of a spec that explains a log, one line at a time.
 *
 * The frontier holds all states that agree with the lines so far. The next frontier is reached by up to `unseenMax`
 * unseen steps (steps that write no log line), followed by the step of one line. If the machines have no common order,
 * the next line may come from any machine, so each state also counts the lines taken from each machine.
 *
 * A pass is one search of the log from its start. To prove that the log conforms, it is enough to find one behaviour
 * that explains it without a violation. So cheap, incomplete passes look for such a behaviour first. Every other
 * verdict comes from an exhaustive pass.
 */

import type { Instance } from "../engine/evaluation/instances.ts";
import type { Codec } from "../engine/parts/codec.ts";
import { EvaluationError } from "../spec/errors.ts";
import type { Parts } from "../walk/stepper.ts";
import { type Behaviour, BehaviourSet, byPlausibility } from "./behaviours.ts";
import type { Line } from "./claims.ts";
import { Independence, UNSEEN_MACHINE } from "./independence.ts";
import type { FailureFinder } from "./properties.ts";
import type { Move, Steps } from "./steps.ts";

/** The next line of a machine. */
export interface Head {
  readonly machine: number;
  readonly line: Line;
}

export interface Log {
  readonly machineCount: number;
  /** Returns the lines that may come next, the likeliest first; empty at the end. May block until a line arrives. */
  heads(positions: readonly number[]): readonly Head[];
}

export interface Problem {
  readonly log: Log;
  readonly starts: readonly Parts[];
  readonly steps: Steps;
  readonly failureAt: FailureFinder;
  readonly codec: Codec;
  readonly unseen: readonly Instance[];
  readonly unseenMax: number;
  /** The maximum number of states in one pass. If null, the limit grows with the length of the log. */
  readonly statesMax: number | null;
  /** Called before work on a line. May throw a Stop. */
  readonly onLine: (line: Line) => void;
  /** Called as soon as a violation is certain, and again after each later log line. */
  readonly onBroken: (soFar: Ending) => void;
}

/** Thrown when the search reaches a limit. */
export class Stop extends Error {
  readonly by: "states" | "seconds";
  constructor(by: Stop["by"]) {
    super(`stopped at --max-${by}`);
    this.by = by;
  }
}

export interface Ending {
  /** Set if a limit ended the search. The other fields then describe the best pass so far, and prove no mismatch. */
  readonly stoppedBy: Stop["by"] | null;
  readonly lineCount: number;
  /** The behaviours that explain the first `lineCount` lines, the most plausible first. */
  readonly frontier: readonly Behaviour[];
  /** The behaviours that cannot explain the next line, with or without further unseen steps. Empty if none is stuck. */
  readonly stuck: readonly Behaviour[];
  /** Whether the limit `unseenMax` may have cut off a behaviour. */
  readonly isCut: boolean;
  /** A violation found in the interleavings that were tried. It is uncertain: an untried interleaving may avoid it. */
  readonly suspected?: Behaviour["broken"];
  readonly widest: { readonly states: number; readonly line: Line | null };
}

interface Effort {
  /** The maximum number of behaviours in the frontier. */
  readonly width: number;
  /** If some behaviour already explains the next line: how many states to reach by unseen steps before moving on. */
  readonly enough: number;
  /** If no behaviour explains the next line yet: how many states to reach by unseen steps before giving up. */
  readonly hopeless: number;
  /** Which interleavings of the machines' lines to try: the first that matches, the non-equivalent ones, or all. */
  readonly orders: "one" | "different" | "all";
}

const ALL = Number.POSITIVE_INFINITY;
const EFFORTS: readonly Effort[] = [
  { width: 16, enough: 0, hopeless: 2000, orders: "one" },
  { width: ALL, enough: ALL, hopeless: ALL, orders: "different" },
  { width: 48, enough: 48, hopeless: 2000, orders: "all" },
  { width: ALL, enough: ALL, hopeless: ALL, orders: "all" },
];

/** Default limits on states: STATES_MAX + STATES_PER_LINE * lines for a whole pass, and STATES_MAX for one line. */
const STATES_MAX = 200_000;
const STATES_PER_LINE = 100;

export function search(problem: Problem): Ending {
  const efforts = EFFORTS.filter(({ orders }) => orders !== "different" || problem.log.machineCount > 1);
  let farthest: Ending | null = null;
  for (const effort of efforts) {
    const { ending, isProof } = settledPass(problem, effort);
    if (isProof) return ending;
    const better: Ending = farthest === null || ending.lineCount > farthest.lineCount ? ending : farthest;
    farthest = { ...better, stoppedBy: ending.stoppedBy, widest: ending.widest };
    if (ending.stoppedBy === "seconds") break;
  }
  return farthest!;
}

/**
 * Runs a pass, and repeats it while it relied on a wrong assumption: that two machines do not interfere
 * (independence.ts), or that the spec does not read a budget (`missesBudget`). `isProof`: the verdict is final.
 */
function settledPass(problem: Problem, effort: Effort): { ending: Ending; isProof: boolean } {
  const independence = effort.orders === "different" ? new Independence() : null;
  for (;;) {
    const pass = runPass(problem, effort, independence);
    const { ending } = pass;
    if (ending.stoppedBy !== null) return { ending, isProof: false };
    if (pass.hasEnded && ending.frontier[0].broken === null) return { ending, isProof: true };
    if (!pass.isExact) return { ending, isProof: false };
    if (pass.missesBudget) continue;
    if (pass.thrown !== null) {
      if (independence !== null) return { ending, isProof: false };
      problem.onLine(pass.thrown.line);
      throw pass.thrown.error;
    }
    if (independence === null) return { ending, isProof: true };
    if (pass.hasEnded) return { ending, isProof: false };
    if (independence.hasLearned()) continue;
    // The log has a mismatch. A violation on the way to it is only suspected: a skipped interleaving may avoid it.
    const frontier = ending.frontier.map((behaviour) => ({ ...behaviour, broken: null }));
    return { ending: { ...ending, frontier, suspected: ending.frontier[0].broken }, isProof: true };
  }
}

interface Pass {
  readonly ending: Ending;
  /** Whether the pass was exhaustive. */
  readonly isExact: boolean;
  /** Whether all lines are explained. */
  readonly hasEnded: boolean;
  /** Whether the spec has read a budget that this pass leaves out of state comparisons. If so, the pass is unsound. */
  readonly missesBudget: boolean;
  /** The first error that the spec threw. It is reported only if no other behaviour explains the log. */
  readonly thrown: { readonly error: EvaluationError; readonly line: Line } | null;
}

function runPass(problem: Problem, effort: Effort, independence: Independence | null): Pass {
  const { log, starts, steps, failureAt, codec, unseen, unseenMax, statesMax, onLine, onBroken } = problem;
  const { width, enough, hopeless, orders } = effort;
  const slots = steps.comparedSlots();
  const budgetCount = steps.budgetsRead.size;
  const missesBudget = (): boolean => steps.budgetsRead.size > budgetCount;
  let isExact = true;
  let hasEnded = false;
  let thrown: Pass["thrown"] = null;
  let frontier: readonly Behaviour[] = starts.map(startingAt).sort(byPlausibility);
  let lineCount = 0;
  let stateCount = 0;
  let isCut = false;
  /**
   * Whether the spec threw in a behaviour without a violation. That behaviour might have explained the whole log,
   * so the violations in the other behaviours are not certain.
   */
  let hasLostClean = false;
  let widest: Ending["widest"] = { states: frontier.length, line: null };
  const ending = run();
  return { ending, isExact, hasEnded, missesBudget: missesBudget(), thrown };

  function startingAt(start: Parts): Behaviour {
    const failure = failureAt(start, null, start);
    const path = { start, last: null };
    const broken = failure && { ...failure, ...path };
    return { ...path, parts: start, positions: Array(log.machineCount).fill(0), unseenCount: 0, broken };
  }

  function run(): Ending {
    try {
      return endingOf(follow(), null);
    } catch (error) {
      if (error instanceof Stop) return endingOf([], error.by);
      throw error;
    }
  }

  function endingOf(stuck: readonly Behaviour[], stoppedBy: Ending["stoppedBy"]): Ending {
    return { stoppedBy, stuck, lineCount, frontier, isCut, widest };
  }

  /** Follows the log as far as possible. Returns the behaviours that are stuck. */
  function follow(): readonly Behaviour[] {
    for (;;) {
      const best = frontier[0];
      if (best.broken !== null && independence === null) {
        if (!isExact || missesBudget() || hasLostClean) return [];
        onBroken(endingOf([], null));
      }
      // All behaviours have taken the same number of lines, so they reach the end together.
      hasEnded = log.heads(best.positions).length === 0;
      if (hasEnded) return [];
      const { tried, next } = advance();
      // `isCut`: some behaviour has reached the limit of `unseenMax` unseen steps in a row. An interleaving that the
      // partial-order reduction skipped might stay within that limit, so this pass is not exhaustive.
      if (isCut && independence !== null) {
        isExact = false;
        return [];
      }
      if (next.length === 0) return tried;
      if (next.length > width) isExact = false;
      frontier = next.sort(byPlausibility).slice(0, width);
      lineCount++;
    }
  }

  /** Returns the behaviours that explain one more line (`next`), and those that attempted the line (`tried`). */
  function advance(): { readonly tried: readonly Behaviour[]; readonly next: Behaviour[] } {
    const next = new BehaviourSet(codec, slots);
    const seen = new BehaviourSet(codec, slots);
    let layer = frontier;
    for (let depth = 0; layer.length > 0; depth++) {
      takeLines(layer, next);
      if (unseen.length === 0) break;
      if (depth === unseenMax) {
        isCut = true;
        break;
      }
      const countMax = next.all.length > 0 ? enough : hopeless;
      if (seen.all.length >= countMax) {
        isExact = false;
        break;
      }
      if (depth === 0) for (const behaviour of layer) seen.add(behaviour);
      layer = takeUnseen(layer, seen, countMax + layer.length);
    }
    return { tried: seen.all.length > 0 ? seen.all : frontier, next: next.all };
  }

  function takeLines(layer: readonly Behaviour[], next: BehaviourSet): void {
    if (orders !== "one") {
      for (const behaviour of layer) takeAny(behaviour, log.heads(behaviour.positions), next);
      return;
    }
    const heads = log.heads(layer[0].positions);
    if (heads.length > 1) isExact = false;
    for (const head of heads) {
      for (const behaviour of layer) takeAny(behaviour, [head], next);
      if (next.all.length > 0) return;
    }
  }

  /** Extends a behaviour by each of the lines in `heads`, and adds the results to `next`. */
  function takeAny(behaviour: Behaviour, heads: readonly Head[], next: BehaviourSet): void {
    let taken: (Head & { readonly moves: readonly Move[] })[] = [];
    for (const { machine, line } of heads) {
      onLine(line);
      const moves = asMachine(machine, () =>
        line.claims.flatMap((claim) =>
          steps.claimed(claim, behaviour.parts, (call) => guarded(behaviour, line, call)),
        ),
      );
      taken.push({ machine, line, moves });
      if (moves.length > 0 && independence?.goesFirst(line, behaviour.parts)) {
        taken = taken.slice(-1);
        break;
      }
    }
    for (const { machine, line, moves } of taken) {
      const positions = behaviour.positions.with(machine, behaviour.positions[machine] + 1);
      for (const move of moves) add(next, extended(behaviour, move, line, positions), line);
    }
  }

  /** Calls spec code. If the spec throws, records the error and returns undefined. */
  function guarded<T>({ unseenCount, broken }: Behaviour, line: Line, call: () => T): T | undefined {
    try {
      return call();
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      if (unseenCount > 0) error.message += " (after unlogged steps; conform ignores the spec's budgets)";
      thrown ??= { error, line };
      hasLostClean ||= broken === null;
      return undefined;
    }
  }

  function asMachine<T>(machine: number, trySteps: () => T): T {
    independence?.begin(machine);
    return steps.watched(independence, trySteps);
  }

  /** Extends each behaviour of a layer by one unseen step, and returns the results that are new. */
  function takeUnseen(layer: readonly Behaviour[], seen: BehaviourSet, countMax: number): Behaviour[] {
    const from = seen.all.length;
    for (const behaviour of layer) {
      if (seen.all.length >= countMax) {
        isExact = false;
        break;
      }
      const { line } = log.heads(behaviour.positions)[0];
      onLine(line);
      for (const move of asMachine(UNSEEN_MACHINE, () =>
        steps.moves(unseen, behaviour.parts, (call) => guarded(behaviour, line, call)),
      ))
        add(seen, extended(behaviour, move, line, behaviour.positions), line);
    }
    return seen.all.slice(from);
  }

  /** Extends a behaviour by a move (an unseen step if `positions` is unchanged). Returns null if a property throws. */
  function extended(
    behaviour: Behaviour,
    { step, parts }: Move,
    line: Line,
    positions: Behaviour["positions"],
  ): Behaviour | null {
    if (step === null) return { ...behaviour, positions };
    const { start } = behaviour;
    const isUnseen = positions === behaviour.positions;
    const last = { previous: behaviour.last, step, line, isUnseen };
    const failure =
      behaviour.broken === null
        ? guarded(behaviour, line, () => failureAt(behaviour.parts, step, parts))
        : null;
    if (failure === undefined) return null;
    const broken = failure === null ? behaviour.broken : { ...failure, start, last };
    return { start, last, parts, positions, unseenCount: behaviour.unseenCount + Number(isUnseen), broken };
  }

  function add(set: BehaviourSet, behaviour: Behaviour | null, line: Line): void {
    if (behaviour === null || !set.add(behaviour)) return;
    const states = set.all.length;
    if (states > widest.states) widest = { states, line };
    const allMax = statesMax ?? STATES_MAX + STATES_PER_LINE * lineCount;
    if (++stateCount > allMax || states > (statesMax ?? STATES_MAX)) throw new Stop("states");
  }
}
