/**
 * Turns the paths of a reduced search into ordinary traces. Each path is replayed without symmetry and shrunk, like a
 * random walk. A guided search then finds the violations again on these paths, and reports them as any search does.
 */
import type { Engine } from "../../engine/engine.ts";
import { equalWords } from "../../engine/parts/words.ts";
import { hashOfState } from "../bfs/breadth-first.ts";
import type { Reporter, WorkerContext } from "../context.ts";
import type { GuidedKind } from "../kind/search-kind.ts";
import { failureOfAction } from "../walks/failure-names.ts";
import type { Ids } from "../walks/model-steps.ts";
import { engineMemory } from "../walks/model-subject.ts";
import { ModelSystem } from "../walks/model-system.ts";
import { Random } from "../walks/random.ts";
import { Shrinker } from "../walks/shrink.ts";
import type { Path, Step } from "../walks/system.ts";
import { WorkerProgram } from "../worker.ts";
import type { BoxSearch } from "./box-search.ts";
import { ABSENT, PairMap } from "./tables.ts";
import type { StatePath } from "./witnesses.ts";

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
  for (const [name, states] of search.paths) {
    if (states === null) return null;
    // The guided search checks all initial states, also those that a constraint excludes.
    if (states.length === 0) continue;
    const system = systemFor(context, name);
    const path = replayed(system, states, matcher(search, system.engine));
    if (path === null) return null;
    const shrinker = new Shrinker(system, new Random(SEED, 0), () => context.mustStop);
    // With rounds, the real states may lack the failure.
    const { start, steps } = path.failure === null ? path : shrinker.shrunk(path);
    for (const state of [system.starts[start], ...steps.map(({ to }) => to)])
      guided.add(hashOfState(system.engine.parts, state, SEED));
  }
  const kind: GuidedKind = { name: "guided", guide: "", seed: SEED, known: [], keepsIgnored: false };
  const memory = engineMemory(engine.model, options, ENGINE_COUNT);
  const tracing = { ...options, kind, symmetry: false, statesMax: null };
  const program = new WorkerProgram(engine.model, { memory, options: tracing, worker: 0, guided }, reporter);
  // A goal that was reached beside these paths may throw on them.
  program.retireGoals();
  return program;
}

/** Returns the model as a system in which only this property, constraint or action can fail. */
function systemFor({ engine: { model }, options }: WorkerContext, name: string): ModelSystem {
  const names = [...model.properties, ...model.constraints].map((one) => one.name);
  const actions = model.actions.map((one) => failureOfAction(model, one.name));
  const known = [...names, ...actions].filter((other) => other !== name);
  const memory = engineMemory(model, options, ENGINE_COUNT);
  return new ModelSystem(model, memory, { properties: options.properties, deadlock: false, known });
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

/** Follows the states up to the first failure, which may be one step after the last. Returns null if no step fits. */
function replayed(system: ModelSystem, states: StatePath, matches: Matches): Path<Ids> | null {
  const start = system.starts.findIndex((state) => matches(states[0], state));
  if (start < 0) return null;
  const steps: Step<Ids>[] = [];
  if (system.startFailures[start] !== null) return { start, steps, failure: system.startFailures[start] };
  for (let next = 1; next <= states.length; next++) {
    const state = steps.at(-1)?.to ?? system.starts[start];
    const possible = system.offers(state).flatMap((offer) => system.steps(state, offer));
    for (const step of possible) {
      const checked = system.check(state, step);
      if (typeof checked === "object") return { start, steps: [...steps, step], failure: checked.failure };
    }
    if (next === states.length || matches(states[next], state)) continue;
    const step = possible.find(({ to }) => matches(states[next], to));
    if (step === undefined) return null;
    steps.push(step);
  }
  return { start, steps, failure: null };
}
