/** Gives the rule for deadlocks what it needs to know about a state of part ids, from memoized evaluations. */

import { kindOfCode } from "../../spec/faults/kinds.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { AttemptedOutcome, Attempts, EnablednessEvaluation } from "../evaluation/deadlock.ts";
import { BEYOND } from "../evaluation/decision-tree.ts";
import { ROW } from "../evaluation/evaluation-tree.ts";
import { type Instance, instancesOf } from "../evaluation/instances.ts";
import { wantsHigherBound } from "../evaluation/raised.ts";
import { ReadCache, type StateReader } from "../evaluation/read-cache.ts";
import { NOT_POSSIBLE } from "../parts/operations.ts";
import type { Checks } from "../properties/checks.ts";
import type { ActionEvaluations } from "./action-evaluations.ts";
import { finish, mix } from "./entry-layout.ts";

/** Each entry of the cache of results has these words: 1 + the operation, the part, and the result. */
const RESULT_WORDS = 3;
const RESULTS_MAX = 2 ** 14;

/** No part has this id. */
const UNKNOWN = -1;

export class MemoizedAttempts implements Attempts<Int32Array> {
  readonly instances: readonly Instance[];
  readonly #actions: ActionEvaluations;
  readonly #checks: Checks;
  readonly #variableAt: readonly StateVariable[];
  readonly #after: Int32Array;
  /** The search's own cache lacks the operations of blocked steps. A new result replaces the one in its place. */
  readonly #results = new Int32Array(RESULT_WORDS * RESULTS_MAX);
  #resultsVersion = -1;
  /** By the instance of the declared model: the answers of `wantsHigherBound`. */
  readonly #wantsHigher: readonly ReadCache<Int32Array, boolean>[];

  constructor(actions: ActionEvaluations, checks: Checks) {
    const { model, instances } = actions;
    this.instances = instances;
    this.#actions = actions;
    this.#checks = checks;
    this.#variableAt = model.variables.flatMap((variable) => variable.slots.map(() => variable));
    this.#after = new Int32Array(model.slotCount);
    const reader = declaredReader(actions);
    this.#wantsHigher = instancesOf(actions.values.declared.actions).map(
      (instance) => new ReadCache(reader, (partAt) => wantsHigherBound(instance, partAt)),
    );
  }

  wantsHigherBound({ declared }: Instance, ids: Int32Array): boolean {
    return this.#wantsHigher[declared].resultIn(ids);
  }

  isFinal(ids: Int32Array): boolean {
    return this.#checks.isFinal(ids);
  }

  amountLeft({ ordinal, firstSlot }: StateVariable, ids: Int32Array): number {
    return this.#actions.parts.value(ordinal, ids[firstSlot]) as number;
  }

  attemptsOf(instance: Instance, ids: Int32Array): EnablednessEvaluation[] {
    const { version } = this.#actions.trees;
    if (version !== this.#resultsVersion) this.#results.fill(0);
    this.#resultsVersion = version;
    return this.#actions
      .messagesFor(instance, ids)
      .map((message) => this.#attempt(this.#actions.evaluate(instance, message, ids), ids));
  }

  #attempt(evaluation: number, ids: Int32Array): EnablednessEvaluation {
    const { rows } = this.#actions.trees;
    const reads: StateVariable[] = [];
    let at = evaluation + ROW.reads;
    for (const end = at + rows[evaluation + ROW.readCount]; at < end; at++)
      if (rows[at] < BEYOND) reads.push(this.#variableAt[rows[at] % ids.length]);
    const outcomes: AttemptedOutcome[] = [];
    for (let left = rows[evaluation + ROW.outcomes]; left > 0; left--) {
      const end = at + 2 + 2 * rows[at + 1];
      const outcome = this.#outcome(rows, at, end, ids);
      if (outcome !== null) outcomes.push(outcome);
      at = end;
    }
    const threw = rows[evaluation + ROW.error] !== 0;
    return { threw, isBounded: rows[evaluation + ROW.boundsHit] !== 0, reads, outcomes };
  }

  /** Applies the outcome in `rows[at..end)`. Returns null if it is impossible with any budgets. */
  #outcome(rows: Int32Array, at: number, end: number, ids: Int32Array): AttemptedOutcome | null {
    const to = this.#after;
    for (let n = at + 2; n < end; n += 2) to[rows[n]] = ids[rows[n]];
    const lacks: StateVariable[] = [];
    for (let n = at + 2; n < end; n += 2) {
      const slot = rows[n];
      if (this.#variableAt[slot].role === "history") continue;
      const result = this.#applied(rows[n + 1], to[slot]);
      if (result === NOT_POSSIBLE) return null;
      if (result < 0) lacks.push(this.#variableAt[slot]);
      else to[slot] = result;
    }
    for (let n = at + 2; n < end; n += 2)
      if (this.#variableAt[rows[n]].role === "history")
        to[rows[n]] = lacks.length > 0 ? UNKNOWN : this.#applied(rows[n + 1], to[rows[n]]);
    const changes: StateVariable[] = [];
    const writes: StateVariable[] = [];
    for (let n = at + 2; n < end; n += 2) {
      writes.push(this.#variableAt[rows[n]]);
      if (to[rows[n]] !== ids[rows[n]]) changes.push(this.#variableAt[rows[n]]);
    }
    return { fault: kindOfCode(rows[at]), lacks, writes, changes };
  }

  /** Returns the result of one write of an outcome; see `CompiledOutcome.steps`. */
  #applied(code: number, part: number): number {
    if (code < 0) return -1 - code;
    const results = this.#results;
    const at = RESULT_WORDS * (finish(mix(mix(0, code), part)) & (RESULTS_MAX - 1));
    if (results[at] !== code + 1 || results[at + 1] !== part) {
      results[at + 2] = this.#actions.parts.operations.apply(code, part);
      results[at] = code + 1;
      results[at + 1] = part;
    }
    return results[at + 2];
  }
}

/** Reads the slots of the declared model. A split variable has no id in the engine, so it gets one here. */
function declaredReader({ values }: ActionEvaluations): StateReader<Int32Array> {
  const idOfBytes = new Map<string, number>();
  return {
    idAt: (ids, slot) =>
      values.isSplitAt(slot)
        ? idOfBytes.getOrInsert(values.bytesAt(ids, slot).join(), idOfBytes.size)
        : ids[slot],
    partAt: (ids, slot) => values.whole(ids)(slot),
  };
}
