/** Answers the queries about one case, under one choice of precisions. */
import type { Ids } from "../../../walks/model-steps.ts";
import type { WalkTrace } from "../../../walks/system.ts";
import type { Abstraction } from "../abstraction.ts";
import { Detours } from "../confirm/detours.ts";
import { PathsReplay } from "../confirm/follow.ts";
import { type RealModel, routeOf } from "../confirm/real-model.ts";
import { RealTrace } from "../confirm/real-trace.ts";
import { type WalkResult, witness } from "../confirm/witness.ts";
import { FALSE, isSupported } from "../formula/circuit.ts";
import { CaseFormula } from "../formula/formula.ts";
import { Models } from "../formula/models.ts";
import { QueryGates } from "../formula/query-gates.ts";
import type { BudgetedStep } from "../graph/budgeted-steps.ts";
import { graphOf } from "../graph/builder.ts";
import type { Graph } from "../graph/graph.ts";
import type { IgnoreTests } from "../graph/ignored.ts";
import { Unfit } from "../obstacles.ts";
import type { CaseQuery } from "../queries.ts";
import type { Literal } from "../sat/cnf.ts";
import type { CaseSymmetry } from "../symmetry/cases.ts";
import type { WorkMeter } from "../work.ts";
import type { CaseJob, Child, FoundViolation, SolvedCase, UnconfirmedFailure } from "./case.ts";

/**
 * For one query in one case: how many models are followed, how far, and how many get detours. Evidence may also come from another
 * case.
 */
const EFFORT = {
  failure: { models: 30, states: 1500, detours: 4 },
  doubt: { models: 30, states: 1500, detours: 4 },
  evidence: { models: 3, states: 300, detours: 1 },
};

/** The caches and options that a worker gives the check of a case. */
export interface CaseContext {
  readonly abstraction: Abstraction;
  readonly ignoreTests: IgnoreTests;
  readonly symmetry: CaseSymmetry;
  /** The queries that are still open. */
  readonly queries: readonly CaseQuery[];
  /** Returns the unchanged model, in which these failures are known. */
  readonly realWith: (known: readonly string[]) => RealModel;
  readonly keepGoing: boolean;
  readonly isAudited: boolean;
}

/** "refuted": no behaviour of the case answers the query with yes. */
type Verdict = "refuted" | { readonly path: WalkTrace<Ids> } | { readonly fields: readonly number[] };

interface Candidate {
  readonly key: string;
  readonly budgeted: BudgetedStep;
  /** The gate for "the budgeted step is possible at the end of the paths". */
  readonly gate: Literal;
}

export class CaseCheck {
  readonly graph: Graph;
  readonly #job: CaseJob;
  readonly #context: CaseContext;
  readonly #work: WorkMeter;
  readonly #gates: ReadonlyMap<CaseQuery, Literal>;
  readonly #candidates: readonly Candidate[];
  readonly #models: Models;
  readonly #violations: FoundViolation[] = [];
  readonly #refuted = new Set<string>();
  readonly #suspicions: UnconfirmedFailure[] = [];

  constructor(job: CaseJob, context: CaseContext, work: WorkMeter) {
    const { abstraction, queries, symmetry } = context;
    const { start, budgetedSteps } = job.case;
    this.#job = job;
    this.#context = context;
    this.#work = work;
    const watched = queries.flatMap((query) => (query.about === "enabled" ? query.action : []));
    this.graph = graphOf(
      abstraction,
      { start: abstraction.subject.starts[start], budgetedSteps, watched },
      work,
    );
    context.ignoreTests.expectTrue(this.graph, work);
    const formula = new CaseFormula(this.graph);
    const gates = new QueryGates(formula, symmetry.symmetriesOf(budgetedSteps), work);
    // Each query gets a gate of its own, so that excluding its paths affects no other query.
    const own = (gate: Literal): Literal => (gate === FALSE ? FALSE : formula.circuit.choice([gate]));
    this.#gates = new Map(queries.map((query) => [query, own(gates.of(query))]));
    this.#candidates = this.#candidatesIn(formula);
    this.#models = new Models(formula, () => symmetry.stabilizersOf(budgetedSteps), work);
  }

  #keyWith(budgeted: BudgetedStep): string {
    return this.#context.symmetry.keyOf([...this.#job.case.budgetedSteps, budgeted]);
  }

  /** Lemma 11: the behaviour before a further budgeted step is one of this case, and enables that step at its end. */
  #candidatesIn(formula: CaseFormula): Candidate[] {
    return [...this.graph.furtherBudgeted]
      .map(([budgeted, offers]) => ({ key: this.#keyWith(budgeted), budgeted, offers }))
      .filter(({ key }) => !this.#job.isKnown(key))
      .map(({ key, budgeted, offers }) => ({ key, budgeted, gate: formula.someEnabled(offers) }));
  }

  run(): Pick<
    SolvedCase,
    "children" | "route" | "violations" | "suspicion" | "shown" | "unconfirmed" | "isWalked"
  > {
    for (const query of this.#context.queries) if (query.role !== "evidence") this.#askForFailure(query);
    const enabled = this.#isOver ? [] : this.#enabledCandidates();
    const evidence = this.#isOver ? { shown: [], unconfirmed: [] } : this.#askForEvidence();
    const walked = this.#isOver || !this.#context.isAudited ? null : this.#walk(enabled);
    const children = enabled.map(
      ({ key, budgeted }): Child => ({ key, budgeted, route: walked?.routes.get(budgeted) ?? null }),
    );
    return {
      children,
      route: walked?.route ?? [],
      violations: this.#violations,
      suspicion: this.#suspicions.find(({ name }) => !this.#isViolated(name)) ?? null,
      isWalked: walked?.isComplete ?? false,
      ...evidence,
    };
  }

  get #isOver(): boolean {
    return this.#violations.length > 0 && !this.#context.keepGoing;
  }

  #isViolated(name: string): boolean {
    return this.#violations.some((violation) => violation.name === name);
  }

  get #real(): RealModel {
    return this.#context.realWith([...this.#job.settled, ...this.#violations.map(({ name }) => name)]);
  }

  #noteFailure({ start, steps, failure }: WalkTrace<Ids>): void {
    if (failure !== null) this.#violations.push({ name: failure, start, route: routeOf(steps) });
  }

  /** A real path may meet another failure first. With `--continue`, the query is then asked again. */
  #askForFailure(query: CaseQuery): void {
    while (!this.#isOver && !this.#isViolated(query.name)) {
      const verdict = this.#ask(query);
      if (verdict === "refuted") return void this.#refuted.add(query.name);
      if ("path" in verdict) this.#noteFailure(verdict.path);
      else if (query.role === "doubt") throw new Unfit(`there may be ${query.name}`);
      else return void this.#suspicions.push({ name: query.name, fields: verdict.fields });
    }
  }

  #askForEvidence(): Pick<SolvedCase, "shown" | "unconfirmed"> {
    const shown: string[] = [];
    const unconfirmed: string[] = [];
    for (const query of this.#context.queries.filter(({ role }) => role === "evidence")) {
      const verdict = this.#ask(query);
      if (verdict === "refuted") continue;
      if ("path" in verdict) this.#noteFailure(verdict.path);
      ("path" in verdict && verdict.path.failure === null ? shown : unconfirmed).push(query.name);
    }
    return { shown, unconfirmed };
  }

  #ask(query: CaseQuery): Verdict {
    const gate = this.#gates.get(query)!;
    const effort = EFFORT[query.role];
    const models = this.#models;
    const fields = new Set<number>();
    let isProof = true;
    let detoursLeft = effort.detours;
    for (let left = effort.models; gate !== FALSE; left--) {
      const paths = models.find(gate);
      if (paths === null) break;
      if (left === 0) return { fields: [...fields] };
      const followed = new PathsReplay(this.graph, paths, query, this.#work).search(effort.states);
      if (typeof followed === "object") {
        const { start } = this.#job.case;
        let path = new RealTrace(this.#real, this.graph, followed, this.#work).search(start, query);
        if (path === null && detoursLeft-- > 0)
          path = new Detours(this.#real, this.graph, paths, this.#work).search(start, query);
        if (path !== null) return { path };
      }
      // Lemma 9: excluding any other paths still helps to find a trace, but no refutation follows from it.
      if (followed !== "impossible") isProof = false;
      for (const { index } of models.abstractFieldsUnder(gate, paths)) fields.add(index);
      models.exclude(gate, paths);
    }
    return isProof ? "refuted" : { fields: [...fields] };
  }

  /** One model usually enables several budgeted steps. */
  #enabledCandidates(): Candidate[] {
    const supports: Int32Array[] = [];
    const keys = new Set<string>();
    return this.#candidates.filter(({ key, gate }) => {
      if (keys.has(key)) return false;
      if (!supports.some((support) => isSupported(support, gate))) {
        const paths = this.#models.find(gate);
        if (paths === null) return false;
        supports.push(paths.support);
      }
      keys.add(key);
      return true;
    });
  }

  #walk(enabled: readonly Candidate[]): WalkResult {
    const { index, case: given, isKnown } = this.#job;
    const leadsToCase = (budgeted: BudgetedStep): boolean => {
      const key = this.#keyWith(budgeted);
      return isKnown(key) || enabled.some((candidate) => candidate.key === key);
    };
    const proof = { ...given, models: this.#models, seed: index, leadsToCase, refuted: this.#refuted };
    const walked = witness(this.#real, proof, this.#work);
    if (walked.failed !== null) this.#noteFailure(walked.failed);
    return walked;
  }
}
