/**
 * Takes the place of TemporalSearch for a spec in TLA+. When all states are stored, one worker builds their graph and has
 * each formula decide itself on it (src/tla/temporal). A counterexample comes with the decision.
 *
 * A search may never end, so the worker also looks for a counterexample in the first levels: now and then in a large search, and at
 * --max-depth. The counts alone decide when, so every run of a model has the same result.
 */

import type { Engine } from "../../engine/engine.ts";
import type { Check } from "../../engine/properties/check.ts";
import type { Finding } from "../../engine/properties/findings.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import type { GraphLasso } from "../../spec/model/formulas.ts";
import type { View } from "../../spec/model/front-end.ts";
import { Stepper } from "../../walk/stepper.ts";
import type { Violation } from "../../walk/trace.ts";
import { takeRange } from "../bfs/levels.ts";
import { PHASE } from "../phase.ts";
import { type TraceContext, traceOf } from "../trace/counterexample.ts";
import { Ended, type FirstLevels, WholeGraph } from "./whole-graph.ts";

/** The first levels are judged after the search has stored this many states, and after each fourfold increase. */
const EARLY_FROM = 1_000_000;
/** The stored states for each one that is judged early. It keeps all early work below a sixth of the final decision. */
const STORED_PER_JUDGED = 8;

export class FormulaSearch {
  readonly #engine: Engine;
  readonly #view: View | null;
  readonly #checks: readonly Check[];
  /** By the name of the property; only in the worker that has decided. */
  readonly #found = new Map<string, { readonly path: GraphLasso } & ReturnType<WholeGraph["follow"]>>();

  constructor(engine: Engine, view: View | null) {
    this.#engine = engine;
    this.#view = view;
    this.#checks = engine.checks.all.filter(({ property }) => property?.decide !== undefined);
  }

  get isNeeded(): boolean {
    return this.#checks.length > 0;
  }

  /** Whether the last level has states, which are not expanded yet. */
  get isEarly(): boolean {
    return this.#lastWidth > 0;
  }

  /** Whether the last level has taken the search past a count at which the first levels are judged. */
  get isDue(): boolean {
    const stored = this.#engine.memory.control[CONTROL.storedBefore];
    let due = EARLY_FROM;
    while (due <= stored - this.#lastWidth) due *= 4;
    return due <= stored;
  }

  get #lastWidth(): number {
    const { control, levels } = this.#engine.memory;
    return levels[2 * control[CONTROL.levelCount] - 1];
  }

  get #firstLevels(): FirstLevels {
    const { control } = this.#engine.memory;
    const statesMax = Math.max(EARLY_FROM, control[CONTROL.storedBefore]) / STORED_PER_JUDGED;
    return { levelsMax: control[CONTROL.levelCount] - 1, statesMax };
  }

  start(): void {
    const { memory } = this.#engine;
    memory.control[CONTROL.phase] = PHASE.fairScc;
    takeRange(memory, 0, 0);
  }

  /** Returns the phase after one; null when all is decided, or shown. */
  next(phase: number): number | null {
    return phase === PHASE.target ? PHASE.lasso : null;
  }

  /** Does a worker's share of a phase. Returns the violation, if the phase shows one. */
  work(phase: number, rank: number, target: Finding | null, context: () => TraceContext): Violation | null {
    if (rank !== 0) return null;
    if (phase === PHASE.lasso) return this.#show(target!, context());
    try {
      if (phase === PHASE.fairScc) this.#judge();
    } catch (error) {
      if (!(error instanceof Ended)) throw error;
    }
    return null;
  }

  #judge(): void {
    const { findings } = this.#engine;
    // With --continue the search goes on after an action has failed, and the steps of that action are missing.
    if (findings.violations().some(({ kind }) => kind === "action-error")) return;
    const { isEarly } = this;
    const whole = new WholeGraph(this.#engine, this.#view, isEarly ? this.#firstLevels : null);
    for (const check of this.#checks) {
      const path = check.property!.decide!(whole.graphFor(check.property!));
      if (typeof path !== "string") this.#found.set(check.name, { path, ...whole.follow(path) });
      else if (isEarly) continue;
      findings.noteDecision(check, typeof path === "string" ? path : "violated", 0);
    }
  }

  #show({ name }: Finding, context: TraceContext): Violation {
    const { path, states, steps } = this.#found.get(name)!;
    const { loopTo, fair, message } = path;
    const closes = states[loopTo].join() === states.at(-1)!.join();
    return {
      kind: "temporal",
      property: name,
      instance: "",
      message: closes
        ? message
        : `${message} The loop returns to a state with the same VIEW, not to the same state.`.trim(),
      trace: traceOf(context, new Stepper(context.model), states, steps).trace,
      reads: [],
      location: this.#checks.find((check) => check.name === name)!.property!.location,
      ending: { loopTo, fair },
    };
  }
}
