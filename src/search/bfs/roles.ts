/**
 * The roles of workers in a breadth-first search. A worker that calls the spec must first warm up the spec and the audit,
 * which costs a few CPU seconds. So only some workers are *evaluators*. The others run the integer loop, and put a request
 * into their queue if an evaluation is missing: a state to expand, or an instance of a property to evaluate.
 *
 * Invariant: all queues are empty at every barrier. A worker leaves its phase only when its own queues are empty, and it
 * takes its states back as deferred states if the workers must pause. So checkpoints, state files and new layouts need not
 * know about roles, and every finding is recorded in the level that it belongs to.
 *
 * A role changes no result. Any worker may evaluate and audit anything, and rare evaluations, such as those of constraints,
 * are not queued. A worker that has waited for the evaluators about as long as its warm-up would take becomes one itself.
 */

import type { Engine } from "../../engine/engine.ts";
import type { Delegate } from "../../engine/properties/findings.ts";
import type { Pass } from "../../engine/state-space.ts";
import type { Barrier } from "../../engine/store/barrier.ts";
import { CONTROL, workerCountOf } from "../../engine/store/memory.ts";
import { RecordQueue } from "../../engine/store/record-queue.ts";
import type { Model } from "../../spec/model/model.ts";
import { BFS } from "./control.ts";

/** One worker in so many evaluates from the start, because evaluations and their audit take about a third of a search. */
const WORKERS_PER_EVALUATOR = 3;

const WAIT_MS = 1;

/** After this many waits that have lasted WAIT_MS, a worker becomes an evaluator. */
const WAITS_MAX = 3000;

const STATES_MAX = 2048;

/** With more states in its queue, a worker waits before its next block. The rest is room for the batch in progress. */
const STATES_CROWDED = STATES_MAX / 2;

/** An evaluator takes so many states at a time. */
const STATES_TAKEN = 32;

/** A queue of questions has at most this many records and words. All of them are answered before a search can stop. */
const QUESTIONS_MAX = 2048;
const QUESTION_WORDS_MAX = 2 ** 19;

/** The offsets in a question. The part ids before the step, and those after it, follow. */
const QUESTION = { check: 0, instance: 1, isOfState: 2, ids: 3 } as const;

interface Queues {
  readonly states: RecordQueue;
  readonly questions: RecordQueue;
}

function questionLength({ slotCount }: Model): number {
  return QUESTION.ids + 2 * slotCount;
}

function questionQueueWords(model: Model): number {
  const length = questionLength(model);
  const fitting = 2 ** Math.max(0, Math.floor(Math.log2(QUESTION_WORDS_MAX / length)));
  return RecordQueue.words(Math.min(QUESTIONS_MAX, fitting), length);
}

/** Returns the words that one worker needs in `memory.requests`. */
export function requestWords(model: Model): number {
  return RecordQueue.words(STATES_MAX, 1) + questionQueueWords(model);
}

function queuesOf({ model, memory }: Engine, worker: number): Queues {
  const first = worker * requestWords(model);
  const questionsAt = first + RecordQueue.words(STATES_MAX, 1);
  const questions = memory.requests.subarray(questionsAt, questionsAt + questionQueueWords(model));
  return {
    states: new RecordQueue(memory.requests.subarray(first, questionsAt), 1),
    questions: new RecordQueue(questions, questionLength(model)),
  };
}

/** A search of a TLA+ spec or of a real library consists mostly of evaluations. */
function evaluatesFromStart({ frontEnd, driverHooks }: Model, worker: number): boolean {
  return frontEnd !== null || Boolean(driverHooks) || worker % WORKERS_PER_EVALUATOR === 0;
}

export class Roles {
  readonly #engine: Engine;
  readonly #control: Int32Array;
  readonly #barrier: Barrier;
  readonly #own: Queues;
  /** The queues of all workers that may ever join. */
  readonly #all: readonly Queues[];
  readonly #state = new Int32Array(1);
  readonly #question: Int32Array;
  readonly #before: Int32Array;
  readonly #after: Int32Array;
  #waitsLeft: number;

  constructor(engine: Engine, barrier: Barrier, worker: number) {
    const { model, memory } = engine;
    this.#engine = engine;
    this.#control = memory.control;
    this.#barrier = barrier;
    this.#all = Array.from({ length: workerCountOf(memory) }, (_, other) => queuesOf(engine, other));
    this.#own = this.#all[worker];
    this.#question = new Int32Array(questionLength(model));
    this.#before = this.#question.subarray(QUESTION.ids, QUESTION.ids + model.slotCount);
    this.#after = this.#question.subarray(QUESTION.ids + model.slotCount);
    this.#waitsLeft = evaluatesFromStart(model, worker) ? 0 : WAITS_MAX;
  }

  get isEvaluator(): boolean {
    return this.#waitsLeft === 0;
  }

  /** Does this worker's share of a level, until the level ends or the workers must pause. */
  run(pass: Pass): void {
    const { space, findings } = this.#engine;
    findings.delegate = this.isEvaluator ? null : this.#queueQuestion;
    space.run(pass);
    findings.delegate = null;
    this.#serveUntil(
      () => this.#hasEmptyQueues(),
      () => this.#serve(pass),
    );
    this.#countFinished(1);
    // A worker waits here and not at the barrier, so that it counts the waits for the requests that others have taken.
    this.#serveUntil(
      () => Atomics.load(this.#control, BFS.finished) === this.#barrier.size,
      () => {
        this.#countFinished(-1);
        this.#serve(pass);
        this.#countFinished(1);
      },
    );
  }

  /** Call it in the serial section that follows `run`. */
  reset(): void {
    this.#control[BFS.finished] = 0;
  }

  /** Serves the queues, or waits for the evaluators. `first` lists the states that this worker expands next. */
  beforeBlock(first: number[]): void {
    if (this.#barrier.size === 1) return;
    while (!this.isEvaluator && !this.#isPaused && this.#own.states.size > STATES_CROWDED) this.#wait();
    if (!this.isEvaluator) return;
    this.#answerQuestions();
    if (first.length === 0 && !this.#isPaused) this.#takeStates(first);
  }

  /** Leaves the expansion of a state to an evaluator. */
  queueState(state: number): void {
    this.#state[0] = state;
    if (!this.#own.states.put(this.#state)) this.#engine.space.deferred.push(~state);
  }

  /** Leaves an instance of a property to an evaluator. Returns false if the caller must evaluate it. */
  readonly #queueQuestion: Delegate = (check, instance, before, after) => {
    while (!this.isEvaluator && this.#own.questions.isFull) this.#wait();
    if (this.isEvaluator) return false;
    const question = this.#question;
    question[QUESTION.check] = check.ordinal;
    question[QUESTION.instance] = instance.ordinal;
    question[QUESTION.isOfState] = Number(before === after);
    this.#before.set(before);
    this.#after.set(after);
    return this.#own.questions.put(question);
  };

  get #isPaused(): boolean {
    // Pairs with the stores in state-space.ts and barrier.ts.
    return Atomics.load(this.#control, CONTROL.pause) !== 0;
  }

  #hasEmptyQueues(): boolean {
    const { states, questions } = this.#own;
    while (this.#isPaused && states.take(this.#state)) this.#engine.space.deferred.push(~this.#state[0]);
    return states.size === 0 && questions.size === 0;
  }

  get #hasStates(): boolean {
    return !this.#isPaused && this.#all.some(({ states }) => states.size > 0);
  }

  get #hasRequests(): boolean {
    return this.#hasStates || this.#all.some(({ questions }) => questions.size > 0);
  }

  #serveUntil(isDone: () => boolean, serve: () => void): void {
    for (;;) {
      // Read before the tests below, so that a change after them ends the wait at once.
      const signals = Atomics.load(this.#control, BFS.signals);
      if (isDone()) return;
      if (this.isEvaluator && this.#hasRequests) serve();
      else this.#wait(signals);
    }
  }

  #serve(pass: Pass): void {
    if (this.#hasStates) this.#engine.space.run(pass);
    this.#answerQuestions();
  }

  #takeStates(first: number[]): void {
    for (const { states } of this.#all)
      while (first.length < STATES_TAKEN && states.take(this.#state)) first.push(~this.#state[0]);
  }

  /** Answers the questions that are waiting now. */
  #answerQuestions(): void {
    const { checks, findings } = this.#engine;
    const question = this.#question;
    for (const { questions } of this.#all)
      for (let left = questions.size; left > 0 && questions.take(question); left--) {
        const check = checks.all[question[QUESTION.check]];
        const after = question[QUESTION.isOfState] === 1 ? this.#before : this.#after;
        findings.checkInstances(check, [check.instances[question[QUESTION.instance]]], this.#before, after);
      }
  }

  /** Changes the number of finished workers, and wakes the waiting ones. They would look again after WAIT_MS anyway. */
  #countFinished(change: number): void {
    // The first addition pairs with the load in `run`, and the second with the wait in `#wait`.
    Atomics.add(this.#control, BFS.finished, change);
    Atomics.add(this.#control, BFS.signals, 1);
    Atomics.notify(this.#control, BFS.signals);
  }

  #wait(signals = Atomics.load(this.#control, BFS.signals)): void {
    const result = Atomics.wait(this.#control, BFS.signals, signals, WAIT_MS);
    if (result === "timed-out" && !this.isEvaluator) this.#waitsLeft--;
  }
}
