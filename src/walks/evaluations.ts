/** Decodes the memoized evaluations of actions, once for each row. Walks and the search with few delays use them. */
import type { Engine } from "../engine/engine.ts";
import { BEYOND } from "../engine/evaluation/decision-tree.ts";
import { ROW } from "../engine/evaluation/evaluation-tree.ts";
import { SENDING } from "../spec/state/state-variable.ts";

/** One outcome of an evaluation. */
export interface OutcomeEffect {
  /** Pairs of a slot and a code; see CompiledOutcome. */
  readonly writes: readonly number[];
  /** Pairs of a link's slot and a message, in the order of the sends. */
  readonly sends: readonly number[];
  /** The written slots, apart from links. */
  readonly variables: readonly number[];
  readonly isFault: boolean;
  readonly spendsBudget: boolean;
  /** Whether the action has asked `s.within`, as one does that starts a term. */
  readonly passesBound: boolean;
}

export interface DecodedEvaluation {
  readonly outcomes: readonly OutcomeEffect[];
  readonly threw: boolean;
  /** The ordinals of the networks on whose content the evaluation depends, for example through `sendOnce`. */
  readonly networksRead: readonly number[];
}

/** Most evaluations find the action disabled. They share this object, unless they read a network. */
const DISABLED: DecodedEvaluation = { outcomes: [], threw: false, networksRead: [] };

/** The cache is emptied at this size. */
const ROWS_MAX = 2 ** 15;

export class Evaluations {
  readonly #engine: Engine;
  readonly #isLink: readonly boolean[];
  /** By the position of the row, while the tree has the version `#version`. */
  readonly #decoded = new Map<number, DecodedEvaluation>();
  #version = -1;

  constructor(engine: Engine) {
    this.#engine = engine;
    this.#isLink = engine.model.variables.flatMap(({ network, slots }) => slots.map(() => network !== null));
  }

  /** `message` is -1 for an action instance that receives none. */
  of(state: Int32Array, { ordinal }: { readonly ordinal: number }, message: number): DecodedEvaluation {
    const { transitions } = this.#engine;
    const row = transitions.evaluate(transitions.instances[ordinal], message, state);
    // A row that is not memoized has no position.
    if (row === 0) return this.#decode(row);
    if (this.#version !== transitions.trees.version || this.#decoded.size > ROWS_MAX) {
      this.#version = transitions.trees.version;
      this.#decoded.clear();
    }
    let evaluation = this.#decoded.get(row);
    if (evaluation === undefined) {
      evaluation = this.#decode(row);
      this.#decoded.set(row, evaluation);
    }
    return evaluation;
  }

  #decode(row: number): DecodedEvaluation {
    const { transitions, parts } = this.#engine;
    const { rows } = transitions.trees;
    const networksRead: number[] = [];
    const outcomes: OutcomeEffect[] = [];
    let at = row + ROW.reads;
    for (const end = at + rows[row + ROW.readCount]; at < end; at++) {
      const slot = (rows[at] & (BEYOND - 1)) % this.#isLink.length;
      if (this.#isLink[slot]) networksRead.push(parts.kindAt[slot]);
    }
    for (let left = rows[row + ROW.outcomes]; left > 0; left--) {
      const writes: number[] = [];
      for (let n = 0; n < 2 * rows[at + 1]; n++) writes.push(rows[at + 2 + n]);
      const facts = { isFault: rows[at] !== 0, passesBound: rows[row + ROW.passedBound] !== 0 };
      outcomes.push(this.#effectOf(writes, facts, networksRead));
      at += 2 + writes.length;
    }
    const threw = rows[row + ROW.error] !== 0;
    return outcomes.length + networksRead.length === 0 && !threw
      ? DISABLED
      : { outcomes, threw, networksRead };
  }

  #effectOf(
    writes: readonly number[],
    { isFault, passesBound }: Pick<OutcomeEffect, "isFault" | "passesBound">,
    networksRead: number[],
  ): OutcomeEffect {
    const { parts, transitions } = this.#engine;
    const sends: number[] = [];
    const variables: number[] = [];
    for (let n = 0; n < writes.length; n += 2) {
      const slot = writes[n];
      if (!this.#isLink[slot]) variables.push(slot);
      if (!this.#isLink[slot] || writes[n + 1] < 0) continue;
      const { code, operand } = parts.operations.operationOf(writes[n + 1]);
      if (SENDING.has(code)) sends.push(slot, operand);
      if (code === "sendOnce" || code === "sendIfNew") networksRead.push(parts.kindAt[slot]);
    }
    const spendsBudget = variables.some((slot) => transitions.isBudget[slot] === 1);
    return { writes, sends, variables, isFault, spendsBudget, passesBound };
  }
}

/**
 * Whether a step spends a budget, passes a bound or is a fault. Timeouts and client requests usually do. The search with
 * few delays and its report call such a step an event.
 */
export function isBudgeted({ spendsBudget, passesBound, isFault }: OutcomeEffect): boolean {
  return spendsBudget || passesBound || isFault;
}

export function changesVariable({ variables }: OutcomeEffect, from: Int32Array, to: Int32Array): boolean {
  for (const slot of variables) if (from[slot] !== to[slot]) return true;
  return false;
}
