/** Evaluates checks on states of part ids. Each instance of a check memoizes its answers in a decision tree. */

import { sentinelError } from "../../base/errors.ts";
import { RuleError } from "../../spec/errors.ts";
import type { Model } from "../../spec/model/model.ts";
import type { PropertySelection } from "../../spec/selection.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Basis } from "../basis.ts";
import { BEYOND, type DecisionTree } from "../evaluation/decision-tree.ts";
import { ask, finalThrew, type SpecPredicate } from "../evaluation/evaluate-spec.ts";
import { productOf } from "../evaluation/instances.ts";
import { type Read, Recorder } from "../evaluation/observe.ts";
import { type PlainEvaluation, PlainEvaluations } from "../evaluation/plain-evaluations.ts";
import { actionCodeOf, type StepLabel } from "../evaluation/step-label.ts";
import { mapped } from "../mapped.ts";
import type { PartStore } from "../parts/part-store.ts";
import { StateValues } from "../parts/state-values.ts";
import type { SharedMemory } from "../store/memory.ts";
import { RenamedInstances } from "../symmetry/renamings.ts";
import { type Check, type CheckInstance, type CheckKind, instanceOn } from "./check.ts";
import { type NodeRead, ReadSets, slotWordsOf } from "./read-sets.ts";

/** Number of bits in a mask of checks. If there are more checks, several share a bit. */
const CHECK_BITS = 31;

export type CheckAnswer = true | false | Error;

/** The result bits of `evaluate`. */
export const FOUND = { false: 1, error: 2 } as const;

export const NOT_MEMOIZED = -1;

function bitsOfAnswer(answer: CheckAnswer): number {
  return answer === true ? 0 : answer === false ? FOUND.false : FOUND.error;
}

const ANSWER = { true: -1, false: -2, error: -3 } as const;

/** A placeholder for the error of a memoized evaluation that threw. To get the real error, evaluate again. */
const THREW = sentinelError("a property threw an error earlier, and dscheck did not store the error's text");

export interface AskedCheck {
  readonly check: Check;
  readonly instance: CheckInstance;
  readonly before: Int32Array;
  readonly after: Int32Array;
}

export interface CheckEvaluation extends AskedCheck {
  readonly answer: CheckAnswer;
  readonly reads: readonly Read[];
}

/** An answer, and the encoded reads that lead to it in a decision tree. */
export interface AnswerWithReads {
  readonly answer: CheckAnswer;
  readonly reads: readonly number[];
}

export class Checks {
  readonly all: Check[] = [];
  readonly reads: ReadSets;
  readonly plain: PlainEvaluations | null;
  /** See `Recorder.notesUnused`. Only the audit needs such reads, so walks switch them off. */
  notesUnused = true;
  /** The audit's hook; see ActionEvaluations.onEvaluation. It must copy any state array that it wants to keep. */
  onEvaluation: ((evaluation: CheckEvaluation) => readonly Read[]) | null = null;
  /** See ActionEvaluations.onOrderRead. */
  onOrderRead: (asked: AskedCheck, made: PlainEvaluation<boolean>) => boolean = () => true;
  /** Called for every observed evaluation, with the `reads` and `listed` of its Recorder. */
  onReads: ((check: Check, reads: readonly Read[], listed: readonly StateVariable[]) => void) | null = null;
  /** The hook of idle/idle-steps.ts, called for every new evaluation. It may add reads to the evaluation's key. */
  widen: ((asked: AskedCheck, path: AnswerWithReads) => AnswerWithReads) | null = null;
  /** Called when a check causes a spec error; see ActionEvaluations.onSpecError. */
  onSpecError: (check: Check, error: RuleError) => void = (_, error) => {
    throw error;
  };
  readonly #parts: PartStore;
  readonly #values: StateValues;
  readonly #memory: SharedMemory;
  readonly #slotWords: number;
  readonly #tree: DecisionTree;
  /** Caches the results of `#decoded`, by encoded read. */
  readonly #nodeReads: (NodeRead | undefined)[] = [];

  static tableWords(model: Model): number {
    return (
      1 +
      Checks.count(model) * (1 + model.variables.length) +
      Checks.instanceCount(model) * slotWordsOf(model)
    );
  }

  /** Returns an upper bound on the number of checks. */
  static count({ properties, constraints, finals }: Model): number {
    return 2 * properties.length + constraints.length + finals.length;
  }

  /** Returns an upper bound on the number of check instances. */
  static instanceCount({ properties, constraints, finals }: Model): number {
    return properties.reduce(
      (n, { bindings }) => n + 2 * productOf(bindings).length,
      constraints.length + finals.length,
    );
  }

  /** `firstRoot`: the root of the first instance's decision tree. The other roots follow it. */
  constructor(basis: Basis, firstRoot: number, tablesAt: number, selected: PropertySelection) {
    const { model, parts, memory } = basis;
    this.#parts = parts;
    this.plain = PlainEvaluations.of(model, parts);
    this.#values = new StateValues(model, parts);
    this.#tree = basis.tree;
    let root = firstRoot;
    this.#memory = memory;
    this.#slotWords = slotWordsOf(model);
    let next = tablesAt + 1 + Checks.count(model) * (1 + model.variables.length);
    const actionOrdinal = new Map(model.actions.map((action) => [action.name, action.ordinal]));
    const add = (question: SpecPredicate): void => {
      const { kind, of } = question;
      const property = "bindings" in of ? of : null;
      const rows = property === null ? [{}] : productOf(property.bindings);
      const instances = rows.map((bound, row) => {
        const instance = { ordinal: row, bound, slotsAt: next, root: root++ };
        next += this.#slotWords;
        return instance;
      });
      const ordinal = this.all.length;
      const rules = kind === "step" ? [...(property!.stutteringRules ?? [])] : [];
      this.all.push({
        ordinal,
        kind,
        name: of.name,
        bit: 1 << (ordinal % CHECK_BITS),
        property,
        question,
        instances,
        renamed: new RenamedInstances(of.name, instances, parts),
        except: new Set(property?.except.map((action) => actionOrdinal.get(action)!)),
        seen: new Set(Object.keys(property?.sees ?? {}).flatMap((action) => actionOrdinal.get(action) ?? [])),
        stuttering: new Set(
          rules.flatMap(([name, rule]) => (rule === "exempt" ? [] : actionOrdinal.get(name)!)),
        ),
        active: kind === "reachable" ? property!.expected : property?.isInitial !== true,
      });
    };
    for (const of of model.constraints) add({ kind: "constraint", of });
    for (const of of model.finals) add({ kind: "final", of });
    for (const of of model.checkedProperties(selected)) {
      add({ kind: of.kind, of });
      if (of.premise !== null) add({ kind: "premise", of });
    }
    this.reads = new ReadSets(basis, this.all, tablesAt, Checks.count(model));
  }

  bitsOf(...kinds: readonly CheckKind[]): number {
    let bits = 0;
    for (const check of this.all) if (check.active && kinds.includes(check.kind)) bits |= check.bit;
    return bits;
  }

  get slotCount(): number {
    return this.#parts.kindAt.length;
  }

  /**
   * A mask of the step properties that no step may skip, such as those that fail on a stuttering step.
   * Each state is tested for such failures before it is expanded, so the mask is up to date for its steps.
   */
  get irreflexiveBits(): number {
    if (this.plain === null) return this.reads.irreflexiveBits;
    // Include inactive checks: they are still evaluated when the paths to a violation are marked.
    return this.all.reduce((bits, check) => (this.#knowsChanges(check) ? bits | check.bit : bits), 0);
  }

  /** Whether an instance has ever read one of the slots in the bitmap `changed`. */
  #concerns(instance: CheckInstance, changed: Int32Array): boolean {
    const { tables } = this.#memory;
    for (let word = 0; word < this.#slotWords; word++)
      if ((tables[instance.slotsAt + word] & changed[word]) !== 0) return true;
    return false;
  }

  /**
   * Evaluates a check in a state, or on a step if `before` differs from `after`. Returns FOUND bits, or 0 if all
   * instances hold. If the bitmap `changed` is given, skips each instance that has never read one of those slots.
   */
  evaluate(check: Check, before: Int32Array, after: Int32Array, changed: Int32Array | null): number {
    let found = 0;
    for (const instance of check.instances) {
      if (changed !== null && !this.#concerns(instance, changed)) continue;
      found |= this.evaluateInstance(check, instance, before, after);
    }
    return found;
  }

  /** Like `evaluate`, for a step of an action that the step property sees. */
  evaluateLabelled(check: Check, label: StepLabel, before: Int32Array, after: Int32Array): number {
    let found = 0;
    for (const instance of check.instances) {
      const known = this.#known(this.#rootForLabel(instance.root, label), before, after);
      found |= bitsOfAnswer(
        known ?? this.#evaluateMiss(check, instanceOn(check, instance, label), before, after),
      );
    }
    return found;
  }

  evaluateInstance(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): number {
    return bitsOfAnswer(this.#answer(check, instance, before, after));
  }

  /** Like `evaluateInstance`, but returns NOT_MEMOIZED instead of calling the check. */
  lookUpInstance(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): number {
    const known = this.#known(this.#rootOf(check, instance, before, after), before, after);
    return known === null ? NOT_MEMOIZED : bitsOfAnswer(known);
  }

  /** Returns true if any instance holds. Otherwise returns an error if an instance threw, else false. */
  some(check: Check, parts: Int32Array): CheckAnswer {
    let found: CheckAnswer = false;
    for (const instance of check.instances) {
      const answer = this.#answer(check, instance, parts, parts);
      if (answer === true) return true;
      if (answer !== false) found = answer;
    }
    return found;
  }

  /** Whether a `final` test of the spec accepts a stuck state, so that it is no deadlock. */
  isFinal(ids: Int32Array): boolean {
    const isFinal = this.all.some((check) => {
      if (check.kind !== "final") return false;
      const answer = this.some(check, ids);
      if (typeof answer === "boolean") return answer;
      throw finalThrew(check.name, this.observe(check, {}, ids, ids).answer as Error);
    });
    if (isFinal) this.#parts.clientCalls.noteEnd(ids, "final");
    return isFinal;
  }

  #answer(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): CheckAnswer {
    const known = this.#known(this.#rootOf(check, instance, before, after), before, after);
    return known ?? this.#evaluateMiss(check, instance, before, after);
  }

  /** Returns the answer in a state or on a step, with its reads. Calls the check unless the answer is memoized. */
  pathOf(check: Check, instance: CheckInstance, before: Int32Array, after = before): AnswerWithReads {
    const root = this.#rootOf(check, instance, before, after);
    const reads: number[] = [];
    const answer = this.#known(root, before, after, reads);
    return answer === null ? this.#evaluateAnew(check, instance, before, after) : { answer, reads };
  }

  /** Decodes the reads of a path, including those of the audit. */
  allReads({ reads }: AnswerWithReads): NodeRead[] {
    return reads.map((what) => this.#readOf(what));
  }

  /** Decodes the reads of a path, without those that only the audit made. */
  ownReads({ reads }: AnswerWithReads): NodeRead[] {
    return reads.filter((what) => what < BEYOND).map((what) => this.#readOf(what));
  }

  /** Returns the memoized answer in the tree at `root`, or null. Appends the reads on the way to `reads`. */
  #known(root: number, before: Int32Array, after: Int32Array, reads?: number[]): CheckAnswer | null {
    const tree = this.#tree;
    let node = root;
    while (node !== 0) {
      const what = tree.at(node);
      if (what === 0) break;
      if (what < 0) return what === ANSWER.error ? THREW : what === ANSWER.true;
      reads?.push(what);
      node = tree.next(node, this.#found(this.#readOf(what), before, after));
    }
    return null;
  }

  /**
   * Whether the check is a TLA+ step property, which receives the changed slots instead of reading them. Its reads
   * therefore do not show which steps affect it, so it is evaluated on every step and belongs to no CheckGroup.
   */
  #knowsChanges({ kind }: Check): boolean {
    return kind === "step" && this.plain !== null;
  }

  /**
   * Returns the root of an instance's decision tree, or 0 if memory is full.
   * If `#knowsChanges` is true for the check, there is a separate root for each set of changed slots.
   */
  #rootOf(check: Check, { root, label }: CheckInstance, before: Int32Array, after: Int32Array): number {
    if (check.seen.size > 0)
      return label === undefined ? this.#tree.grow(root, 0) : this.#rootForLabel(root, label);
    if (!this.#knowsChanges(check)) return root;
    let node = root;
    for (let first = 0; first < before.length && node !== 0; first += 30) {
      let changed = 0;
      for (let at = Math.min(first + 30, before.length) - 1; at >= first; at--)
        changed = 2 * changed + Number(before[at] !== after[at]);
      node = this.#tree.grow(node, changed);
    }
    return node;
  }

  /**
   * Returns the separate root for the steps with one label, or 0 if memory is full. The path to it spells the action,
   * the key's length and the key. The edge 0 is left for the steps of unseen actions.
   */
  #rootForLabel(root: number, label: StepLabel): number {
    const { key } = label;
    const tree = this.#tree;
    let node = tree.grow(root, actionCodeOf(label));
    if (node !== 0) node = tree.grow(node, key.length);
    // Beyond the end of the key, charCodeAt returns NaN, which the shifts turn into 0.
    for (let at = 0; at < key.length && node !== 0; at += 3)
      node = tree.grow(
        node,
        key.charCodeAt(at) | (key.charCodeAt(at + 1) << 8) | (key.charCodeAt(at + 2) << 16),
      );
    return node;
  }

  /** Returns the id that a read finds in a state or step. */
  #found({ slot, kind, side, position }: NodeRead, before: Int32Array, after: Int32Array): number {
    const part = side === 0 ? before[slot] : after[slot];
    return position < 0 ? part : this.#parts.member(kind, part, position);
  }

  #evaluateMiss(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): CheckAnswer {
    try {
      return this.#evaluateAnew(check, instance, before, after).answer;
    } catch (error) {
      if (!(error instanceof RuleError)) throw error;
      this.onSpecError(check, error);
      return error;
    }
  }

  /** Calls a check. Returns its answer and its reads, encoded as by #whatOf. */
  #observedPath(
    check: Check,
    instance: CheckInstance,
    before: Int32Array,
    after: Int32Array,
  ): [CheckAnswer, number[]] {
    const { question } = check;
    const isPlain = this.plain?.isOn === true && question.kind !== "premise";
    const plain = isPlain ? this.plain!.answer(question, instance.bound, before, after, null) : null;
    if (
      plain?.result != null &&
      (!plain.readsOrder || this.onOrderRead({ check, instance, before, after }, plain))
    )
      return [plain.result, plain.reads];
    const { answer, reads, listed } = this.observe(check, instance.bound, before, after);
    this.onReads?.(check, reads, listed);
    const beyond = this.onEvaluation?.({ check, instance, before, after, answer, reads }) ?? [];
    const numberOf = (read: Read): number => this.#whatOf(read, read.side === 0 ? before : after);
    const audited = mapped(beyond, (read) => BEYOND + numberOf(read));
    // The reads of a rejected plain evaluation come first, because every evaluation of this instance begins with them.
    // Unless it threw, they decide the answer, and the other reads matter only to the audit.
    const repeated = mapped(reads, (read) => (plain?.result == null ? 0 : BEYOND) + numberOf(read));
    return [answer, [...(plain?.reads ?? []), ...repeated, ...audited]];
  }

  #evaluateAnew(
    check: Check,
    instance: CheckInstance,
    before: Int32Array,
    after: Int32Array,
  ): AnswerWithReads {
    const [answer, own] = this.#observedPath(check, instance, before, after);
    const path = this.widen?.({ check, instance, before, after }, { answer, reads: own }).reads ?? own;
    if (check.kind === "invariant") this.#parts.clientCalls.noteState(check.name, after);
    // Record the reads first: other workers can use the answer as soon as it is memoized. Final tests are never
    // skipped, so they need no read sets.
    const reads = mapped(path, (what) => this.#readOf(what));
    if (check.kind !== "final" && !this.#knowsChanges(check)) this.reads.note(check, instance, reads);
    const end = answer === true ? ANSWER.true : answer === false ? ANSWER.false : ANSWER.error;
    const found = (what: number): number => this.#found(this.#readOf(what), before, after);
    if (this.#tree.memoizeAnswer(this.#rootOf(check, instance, before, after), path, found, end))
      return { answer, reads: path };
    throw new RuleError(
      `${check.name} read different variables or returned different results in two evaluations of the same state; a property must depend only on the state`,
      check.name,
    );
  }

  /** Encodes a read as a number for a tree node. If that is too large, encodes a read of the whole part instead. */
  #whatOf({ slot, side, field }: Read, ids: Int32Array): number {
    const position = this.#parts.positionOf(this.#parts.kindAt[slot], ids[slot], field);
    const what = 1 + side + 2 * (slot + this.#parts.kindAt.length * (position + 1));
    return what < BEYOND ? what : 1 + side + 2 * slot;
  }

  #readOf(what: number): NodeRead {
    const read = what & (BEYOND - 1);
    return this.#nodeReads[read] ?? this.#decoded(read);
  }

  #decoded(what: number): NodeRead {
    const count = this.#parts.kindAt.length;
    const rest = (what - 1) >>> 1;
    const slot = rest % count;
    const read: NodeRead = {
      slot,
      kind: this.#parts.kindAt[slot],
      side: ((what - 1) & 1) as 0 | 1,
      position: Math.floor(rest / count) - 1,
    };
    this.#nodeReads[what] = read;
    return read;
  }

  /** Calls a check without memoization, and returns its answer and its reads. */
  observe(
    check: Check,
    bound: Record<string, unknown>,
    before: Int32Array,
    after: Int32Array,
    isReversed = false,
  ): { answer: CheckAnswer; reads: readonly Read[]; listed: readonly StateVariable[] } {
    const recorder = new Recorder();
    recorder.notesUnused = this.notesUnused;
    const from = this.#values.observed(before, isReversed);
    const to = after === before ? from : this.#values.observed(after, isReversed);
    const answer = ask(check.question, bound, from, to, recorder);
    return { answer, reads: recorder.reads, listed: recorder.listed };
  }

  /**
   * Evaluates a check for the audit, without proxies and with unordered collections filled in reverse order. Here equal
   * parts are the same object. In a normal evaluation they are not, because each slot has its own proxy.
   */
  answerUnobserved(
    check: Check,
    bound: Record<string, unknown>,
    before: Int32Array,
    after: Int32Array,
  ): CheckAnswer {
    const from = this.#values.whole(before, true);
    return ask(check.question, bound, from, check.kind === "step" ? this.#values.whole(after, true) : from);
  }
}
