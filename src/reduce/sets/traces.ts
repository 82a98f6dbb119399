/**
 * Turns the paths of a reduced search into ordinary traces. Each path is replayed without symmetry and shrunk, like a
 * random walk. A guided search then finds the violations again on these paths, and reports them as any search does.
 */
import type { Engine } from "../../engine/engine.ts";
import { equalWords } from "../../engine/parts/words.ts";
import { hashOfState } from "../../search/bfs/breadth-first.ts";
import type { Reporter, WorkerContext } from "../../search/context.ts";
import { failureOfAction } from "../../search/finding-names.ts";
import type { GuidedKind } from "../../search/methods/search-kind.ts";
import { WorkerProgram } from "../../search/worker.ts";
import { failureName } from "../../walks/failure-names.ts";
import type { Ids } from "../../walks/model-steps.ts";
import { engineMemory } from "../../walks/model-subject.ts";
import { ModelSystem } from "../../walks/model-system.ts";
import { Random } from "../../walks/random.ts";
import { Shrinker } from "../../walks/shrink.ts";
import type { WalkStep, WalkTrace } from "../../walks/system.ts";
import { RealSearch } from "../rounds/confirm/real-search.ts";
import type { BoxSearch } from "./box-search.ts";
import { ABSENT, PairMap } from "./tables.ts";
import type { StateTrace } from "./witnesses.ts";

/** The seed of the shrinker, and of the hashes that guide the search. */
const SEED = 1;

/** The engines that exist at the same time: for the replay, and for the guided search. */
const ENGINE_COUNT = 2;

/** Returns the guided search, which has not run yet; null if a path cannot be replayed. */
export function tracingProgram(
  context: WorkerContext,
  search: BoxSearch,
  reporter: Reporter,
): WorkerProgram | null {
  const { engine, options } = context;
  const guided = new Set<number>();
  const isRelaxed = search.rounds?.relaxation != null;
  const goals = goalsOf(engine);
  for (const [name, states] of search.paths) {
    // The guided search checks all initial states, also those that a constraint excludes.
    if (states?.length === 0) continue;
    // Any real failure settles a suspicion that would end the search.
    const takesAny = isRelaxed && !options.keepGoing;
    const system = systemFor(context, (other) => other === name || (takesAny && !goals.includes(other)));
    const path = isRelaxed ? confirmed(system, search, name, context) : replayedIn(system, search, states);
    if (path === null && isRelaxed) continue;
    if (path === null) return null;
    for (const hash of hashesAlong(path, system, context)) guided.add(hash);
  }
  return guidedProgram(context, guided, reporter);
}

/** Returns the reporter of a guided search. It passes on only the violations, and adds their names to `traced`. */
export function traceReporter(reporter: Reporter, traced: Set<string>): Reporter {
  return {
    growing: () => {},
    outcomes: () => {},
    causes: reporter.causes,
    violation: (place, violation) => {
      traced.add(failureName(violation));
      reporter.violation(place, violation);
    },
    refusal: ({ error }) => {
      throw error;
    },
  };
}

export function goalsOf({ model }: Engine): string[] {
  return model.properties.flatMap(({ kind, name }) => (kind === "reachable" ? name : []));
}

/** Shrinks a path, and returns the hashes of its states. */
export function hashesAlong(path: WalkTrace<Ids>, system: ModelSystem, context: WorkerContext): number[] {
  const shrinker = new Shrinker(system, new Random(SEED, 0), () => context.mustStop);
  // With rounds, the real states may lack the failure.
  const { start, steps } = path.failure === null ? path : shrinker.shrunk(path);
  const states = [system.starts[start], ...steps.map(({ to }) => to)];
  return states.map((state) => hashOfState(system.engine.parts, state, SEED));
}

export function guidedProgram(
  { engine, options }: WorkerContext,
  guided: Set<number>,
  reporter: Reporter,
): WorkerProgram {
  const task: GuidedKind = { name: "guided", guide: "", seed: SEED, known: [], keepsIgnored: false };
  const memory = engineMemory(engine.model, options, ENGINE_COUNT);
  const plan = { ...options.plan, method: "simulation", symmetry: false } as const;
  const tracing = { ...options, plan, task, statesMax: null };
  const program = new WorkerProgram(engine.model, { memory, options: tracing, worker: 0, guided }, reporter);
  // A goal that was reached beside these paths may throw on them.
  program.retireGoals();
  return program;
}

function replayedIn(
  system: ModelSystem,
  search: BoxSearch,
  states: StateTrace | null,
): WalkTrace<Ids> | null {
  if (states === null) return null;
  const renumbering = search.rounds?.renumbering;
  // Closing a round is no step. A real node lags by at most one round for each closing.
  const open = states.filter((state) => !renumbering?.isClosed(renumbering.roundOf(state)));
  return replayed(system, open, matcher(search, system.engine), states.length - open.length);
}

/** Returns a real path to a failure that a relaxed search suspects, or null. */
function confirmed(
  system: ModelSystem,
  search: BoxSearch,
  name: string,
  context: WorkerContext,
): WalkTrace<Ids> | null {
  const { isLasting, waypoints } = search.rounds!.relaxation!;
  const path = isLasting ? null : replayedIn(system, search, search.paths.get(name) ?? null);
  if (path?.failure != null) return path;
  const real = new RealSearch({ system, isGoal: () => false, mustStop: () => context.mustStop });
  return real.along(waypoints.get(name) ?? []);
}

/** Returns the model as a system in which only some properties, constraints and actions can fail. See `ModelSystemOptions`. */
export function systemFor(
  { engine: { model }, options }: WorkerContext,
  mayFail: (name: string) => boolean,
  isOnlyWalked = false,
): ModelSystem {
  const names = [...model.properties, ...model.constraints].map((one) => one.name);
  const actions = model.actions.map((one) => failureOfAction(model, one.name));
  const known = [...names, ...actions].filter((name) => !mayFail(name));
  const memory = engineMemory(model, options, ENGINE_COUNT);
  const { properties } = options;
  return new ModelSystem(model, memory, { properties, deadlock: false, known, isOnlyWalked });
}

/** Says whether a state of the reduced search stands for a state of the replay. */
type Matches = (searched: Ids, real: Ids) => boolean;

function matcher({ space, rounds }: BoxSearch, replaying: Engine): Matches {
  const { parts } = space.engine;
  const known = new PairMap();
  const translated = (part: number, slot: number): number => {
    const kind = parts.kindAt[slot];
    const id = known.get(kind, part);
    return id !== ABSENT ? id : known.set(kind, part, parts.intern(kind, replaying.parts.value(kind, part)));
  };
  return (searched, real) => {
    parts.resizeIfNeeded();
    const state = real.map(translated);
    return rounds === null
      ? equalWords(searched, 0, state, state.length)
      : rounds.represents(searched, state);
  };
}

/**
 * Follows the states up to the first failure, which may be one step after the last. Returns null if no step fits.
 * `repeatsMax`: how often an action without a message may be repeated to reach the next state.
 */
function replayed(
  system: ModelSystem,
  states: StateTrace,
  matches: Matches,
  repeatsMax: number,
): WalkTrace<Ids> | null {
  const start = system.starts.findIndex((state) => matches(states[0], state));
  if (start < 0) return null;
  const steps: WalkStep<Ids>[] = [];
  if (system.startFailures[start] !== null) return { start, steps, failure: system.startFailures[start] };
  for (let next = 1; next <= states.length; next++) {
    const state = steps.at(-1)?.to ?? system.starts[start];
    const possible = system.choices(state).flatMap((choice) => system.steps(state, choice));
    for (const step of possible) {
      const checked = system.check(state, step);
      if (typeof checked === "object") return { start, steps: [...steps, step], failure: checked.failure };
    }
    if (next === states.length || matches(states[next], state)) continue;
    const run = shortestRun(system, possible, (to) => matches(states[next], to), repeatsMax);
    if (run === null) return null;
    steps.push(run[0]);
    // The loop checks the steps from the new state, and finds the rest of the run again.
    if (run.length > 1) next--;
  }
  return { start, steps, failure: null };
}

/** Returns one of the possible steps, and as many repetitions of it as lead to a wanted state; or null. */
function shortestRun(
  system: ModelSystem,
  possible: readonly WalkStep<Ids>[],
  isWanted: (state: Ids) => boolean,
  repeatsMax: number,
): WalkStep<Ids>[] | null {
  let runs = possible.map((step) => [step]);
  for (let repeats = 0; ; repeats++) {
    const found = runs.find((run) => isWanted(run[repeats].to));
    if (found !== undefined || repeats === repeatsMax) return found ?? null;
    const longer = runs
      .filter(([{ choice }]) => choice.message < 0)
      .flatMap((run) => system.steps(run[repeats].to, run[0].choice).map((step) => [...run, step]));
    runs = [
      ...new Map(longer.map((run) => [`${run[0].choice.instance.ordinal} ${run.at(-1)!.to}`, run])).values(),
    ];
  }
}
