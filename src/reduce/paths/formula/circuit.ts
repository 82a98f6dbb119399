/**
 * The gates of a formula. A gate is a variable that implies one of its inputs (OR), or all of them (AND). Nothing forces a
 * gate to be true, and no input is negated. So a gate may be true without its event, and lemma 6 needs only the converse.
 *
 * A *choice* is an AND gate that a behaviour may leave false although its inputs are true, such as a move.
 */
import { Cnf, type Literal, not } from "../sat/cnf.ts";
import { type Index, indexOf, Words } from "../sat/words.ts";

export const TRUE: Literal = 0;
export const FALSE: Literal = 2;

export const GATE = { or: 0, and: 1, choice: 2 } as const;
export type GateKind = (typeof GATE)[keyof typeof GATE];

/** The `support` of a gate that does not follow. */
export const UNSUPPORTED = -1;

/** Longer lists are sorted by the built-in sort, which is slower to start. */
const INSERTION_SORT_MAX = 24;

export class Circuit {
  readonly cnf = new Cnf();
  /** By variable: the kind of its gate, and where its inputs start and end in `inputs`. */
  readonly kinds = new Words();
  readonly starts = new Words();
  readonly ends = new Words();
  readonly inputs = new Words();
  /** A hash table of the gates of `or` and `and`, so that equal ones are shared. 0 marks a free slot. */
  #shared = new Int32Array(2 ** 12);
  #sharedCount = 0;
  #users: Index | null = null;

  constructor() {
    this.define(this.open(), GATE.and, []);
    this.define(this.open(), GATE.or, []);
    this.cnf.addClause(TRUE);
  }

  /** Returns a gate that the caller must `define` later, so that gates can form cycles. */
  open(): Literal {
    this.kinds.push(GATE.or);
    this.starts.push(0);
    this.ends.push(0);
    return this.cnf.addVariable();
  }

  /** `inputs` are distinct, and differ from the gate. */
  define(gate: Literal, kind: GateKind, inputs: readonly Literal[]): void {
    this.kinds.all[gate >> 1] = kind;
    this.starts.all[gate >> 1] = this.inputs.length;
    for (const input of inputs) this.inputs.push(input);
    this.ends.all[gate >> 1] = this.inputs.length;
    if (kind === GATE.or) this.cnf.addClause(not(gate), inputs);
    else for (const input of inputs) if (input !== TRUE) this.cnf.addImplication(gate, input);
  }

  choice(inputs: readonly Literal[]): Literal {
    const gate = this.open();
    this.define(gate, GATE.choice, inputs);
    return gate;
  }

  /** Reorders `inputs`. */
  or(inputs: Literal[]): Literal {
    return this.#combine(GATE.or, inputs, FALSE, TRUE);
  }

  /** Reorders `inputs`. */
  and(inputs: Literal[]): Literal {
    return this.#combine(GATE.and, inputs, TRUE, FALSE);
  }

  #combine(kind: GateKind, inputs: Literal[], neutral: Literal, decisive: Literal): Literal {
    if (inputs.length === 1) return inputs[0];
    sort(inputs);
    let count = 0;
    for (const input of inputs) {
      if (input === decisive) return decisive;
      if (input !== neutral && (count === 0 || inputs[count - 1] !== input)) inputs[count++] = input;
    }
    if (count <= 1) return count === 0 ? neutral : inputs[0];
    if (count < inputs.length) inputs.length = count;
    const slot = this.#slotOf(kind, inputs, 0, count);
    if (this.#shared[slot] !== 0) return this.#shared[slot];
    const gate = this.open();
    this.define(gate, kind, inputs);
    this.#shared[slot] = gate;
    if (2 * ++this.#sharedCount > this.#shared.length) this.#enlargeShared();
    return gate;
  }

  /** Returns the gate that `or` or `and` has made for these inputs, if there is one. Reorders `inputs`. */
  sharedGate(kind: number, inputs: Literal[]): Literal | undefined {
    sort(inputs);
    return this.#shared[this.#slotOf(kind, inputs, 0, inputs.length)] || undefined;
  }

  /** Returns the slot of the shared gate with these inputs, or the free slot for it. */
  #slotOf(kind: number, inputs: ArrayLike<Literal>, start: number, count: number): number {
    const shared = this.#shared;
    let hash = kind;
    for (let at = start; at < start + count; at++)
      hash = Math.imul(hash ^ inputs[at], 0x9e3779b1) ^ (hash >>> 15);
    for (let slot = (hash ^ (hash >>> 16)) & (shared.length - 1); ; slot = (slot + 1) & (shared.length - 1)) {
      if (shared[slot] === 0) return slot;
      const variable = shared[slot] >> 1;
      const first = this.starts.all[variable];
      if (this.kinds.all[variable] !== kind || this.ends.all[variable] - first !== count) continue;
      let same = 0;
      while (same < count && this.inputs.all[first + same] === inputs[start + same]) same++;
      if (same === count) return slot;
    }
  }

  #enlargeShared(): void {
    const old = this.#shared;
    this.#shared = new Int32Array(4 * old.length);
    for (const gate of old) {
      if (gate === 0) continue;
      const start = this.starts.all[gate >> 1];
      const count = this.ends.all[gate >> 1] - start;
      this.#shared[this.#slotOf(this.kinds.all[gate >> 1], this.inputs.all, start, count)] = gate;
    }
  }

  inputsOf(gate: Literal): Int32Array {
    return this.inputs.all.subarray(this.starts.all[gate >> 1], this.ends.all[gate >> 1]);
  }

  isOr(gate: Literal): boolean {
    return this.kinds.all[gate >> 1] === GATE.or;
  }

  /** By variable: the variables of the gates that have it as an input. Use it only when all gates are defined. */
  get users(): Index {
    if (this.#users !== null) return this.#users;
    const pairs = new Words();
    pairs.reserve(2 * this.inputs.length);
    for (let variable = 0; variable < this.kinds.length; variable++)
      for (let at = this.starts.all[variable]; at < this.ends.all[variable]; at++) {
        pairs.push(this.inputs.all[at] >> 1);
        pairs.push(variable);
      }
    this.#users = indexOf(pairs, this.kinds.length);
    return this.#users;
  }

  /**
   * Finds the least set of gates that follows from TRUE, so no gate of it supports itself in a circle. Only the gates that
   * `isAllowed` accepts can follow. Returns by variable the input that has completed its gate, or UNSUPPORTED.
   */
  support(isAllowed: (gate: Literal, kind: number) => boolean): Int32Array {
    const count = this.kinds.length;
    const { starts, words } = this.users;
    const kinds = this.kinds.all;
    const support = new Int32Array(count).fill(UNSUPPORTED);
    const readyInputs = new Int32Array(count);
    const ready = new Int32Array(count);
    support[TRUE >> 1] = TRUE;
    for (let next = 0, end = 1; next < end; next++)
      for (let input = ready[next], at = starts[input]; at < starts[input + 1]; at++) {
        const user = words[at];
        const needed = kinds[user] === GATE.or ? 1 : this.ends.all[user] - this.starts.all[user];
        if (++readyInputs[user] !== needed || !isAllowed(2 * user, kinds[user])) continue;
        support[user] = 2 * input;
        ready[end++] = user;
      }
    return support;
  }

  /** Returns the support that follows if exactly the choices are made that `isChosen` accepts. */
  supportOfChoices(isChosen: (gate: Literal) => boolean): Int32Array {
    return this.support((gate, kind) => kind !== GATE.choice || isChosen(gate));
  }
}

export function isSupported(support: Int32Array, gate: Literal): boolean {
  return support[gate >> 1] !== UNSUPPORTED;
}

function sort(literals: Literal[]): void {
  if (literals.length > INSERTION_SORT_MAX) {
    const sorted = Int32Array.from(literals).sort();
    for (let at = 0; at < sorted.length; at++) literals[at] = sorted[at];
    return;
  }
  for (let next = 1; next < literals.length; next++) {
    const literal = literals[next];
    let at = next;
    for (; at > 0 && literals[at - 1] > literal; at--) literals[at] = literals[at - 1];
    literals[at] = literal;
  }
}
