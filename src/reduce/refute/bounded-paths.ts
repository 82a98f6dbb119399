/**
 * Confirms a suspicion with the search by paths. That search needs finite graphs, so the lifted bounds get a limit, which
 * rises from 1. A bound only disables steps (spec/unlimited/lifted-bounds.ts), so each trace is one of the unchanged model.
 */
import { firstPlanOfPaths } from "../../engine/objections/paths.ts";
import { WorkerContext } from "../../search/context.ts";
import { CaseBoard, caseBoard } from "../../search/methods/case-board.ts";
import { withPlan } from "../../search/options.ts";
import { liftedLimit } from "../../spec/state/budgets.ts";
import type { Ids } from "../../walks/model-steps.ts";
import { engineMemory } from "../../walks/model-subject.ts";
import type { ModelSystem } from "../../walks/model-system.ts";
import type { WalkTrace } from "../../walks/system.ts";
import { whyNoPaths } from "../paths/accepted.ts";
import type { FoundViolation } from "../paths/cases/case.ts";
import { obstacleIn } from "../paths/cases/case-solver.ts";
import type { Worklist } from "../paths/cases/worklist.ts";
import { pathOf } from "../paths/confirm/real-model.ts";
import { PathsStopped } from "../paths/obstacles.ts";
import { withoutOutages } from "../paths/outages.ts";
import { PathsSearch } from "../paths/search.ts";

/** The units of paths/work.ts for all limits together. They take about ten seconds. */
const WORK = 60_000_000;

export class BoundedPaths {
  readonly #context: WorkerContext;
  readonly #limitMax: number;
  #hasSymmetry: boolean;
  #violations: FoundViolation[] | null = null;

  /** `rounds` is the number of rounds of the suspicion. Its real trace may need one more. */
  constructor(context: WorkerContext, rounds: number) {
    this.#context = context;
    this.#limitMax = rounds + 1;
    this.#hasSymmetry = context.options.plan.symmetry;
  }

  /** Returns the path to a further failure that the system looks for, or null. */
  failureIn(system: ModelSystem): WalkTrace<Ids> | null {
    this.#violations ??= withoutOutages(this.#context.engine.model, () => this.#search());
    for (let next = this.#violations.shift(); next !== undefined; next = this.#violations.shift()) {
      const path = pathOf(system, next.start, next.route);
      if (path.failure !== null) return path;
    }
    return null;
  }

  #search(): FoundViolation[] {
    const { engine, options } = this.#context;
    if (!engine.model.hasUnlimitedBound || whyNoPaths(engine.model, options.properties) !== null) return [];
    for (let limit = 1, workLeft = WORK; limit <= this.#limitMax; limit++) {
      const worklist = liftedLimit.during(limit, () => this.#agendaAfter(workLeft));
      if (worklist === null) break;
      if (worklist.violations.length > 0) return [...worklist.violations];
      workLeft -= worklist.work;
      if (worklist.ending !== "complete") break;
    }
    return [];
  }

  /** Each limit needs an engine of its own, because an engine remembers its evaluations. Only a pass would need the audit. */
  #agendaAfter(workMax: number): Worklist | null {
    const { engine, options, reporter } = this.#context;
    const plan = {
      ...options.plan,
      symmetry: this.#hasSymmetry,
      paths: { ...firstPlanOfPaths(false), workMax },
    };
    const own = { ...withPlan(options, plan), audit: false, auditsIgnore: false };
    const setup = { memory: engineMemory(engine.model, own, 1), options: own, worker: 0 };
    const board = new CaseBoard(caseBoard(own.memoryBytesMax));
    try {
      const context = new WorkerContext(engine.model, setup, reporter);
      const search = new PathsSearch(context, board, () => this.#context.mustStop);
      search.run();
      const { ending } = search.worklist;
      return typeof ending === "object" && ending?.isOfSymmetry
        ? this.#withoutSymmetry(workMax)
        : search.worklist;
    } catch (error) {
      if (error instanceof PathsStopped) return null;
      return obstacleIn(error, engine.model).isOfSymmetry ? this.#withoutSymmetry(workMax) : null;
    }
  }

  #withoutSymmetry(workMax: number): Worklist | null {
    this.#hasSymmetry = false;
    return this.#agendaAfter(workMax);
  }
}
