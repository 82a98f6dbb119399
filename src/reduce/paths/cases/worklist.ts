/**
 * The list of cases, and all that their results have shown. Each worker has a worklist, and gives it the same results in the
 * order of the cases. A job sees only the results up to an index that is a function of its own. So neither the
 * number of workers nor their timing can change a result.
 *
 * Lemma 11: the list begins with the case without budgeted steps, and grows by each budgeted step that a case's formula allows at
 * its end.
 */
import { PRECISIONS, type Precision } from "../local/fields.ts";
import type {
  BudgetCase,
  CaseJob,
  CaseResult,
  FoundViolation,
  SolvedCase,
  UnconfirmedFailure,
  UnsolvedCase,
} from "./case.ts";

/**
 * The distance from a job to the last result that it sees, which limits the jobs that can run at once. A short one repeats less
 * work.
 */
const WINDOW = { first: 4, casesPerGrowth: 8, max: 64 };

/** A bug often has a trace in a later case. So an abstract field becomes concrete only after this many cases with a suspicion. */
const SUSPECTS_MAX = 4;

/** A goal, premise or action may have paths but no real trace in this many cases. */
const UNCONFIRMED_MAX = 40;

export interface WorklistSetup {
  readonly startCount: number;
  readonly precisions: readonly Precision[];
  readonly shown: readonly string[];
  readonly keepGoing: boolean;
  /** The work of all cases together. */
  readonly workMax: number;
  readonly verticesMax: number;
}

export type WorklistEnding = "complete" | "violated" | UnsolvedCase;

/** The facts that a job may know, after the result with some index. */
interface Knowledge {
  readonly precisions: readonly Precision[];
  readonly settled: readonly string[];
}

export class Worklist {
  /** Null while there is work to do. */
  ending: WorklistEnding | null = null;
  readonly solved: SolvedCase[] = [];
  readonly violations: FoundViolation[] = [];
  vertexCount = 0;
  work = 0;
  readonly #setup: WorklistSetup;
  /** Each case has the index of the result that has added it, or -1. */
  readonly #cases: { readonly case: BudgetCase; readonly addedBy: number }[] = [];
  readonly #addedBy = new Map<string, number>();
  /** The entry at k + 1 is the knowledge after the result k. */
  readonly #knowledge: Knowledge[];
  #suspects: { readonly case: BudgetCase; readonly suspicion: UnconfirmedFailure }[] = [];
  /** By the name of a query: the number of cases with paths but no trace. */
  readonly #unconfirmed = new Map<string, number>();

  constructor(setup: WorklistSetup) {
    this.#setup = setup;
    this.#knowledge = [{ precisions: setup.precisions, settled: setup.shown }];
    for (let start = 0; start < setup.startCount; start++)
      this.#cases.push({ case: { start, budgetedSteps: [], route: [] }, addedBy: -1 });
  }

  get caseCount(): number {
    return this.#cases.length;
  }

  /** The names of the queries that have a real trace. */
  get settled(): readonly string[] {
    return this.#knowledge.at(-1)!.settled;
  }

  /** No behaviour with at most this many budgeted steps has a failure that is not in `violations`; -1 if that holds for none. */
  get completeSpends(): number {
    const open = [...this.#cases.slice(this.solved.length), ...this.#suspects];
    const sizes = (open.length > 0 ? open : this.#cases).map(
      ({ case: { budgetedSteps } }) => budgetedSteps.length,
    );
    return open.length > 0
      ? sizes.reduce((a, b) => Math.min(a, b)) - 1
      : sizes.reduce((a, b) => Math.max(a, b));
  }

  /** Returns null if the job must wait for further results. */
  jobAt(index: number): CaseJob | null {
    if (index >= this.#cases.length) return null;
    const window = Math.min(WINDOW.max, WINDOW.first + Math.floor(index / WINDOW.casesPerGrowth));
    const lastVisible = Math.max(this.#cases[index].addedBy, index - window);
    if (lastVisible >= this.solved.length) return null;
    return {
      index,
      case: this.#cases[index].case,
      ...this.#knowledge[lastVisible + 1],
      isKnown: (key) => (this.#addedBy.get(key) ?? Number.POSITIVE_INFINITY) <= lastVisible,
      workMax: this.#setup.workMax,
    };
  }

  /** Takes the result of the first case that has none. */
  add(result: CaseResult): void {
    if ("because" in result) {
      this.ending = result;
      return;
    }
    const index = this.solved.push(result) - 1;
    const { case: solved } = this.#cases[index];
    this.work += result.work;
    this.vertexCount += result.vertexCount;
    for (const { key, budgeted, route } of result.children) {
      if (this.#addedBy.has(key)) continue;
      this.#addedBy.set(key, index);
      const child = {
        start: solved.start,
        budgetedSteps: [...solved.budgetedSteps, budgeted],
        route: route ?? result.route,
      };
      this.#cases.push({ case: child, addedBy: index });
    }
    this.#learnFrom(result);
    if (result.suspicion !== null) this.#suspects.push({ case: solved, suspicion: result.suspicion });
    this.ending = this.violations.length > 0 && !this.#setup.keepGoing ? "violated" : this.#nextEnding(index);
  }

  #learnFrom({ violations, shown, unconfirmed, precisions }: SolvedCase): void {
    const before = this.#knowledge.at(-1)!;
    const found = violations.filter(({ name }) => !before.settled.includes(name));
    this.violations.push(...found);
    this.#knowledge.push({
      settled: [...new Set([...before.settled, ...found.map(({ name }) => name), ...shown])],
      precisions: before.precisions.map((one, field) => finerOf(one, precisions[field])),
    });
    for (const name of unconfirmed) this.#unconfirmed.set(name, (this.#unconfirmed.get(name) ?? 0) + 1);
  }

  #nextEnding(index: number): WorklistEnding | null {
    const isDrained = (): boolean => this.solved.length === this.#cases.length;
    if ((isDrained() || this.#suspects.length >= SUSPECTS_MAX) && !this.#retrySuspects(index))
      return unfit(`${this.#suspects[0].suspicion.name} fails on paths that have no real trace`);
    const [doubtful] = [...this.#unconfirmed]
      .filter(([name, count]) => !this.settled.includes(name) && (isDrained() || count >= UNCONFIRMED_MAX))
      .map(([name]) => name);
    if (doubtful !== undefined) return unfit(`${doubtful} has paths, but no real trace`);
    if (isDrained()) return "complete";
    if (this.vertexCount >= this.#setup.verticesMax)
      return { ...unfit("its local states reached --max-states"), isLimit: true };
    return this.work > this.#setup.workMax
      ? { because: "it has used its share of the work", isFinal: false }
      : null;
  }

  /** Queues the cases with a suspicion again, with one more concrete field. Returns false if that cannot help one of them. */
  #retrySuspects(index: number): boolean {
    const { settled, precisions } = this.#knowledge.at(-1)!;
    if (this.#suspects.length === 0) return true;
    const hopeless = this.#suspects.filter(
      ({ suspicion: { name, fields } }) => fields.length === 0 && !settled.includes(name),
    );
    if (hopeless.length > 0) {
      this.#suspects = hopeless;
      return false;
    }
    const blamed = this.#suspects.flatMap(({ suspicion }) =>
      settled.includes(suspicion.name) ? [] : suspicion.fields,
    );
    // A job that has not known of the last refinement gets that one first.
    if (blamed.length > 0 && blamed.every((field) => precisions[field] !== "concrete"))
      this.#knowledge[index + 1] = { settled, precisions: precisions.with(Math.min(...blamed), "concrete") };
    for (const { case: again } of this.#suspects.splice(0)) this.#cases.push({ case: again, addedBy: index });
    return true;
  }
}

function finerOf(one: Precision, other: Precision): Precision {
  return PRECISIONS.indexOf(one) > PRECISIONS.indexOf(other) ? one : other;
}

function unfit(because: string): UnsolvedCase {
  return { because, isFinal: true };
}
