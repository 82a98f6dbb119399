/** Answers the questions about one case, under one choice of precisions. */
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
import { QueryGates } from "../formula/question-gates.ts";
import { graphOf } from "../graph/builder.ts";
import type { Graph } from "../graph/graph.ts";
import type { IgnoreTests } from "../graph/ignored.ts";
import type { BudgetedStep } from "../graph/spends.ts";
import { Unfit } from "../obstacles.ts";
import type { CaseQuery } from "../questions.ts";
import type { Literal } from "../sat/cnf.ts";
import type { CaseSymmetry } from "../symmetry/cases.ts";
import type { WorkMeter } from "../work.ts";
import type { UnconfirmedFailure, Child, FoundViolation, CaseJob, SolvedCase } from "./case.ts";

/** For one question in one case: how many models are followed, how far, and how many get detours. Evidence may also come from another case. */
const EFFORT = {
  failure: { models: 30, states: 1500, detours: 4 },
  doubt: { models: 30, states: 1500, detours: 4 },
  evidence: { models: 3, states: 300, detours: 1 },
};

/** The means that a worker gives an inquiry. */
export interface CaseContext {
  readonly abstraction: Abstraction;
  readonly ignoreTests: IgnoreTests;
  readonly symmetry: CaseSymmetry;
  /** The questions that are still open. */
  readonly questions: readonly CaseQuery[];
  /** Returns the unchanged model, in which these failures are known. */
  readonly realWith: (known: readonly string[]) => RealModel;
  readonly keepGoing: boolean;
  readonly isAudited: boolean;
}

/** "refuted": no behaviour of the case answers the question with yes. */
type Verdict = "refuted" | { readonly path: WalkTrace<Ids> } | { readonly fields: readonly number[] };

interface Candidate {
  readonly key: string;
  readonly spend: BudgetedStep;
  /** The gate for "the spend is possible at the end of the paths". */
  readonly gate: Literal;
}

export class CaseCheck {
  readonly graph: Graph;
  readonly #job: CaseJob;
  readonly #means: CaseContext;
  readonly #work: WorkMeter;
  readonly #gates: ReadonlyMap<CaseQuery, Literal>;
  readonly #candidates: readonly Candidate[];
  readonly #models: Models;
  readonly #violations: FoundViolation[] = [];
  readonly #refuted = new Set<string>();
  readonly #suspicions: UnconfirmedFailure[] = [];

  constructor(job: CaseJob, means: CaseContext, work: WorkMeter) {
    const { abstraction, questions, symmetry } = means;
    const { start, spends } = job.case;
    this.#job = job;
    this.#means = means;
    this.#work = work;
    const watched = questions.flatMap((question) => (question.about === "enabled" ? question.action : []));
    this.graph = graphOf(abstraction, { start: abstraction.subject.starts[start], spends, watched }, work);
    means.ignoreTests.expectTrue(this.graph, work);
    const formula = new CaseFormula(this.graph);
    const gates = new QueryGates(formula, symmetry.symmetriesOf(spends), work);
    // Each question gets a gate of its own, so that excluding its paths affects no other question.
    const own = (gate: Literal): Literal => (gate === FALSE ? FALSE : formula.circuit.choice([gate]));
    this.#gates = new Map(questions.map((question) => [question, own(gates.of(question))]));
    this.#candidates = this.#candidatesIn(formula);
    this.#models = new Models(formula, () => symmetry.stabilizersOf(spends), work);
  }

  #keyWith(spend: BudgetedStep): string {
    return this.#means.symmetry.keyOf([...this.#job.case.spends, spend]);
  }

  /** Lemma 11: the behaviour before a further spend is one of this case, and enables that spend at its end. */
  #candidatesIn(formula: CaseFormula): Candidate[] {
    return [...this.graph.furtherSpends]
      .map(([spend, offers]) => ({ key: this.#keyWith(spend), spend, offers }))
      .filter(({ key }) => !this.#job.isKnown(key))
      .map(({ key, spend, offers }) => ({ key, spend, gate: formula.someOffer(offers) }));
  }

  run(): Pick<
    SolvedCase,
    "children" | "route" | "violations" | "suspicion" | "shown" | "unconfirmed" | "isWalked"
  > {
    for (const question of this.#means.questions)
      if (question.role !== "evidence") this.#askForFailure(question);
    const enabled = this.#isOver ? [] : this.#enabledCandidates();
    const evidence = this.#isOver ? { shown: [], unconfirmed: [] } : this.#askForEvidence();
    const walked = this.#isOver || !this.#means.isAudited ? null : this.#walk(enabled);
    const children = enabled.map(
      ({ key, spend }): Child => ({ key, spend, route: walked?.routes.get(spend) ?? null }),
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
    return this.#violations.length > 0 && !this.#means.keepGoing;
  }

  #isViolated(name: string): boolean {
    return this.#violations.some((violation) => violation.name === name);
  }

  get #real(): RealModel {
    return this.#means.realWith([...this.#job.settled, ...this.#violations.map(({ name }) => name)]);
  }

  #noteFailure({ start, steps, failure }: WalkTrace<Ids>): void {
    if (failure !== null) this.#violations.push({ name: failure, start, route: routeOf(steps) });
  }

  /** A real path may meet another failure first. With `--continue`, the question is then asked again. */
  #askForFailure(question: CaseQuery): void {
    while (!this.#isOver && !this.#isViolated(question.name)) {
      const verdict = this.#ask(question);
      if (verdict === "refuted") return void this.#refuted.add(question.name);
      if ("path" in verdict) this.#noteFailure(verdict.path);
      else if (question.role === "doubt") throw new Unfit(`there may be ${question.name}`);
      else return void this.#suspicions.push({ name: question.name, fields: verdict.fields });
    }
  }

  #askForEvidence(): Pick<SolvedCase, "shown" | "unconfirmed"> {
    const shown: string[] = [];
    const unconfirmed: string[] = [];
    for (const question of this.#means.questions.filter(({ role }) => role === "evidence")) {
      const verdict = this.#ask(question);
      if (verdict === "refuted") continue;
      if ("path" in verdict) this.#noteFailure(verdict.path);
      ("path" in verdict && verdict.path.failure === null ? shown : unconfirmed).push(question.name);
    }
    return { shown, unconfirmed };
  }

  #ask(question: CaseQuery): Verdict {
    const gate = this.#gates.get(question)!;
    const effort = EFFORT[question.role];
    const models = this.#models;
    const fields = new Set<number>();
    let isProof = true;
    let detoursLeft = effort.detours;
    for (let left = effort.models; gate !== FALSE; left--) {
      const paths = models.find(gate);
      if (paths === null) break;
      if (left === 0) return { fields: [...fields] };
      const followed = new PathsReplay(this.graph, paths, question, this.#work).search(effort.states);
      if (typeof followed === "object") {
        const { start } = this.#job.case;
        let path = new RealTrace(this.#real, this.graph, followed, this.#work).search(start, question);
        if (path === null && detoursLeft-- > 0)
          path = new Detours(this.#real, this.graph, paths, this.#work).search(start, question);
        if (path !== null) return { path };
      }
      // Lemma 9: excluding any other paths still helps to find a trace, but no refutation follows from it.
      if (followed !== "impossible") isProof = false;
      for (const { index } of models.weakFieldsUnder(gate, paths)) fields.add(index);
      models.exclude(gate, paths);
    }
    return isProof ? "refuted" : { fields: [...fields] };
  }

  /** One model usually enables several spends. */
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
    const leadsToCase = (spend: BudgetedStep): boolean => {
      const key = this.#keyWith(spend);
      return isKnown(key) || enabled.some((candidate) => candidate.key === key);
    };
    const proof = { ...given, models: this.#models, seed: index, leadsToCase, refuted: this.#refuted };
    const walked = witness(this.#real, proof, this.#work);
    if (walked.failed !== null) this.#noteFailure(walked.failed);
    return walked;
  }
}
