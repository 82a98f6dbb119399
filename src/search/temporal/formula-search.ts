/**
 * Takes the place of TemporalSearch for a spec in TLA+. When all states are stored, one worker builds their graph and has
 * each formula decide itself on it (src/tla/temporal). A counterexample comes with the decision.
 */
import type { Check } from "../../engine/checks.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Finding } from "../../engine/findings.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import type { EndlessPath, View } from "../../spec/dialect.ts";
import { Stepper } from "../../walk/stepper.ts";
import type { Violation } from "../../walk/trace.ts";
import { type TraceContext, traceOf } from "../counterexample.ts";
import { takeRange } from "../levels.ts";
import { PHASE } from "../phase.ts";
import { Ended, WholeGraph } from "./whole-graph.ts";

export class FormulaSearch {
  readonly #engine: Engine;
  readonly #view: View | null;
  readonly #checks: readonly Check[];
  /** By the name of the property; only in the worker that has decided. */
  readonly #found = new Map<string, { readonly path: EndlessPath } & ReturnType<WholeGraph["follow"]>>();

  constructor(engine: Engine, view: View | null) {
    this.#engine = engine;
    this.#view = view;
    this.#checks = engine.checks.all.filter(({ property }) => property?.decide !== undefined);
  }

  get isNeeded(): boolean {
    return this.#checks.length > 0;
  }

  start(): void {
    const { memory } = this.#engine;
    memory.control[CONTROL.phase] = PHASE.judge;
    takeRange(memory, 0, 0);
  }

  /** Returns the phase after one; null when all is decided, or shown. */
  next(phase: number): number | null {
    return phase === PHASE.aim ? PHASE.show : null;
  }

  /** Does a worker's share of a phase. Returns the violation, if the phase shows one. */
  work(phase: number, rank: number, target: Finding | null, context: () => TraceContext): Violation | null {
    if (rank !== 0) return null;
    if (phase === PHASE.show) return this.#show(target!, context());
    try {
      if (phase === PHASE.judge) this.#judge();
    } catch (error) {
      if (!(error instanceof Ended)) throw error;
    }
    return null;
  }

  #judge(): void {
    const { findings } = this.#engine;
    // With --continue the search goes on after an action has failed, and the steps of that action are missing.
    if (findings.violations().some(({ kind }) => kind === "action-error")) return;
    const whole = new WholeGraph(this.#engine, this.#view);
    for (const check of this.#checks) {
      const path = check.property!.decide!(whole.graphFor(check.property!));
      if (typeof path !== "string") this.#found.set(check.name, { path, ...whole.follow(path) });
      findings.noteDecision(check, typeof path === "string" ? path : "violated", 0);
    }
  }

  #show({ name }: Finding, context: TraceContext): Violation {
    const { path, states, steps } = this.#found.get(name)!;
    const { loopTo, fair, message } = path;
    const closes = states[loopTo]!.join() === states.at(-1)!.join();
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
