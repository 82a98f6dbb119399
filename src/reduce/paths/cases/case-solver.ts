/** Solves cases for one worker. A result depends only on its job, and not on the cases that the worker has solved before. */

import { dismissSpecError } from "../../../engine/evaluation/evaluate-spec.ts";
import { CapacityError } from "../../../engine/parts/capacity-error.ts";
import type { Verified } from "../../../sanitizer/audit/verified.ts";
import { initialStates } from "../../../search/bfs/initial-states.ts";
import type { WorkerContext } from "../../../search/context.ts";
import { SpecError } from "../../../spec/errors.ts";
import type { Model } from "../../../spec/model/model.ts";
import { noInitialState } from "../../../spec/model/wording.ts";
import { Abstraction } from "../abstraction.ts";
import { type FirstWalks, firstWalks } from "../confirm/first-walks.ts";
import { RealModel } from "../confirm/real-model.ts";
import { restartsAfterOutages } from "../confirm/restarts.ts";
import type { Graph } from "../graph/graph.ts";
import { IgnoreTests } from "../graph/ignored.ts";
import type { LocalMessage } from "../local/calls.ts";
import { Evaluator } from "../local/evaluator.ts";
import { NeedsRefinement, type Precision } from "../local/fields.ts";
import { NotEquivariant, TooMuchWork, Unfit } from "../obstacles.ts";
import { expectErasable, expectNoOutage, whyNotErasable } from "../outages.ts";
import { type CaseQuery, queriesOf } from "../queries.ts";
import { DecomposedModel } from "../subject.ts";
import { CaseSymmetry } from "../symmetry/cases.ts";
import type { SharedTests } from "../symmetry/passed-tests.ts";
import { COST, WorkMeter } from "../work.ts";
import type { CaseJob, CaseResult, SolvedCase, UnsolvedCase } from "./case.ts";
import { CaseCheck } from "./case-check.ts";

/** Each initial state has cases of its own. */
const STARTS_MAX = 200;

/** The unchanged model gets a new engine when its parts fill this share of their table. */
const REAL_FILL_MAX = 0.4;

export class CaseSolver {
  readonly subject: DecomposedModel;
  readonly queries: readonly CaseQuery[];
  readonly firstWalks: FirstWalks;
  /** The names of the queries that have evidence before the first case. */
  readonly shown: readonly string[];
  readonly #context: WorkerContext;
  readonly #passed: SharedTests;
  readonly #mustStop: () => boolean;
  readonly #symmetries = new Map<number, CaseSymmetry>();
  /** The latest two, because a job may not yet know what an earlier case has refined. */
  #abstractions: Abstraction[] = [];
  readonly #ignoreTests = new WeakMap<Abstraction, IgnoreTests>();
  #real: RealModel;
  /** The kinds of message that this worker has reported, and the messages that it has looked at. */
  readonly #messageKinds = new Set<string>();
  readonly #seenMessages = new WeakSet<LocalMessage>();

  constructor(context: WorkerContext, passed: Verified, mustStop: () => boolean) {
    const { engine, audit } = context;
    this.#context = context;
    this.#passed = { cache: passed, maySkip: false };
    this.#mustStop = mustStop;
    const evaluator = new Evaluator(context, mustStop);
    const starts = initialStates(engine);
    evaluator.during(() => audit.checkInitialStates(starts));
    if (starts.length === 0) throw noInitialState(engine.model);
    if (starts.length > STARTS_MAX) throw new Unfit(`the spec has over ${STARTS_MAX} initial states`);
    for (const start of starts) expectNoOutage(engine, start);
    this.queries = queriesOf(engine);
    this.#real = new RealModel(context, []);
    if (this.#real.system.starts.length < starts.length)
      throw new Unfit("a constraint excludes an initial state");
    const work = new WorkMeter(Number.POSITIVE_INFINITY, mustStop);
    this.firstWalks = firstWalks(this.#real, this.queries, () => work.poll());
    const open = this.queries.filter(({ name }) => !this.firstWalks.shown.includes(name));
    this.shown = [...this.firstWalks.shown, ...restartsAfterOutages(context, open)];
    this.subject = new DecomposedModel(evaluator, starts, this.firstWalks.samples);
  }

  /** Throws only if the search must stop, or after a bug in dscheck. */
  solve(job: CaseJob): CaseResult {
    const { evaluator } = this.subject;
    // Only for the first case are the caches the same in any worker. So only its evaluations can count.
    const evaluations = new WorkMeter(job.workMax, this.#mustStop);
    if (job.index === 0) evaluator.onEvaluation = () => evaluations.add(COST.evaluation);
    this.#passed.maySkip = job.index !== 0;
    try {
      const solved = this.#solveRefining(job, new WorkMeter(job.workMax, this.#mustStop));
      expectErasable(this.#context.engine.model);
      return solved;
    } catch (error) {
      if (error instanceof TooMuchWork) return { because: "one case is too large", isFinal: false };
      return obstacleIn(error, this.#context.engine.model);
    } finally {
      evaluator.onEvaluation = null;
    }
  }

  /** The work before a refinement does not count, because a worker's caches decide when it meets the need for one. */
  #solveRefining(job: CaseJob, work: WorkMeter): SolvedCase {
    for (let { precisions } = job; ; work.done = 0)
      try {
        return this.#solveWith(job, this.#abstractionWith(precisions), work);
      } catch (error) {
        if (!(error instanceof NeedsRefinement)) throw error;
        precisions = precisions.with(error.field.index, error.precision);
      }
  }

  #solveWith(job: CaseJob, abstraction: Abstraction, work: WorkMeter): SolvedCase {
    const { start } = job.case;
    const { keepGoing, audit } = this.#context.options;
    if (this.#real.system.engine.parts.fill > REAL_FILL_MAX)
      this.#real = new RealModel(this.#context, this.#real.known);
    const caseContext = {
      abstraction,
      ignoreTests: this.#ignoreTests.getOrInsertComputed(
        abstraction,
        () => new IgnoreTests(this.subject, abstraction.layout),
      ),
      symmetry: this.#symmetries.getOrInsertComputed(start, () => new CaseSymmetry(this.subject, start)),
      queries: this.queries.filter(({ name }) => !job.settled.includes(name)),
      realWith: (settled: readonly string[]) => this.#realWith(settled),
      keepGoing,
      isAudited: audit !== false,
    };
    const caseCheck = new CaseCheck(job, caseContext, work);
    const answers = caseCheck.run();
    const { vertices, facts } = caseCheck.graph;
    return {
      ...answers,
      precisions: abstraction.precisions,
      vertexCount: vertices.length,
      work: Math.round(work.done),
      limitsHit: facts.limitsHit,
      ofActions: [...facts.ofActions],
      limitsOfActions: [...facts.limitsOfActions],
      idleActions: [...(this.#context.engine.model.outages?.erasure.value?.idleActions ?? [])],
      messages: this.#newKindsOfMessage(caseCheck.graph),
    };
  }

  #abstractionWith(precisions: readonly Precision[]): Abstraction {
    const known = this.#abstractions.find((one) => one.precisions.join() === precisions.join());
    if (known !== undefined) return known;
    this.#abstractions = [
      new Abstraction(this.subject, precisions, this.#passed),
      ...this.#abstractions.slice(0, 1),
    ];
    return this.#abstractions[0];
  }

  #realWith(settled: readonly string[]): RealModel {
    const isEvidence = (name: string): boolean =>
      this.queries.some((one) => one.name === name && one.role === "evidence");
    const known = settled.filter((name) => !isEvidence(name)).sort();
    if (known.join() !== this.#real.known.join()) this.#real = new RealModel(this.#context, known);
    return this.#real;
  }

  /** The report warns about messages that no action receives, so it needs one of each type and list of fields. */
  #newKindsOfMessage({ messages }: Graph): SolvedCase["messages"] {
    const { parts } = this.subject.engine;
    return messages.flatMap((message) => {
      if (message.link < 0 || this.#seenMessages.has(message)) return [];
      this.#seenMessages.add(message);
      const network = parts.kindAt[message.link];
      const value = parts.message(network, message.part) as { readonly type?: unknown };
      const kind = `${network} ${typeof value.type === "string" ? value.type : ""} ${Object.keys(value)}`;
      if (this.#messageKinds.has(kind)) return [];
      this.#messageKinds.add(kind);
      return [[network, Buffer.from(parts.codec.encode(value)).toString("hex")] as const];
    });
  }
}

/**
 * Returns why an error rules the method out, and throws any other error. The spec also gets states that no behaviour has, so
 * only another method can blame it for an error.
 */
export function obstacleIn(thrown: unknown, model: Model): UnsolvedCase {
  const because = reasonOf(thrown);
  const error = whyNotErasable(model) ?? thrown;
  return {
    because: error instanceof Unfit ? error.message : because,
    isFinal: true,
    ...(error instanceof Unfit && { advice: error.advice }),
    ...(error instanceof NotEquivariant && { isOfSymmetry: true }),
  };
}

function reasonOf(error: unknown): string {
  if (error instanceof Unfit) return error.message;
  if (error instanceof CapacityError) return `there is no room for more ${error.full}`;
  if (!(error instanceof SpecError)) throw error;
  dismissSpecError();
  return `the spec failed in a state that may be unreachable: ${error.message.split("\n", 1)[0]}`;
}
