/**
 * Replaces TemporalSearch for a TLA+ spec. When all states are stored, one worker builds their graph and decides each
 * formula on it (src/tla/temporal). The decision includes the counterexample.
 *
 * A search may never end, so the worker also looks for a counterexample in the first levels: occasionally in a large
 * search, and at --max-depth. These early checks are triggered by state counts, not time, so runs are reproducible.
 */

import type { Engine } from "../../engine/engine.ts";
import type { Check } from "../../engine/properties/check.ts";
import type { Finding } from "../../engine/properties/findings.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import type { GraphLasso } from "../../spec/model/formulas.ts";
import type { View } from "../../spec/model/front-end.ts";
import { Stepper } from "../../step/stepper.ts";
import type { Violation } from "../../step/trace.ts";
import { BFS } from "../bfs/control.ts";
import { takeRange } from "../bfs/levels.ts";
import { sampleOf } from "../kind/search-kind.ts";
import { PHASE, type PhaseId } from "../phase.ts";
import type { SearchOptions } from "../result.ts";
import { type TraceContext, traceOf } from "../trace/counterexample.ts";
import { Ended, type FirstLevels, type WholeGraph, wholeGraph } from "./whole-graph.ts";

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
  readonly #view: View | null;
  readonly #depthMax: number | null;
  readonly #checks: readonly Check[];
  /** The counterexamples, by property name. Filled only in the worker that decides. */
  readonly #found = new Map<string, { readonly path: GraphLasso } & ReturnType<WholeGraph["follow"]>>();

  constructor(engine: Engine, view: View | null, depthMax: number | null) {
    this.#depthMax = depthMax;
    this.#engine = engine;
    this.#view = view;
    this.#checks = engine.checks.all.filter(({ property }) => property?.decide !== undefined);
  }

  get isNeeded(): boolean {
    return this.#checks.length > 0;
  }

  /** Whether the search is incomplete: its last level has states, which are not expanded yet. */
  get isEarly(): boolean {
    return this.#lastWidth > 0;
  }

  /** Returns whether the first levels are to be checked now, before the last level is expanded. */
  isDueEarly({ keepGoing, kind }: SearchOptions): boolean {
    if (!this.isNeeded || !this.isEarly) return false;
    if (sampleOf(kind) !== null || (!keepGoing && this.#engine.findings.violations().length > 0))
      return false;
    // A check that cannot cover the initial states finds nothing.
    if (this.#engine.memory.levels[1] > this.#firstLevels.statesMax) return false;
    return this.#isAtDepthMax || (!keepGoing && this.#hasPassedThreshold);
  }

  get #isAtDepthMax(): boolean {
    return this.#engine.memory.control[CONTROL.levelCount] - 1 === this.#depthMax;
  }

  /** Whether adding the last level made the number of states reach a threshold: EARLY_FROM times 1, 4, 16, ... */
  get #hasPassedThreshold(): boolean {
    const stored = this.#engine.memory.control[BFS.storedBefore];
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
    // The check at --max-depth is the last one, so it covers as much as that of a large search.
    const stored = Math.max(this.#isAtDepthMax ? LARGE_FROM : 0, control[BFS.storedBefore]);
    const statesMax = stored / STORED_PER_CHECKED[stored < LARGE_FROM ? "small" : "large"];
    return { levelsMax: control[CONTROL.levelCount] - 1, statesMax };
  }

  start(): PhaseId {
    takeRange(this.#engine.memory, 0, 0);
    return PHASE.fairScc;
  }

  decide(): void {
    try {
      this.#decide();
    } catch (error) {
      if (!(error instanceof Ended)) throw error;
    }
  }

  #decide(): void {
    const { findings } = this.#engine;
    // If an action has thrown (possible with --continue), the graph lacks its steps, so nothing can be decided.
    if (findings.violations().some(({ kind }) => kind === "action-error")) return;
    const { isEarly } = this;
    const whole = wholeGraph(this.#engine, this.#view, isEarly ? this.#firstLevels : null);
    for (const check of this.#checks) {
      const path = check.property!.decide!(whole.graphFor(check.property!));
      if (typeof path !== "string") this.#found.set(check.name, { path, ...whole.follow(path) });
      else if (isEarly) continue;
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
