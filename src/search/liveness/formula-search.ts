/**
 * Replaces TemporalSearch for a TLA+ spec. When all states are stored, one worker builds their graph and decides each
 * formula on it (src/tla/temporal). The decision includes the counterexample.
 *
 * A search may never end, so the worker also looks for a counterexample in the first levels; see partial-checks.ts.
 */

import type { Engine } from "../../engine/engine.ts";
import type { Check } from "../../engine/properties/check.ts";
import type { Finding } from "../../engine/properties/findings.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import type { Violation } from "../../engine/step/trace.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import type { GraphLasso } from "../../spec/model/formulas.ts";
import type { TlaView } from "../../spec/model/front-end.ts";
import { BFS } from "../bfs/control.ts";
import { hasQuadrupled, takeRange } from "../bfs/levels.ts";
import { sampleOf } from "../methods/search-kind.ts";
import type { SearchOptions } from "../options.ts";
import { PHASE, type PhaseId } from "../phase.ts";
import { type TraceContext, traceOf } from "../trace/counterexample.ts";
import { LIVENESS } from "./control.ts";
import { untilStopped } from "./stopping.ts";
import { type WholeGraph, wholeGraph } from "./whole-graph.ts";

/**
 * The first levels are checked when the search has stored this many states, and after each fourfold increase. A smaller
 * model is searched completely first, so that its safety violations take precedence.
 */
const EARLY_FROM = 62_500;
const LARGE_FROM = 16 * EARLY_FROM;
/**
 * An early check covers 1/8 of the stored states of a large search. Together, these checks cost under 1/6 of the final
 * check. The checks of a smaller search cost under 1/24.
 */
const STORED_PER_CHECKED = { large: 8, small: 32 };

export class FormulaSearch {
  readonly #engine: Engine;
  readonly #view: TlaView | null;
  readonly #depthMax: number | null;
  readonly #checks: readonly Check[];
  /** The counterexamples, by property name. Filled only in the worker that decides. */
  readonly #found = new Map<string, { readonly path: GraphLasso } & ReturnType<WholeGraph["follow"]>>();

  constructor(engine: Engine, view: TlaView | null, depthMax: number | null) {
    this.#depthMax = depthMax;
    this.#engine = engine;
    this.#view = view;
    this.#checks = engine.checks.all.filter(({ property }) => property?.decide !== undefined);
  }

  get isNeeded(): boolean {
    return this.#checks.length > 0;
  }

  /** Returns how many states of the first levels are to be checked before the last level is expanded; 0 for none. */
  statesDueEarly(options: SearchOptions): number {
    const { keepGoing } = options;
    const { memory, findings } = this.#engine;
    const { control, levels } = memory;
    const depth = control[CONTROL.levelCount] - 1;
    if (!this.isNeeded || levels[2 * depth + 1] === 0) return 0;
    if (sampleOf(options) !== null || (!keepGoing && findings.violations().length > 0)) return 0;
    return depth === this.#depthMax || (!keepGoing && hasQuadrupled(memory, EARLY_FROM))
      ? this.#statesMax
      : 0;
  }

  /** The size of a partial check's graph, which has no symmetry. */
  get #statesMax(): number {
    const { control } = this.#engine.memory;
    if (control[LIVENESS.isAtLimit] === 1 || control[CONTROL.levelCount] - 1 === this.#depthMax)
      return this.statesAtLimit();
    const stored = control[BFS.storedBefore];
    return stored / STORED_PER_CHECKED[stored < LARGE_FROM ? "small" : "large"];
  }

  /** The check at a limit is the last one, so it covers as much as that of a large search. */
  statesAtLimit(): number {
    return Math.max(LARGE_FROM, this.#engine.memory.control[BFS.storedBefore]) / STORED_PER_CHECKED.large;
  }

  start(): PhaseId {
    takeRange(this.#engine.memory, 0, 0);
    return PHASE.fairScc;
  }

  decide(): void {
    untilStopped(() => this.#decide());
  }

  #decide(): void {
    const { findings, memory } = this.#engine;
    // If an action has thrown (possible with --continue), the graph lacks its steps, so nothing can be decided.
    if (findings.violations().some(({ kind }) => kind === "action-error")) return;
    const levelsMax = memory.control[LIVENESS.levelCount];
    const only = levelsMax > 0 ? { levelsMax, statesMax: this.#statesMax } : null;
    const whole = wholeGraph(this.#engine, this.#view, only);
    for (const check of this.#checks) {
      const path = check.property!.decide!(whole.graphFor(check.property!));
      if (typeof path !== "string") this.#found.set(check.name, { path, ...whole.follow(path) });
      else if (only !== null) continue;
      findings.noteDecision(check, typeof path === "string" ? path : "violated", 0);
    }
  }

  violationOf({ name }: Finding, context: TraceContext): Violation {
    const { path, states, steps } = this.#found.get(name)!;
    const { loopTo, fair, message } = path;
    const closes = states[loopTo].join() === states.at(-1)!.join();
    return {
      kind: "temporal",
      property: name,
      instance: "",
      message: closes
        ? message
        : `${message} The first and last states of the loop differ, but have the same VIEW.`.trim(),
      trace: traceOf(context, new Stepper(context.model), states, steps).trace,
      reads: [],
      location: this.#checks.find((check) => check.name === name)!.property!.location,
      ending: { loopTo, fair },
    };
  }
}
