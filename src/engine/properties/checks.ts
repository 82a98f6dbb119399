/** Evaluates checks on states of part ids. Each instance of a check memoizes its answers in a decision tree. */
import { RuleError } from "../../spec/errors.ts";
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { BEYOND, type DecisionTree } from "../evaluation/decision-tree.ts";
import { ask, finalThrew, type Question } from "../evaluation/evaluate-spec.ts";
import { productOf } from "../evaluation/instances.ts";
import { type Read, Recorder } from "../evaluation/observe.ts";
import { PlainEvaluations } from "../evaluation/plain-evaluations.ts";
import { mapped } from "../mapped.ts";
import type { PartStore } from "../parts/part-store.ts";
import { StateValues } from "../parts/state-values.ts";
import type { SharedMemory } from "../store/memory.ts";
import { RenamedInstances } from "../symmetry/renamings.ts";
import type { Check, CheckInstance, CheckKind } from "./check.ts";
import { type NodeRead, ReadSets, slotWordsOf } from "./read-sets.ts";

/** Bits of a mask of checks; with more checks than bits, several share one. */
const CHECK_BITS = 31;

export type CheckAnswer = true | false | Error;

/** An evaluation returns its findings as these bits. */
export const FOUND = { false: 1, error: 2 } as const;

/** How a path of a decision tree ends, as a number below 0. */
const ANSWER = { true: -1, false: -2, error: -3 } as const;

/** Stands for whatever a remembered evaluation threw: to know it, evaluate again. */
const THREW = new Error("a remembered evaluation threw");

/** One run of a check's function. */
export interface CheckRun {
  readonly check: Check;
  readonly instance: CheckInstance;
  readonly before: Int32Array;
  readonly after: Int32Array;
  readonly answer: CheckAnswer;
  readonly reads: readonly Read[];
}

export class Checks {
  readonly all: Check[] = [];
  readonly reads: ReadSets;
  readonly plain: PlainEvaluations | null;
  /**
   * Given every run, for the audit; see Transitions.onEvaluation. The states are the caller's: copy them to keep them.
   */
  onEvaluation: ((evaluation: CheckRun) => readonly Read[]) | null = null;
  /** Given the reads of every observed run, and `listed` of its Recorder. */
  onReads: ((check: Check, reads: readonly Read[], listed: readonly StateVariable[]) => void) | null = null;
  /** Given what a check did that no spec may do; see Transitions.onSpecError. */
  onSpecError: (check: Check, error: RuleError) => void = (_, error) => {
    throw error;
  };
  readonly #parts: PartStore;
  readonly #values: StateValues;
  readonly #memory: SharedMemory;
  readonly #slotWords: number;
  readonly #tree: DecisionTree;
  /** By the number that a node holds. */
  readonly #nodeReads: (NodeRead | undefined)[] = [];

  /** Words of the shared tables that the checks of a model need. */
  static tableWords(model: Model): number {
    return (
      1 +
      Checks.count(model) * (1 + model.variables.length) +
      Checks.instanceCount(model) * slotWordsOf(model)
    );
  }

  /** How many checks a model has, at most. */
  static count({ properties, constraints, finals }: Model): number {
    return 2 * properties.length + constraints.length + finals.length;
  }

  /** How many instances the checks of a model have, at most. */
  static instanceCount({ properties, constraints, finals }: Model): number {
    return properties.reduce(
      (n, { bindings }) => n + 2 * productOf(bindings).length,
      constraints.length + finals.length,
    );
  }

  /** `trees`: the decision tree, and where the one of the first instance begins. */
  constructor(
    model: Model,
    parts: PartStore,
    trees: { readonly tree: DecisionTree; readonly firstRoot: number },
    memory: SharedMemory,
    tablesAt: number,
    selected: readonly string[] | null,
  ) {
    this.#parts = parts;
    this.plain = PlainEvaluations.of(model, parts);
    this.#values = new StateValues(model, parts);
    this.#tree = trees.tree;
    let root = trees.firstRoot;
    this.#memory = memory;
    this.#slotWords = slotWordsOf(model);
    let next = tablesAt + 1 + Checks.count(model) * (1 + model.variables.length);
    const actionOrdinal = new Map(model.actions.map((action) => [action.name, action.ordinal]));
    const add = (question: Question): void => {
      const { kind, of } = question;
      const property = "bindings" in of ? of : null;
      const rows = property === null ? [{}] : productOf(property.bindings);
      const instances = rows.map((bound, row) => {
        const instance = { ordinal: row, bound, slotsAt: next, root: root++ };
        next += this.#slotWords;
        return instance;
      });
      const ordinal = this.all.length;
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
        active: kind === "reachable" ? property!.expected : property?.isInitial !== true,
      });
    };
    for (const of of model.constraints) add({ kind: "constraint", of });
    for (const of of model.finals) add({ kind: "final", of });
    for (const of of model.checkedProperties(selected)) {
      add({ kind: of.kind, of });
      if (of.premise !== null) add({ kind: "premise", of });
    }
    this.reads = new ReadSets(model, parts, this.all, memory, tablesAt, Checks.count(model));
  }

  /** Bits of all active checks of some kinds. */
  bitsOf(...kinds: readonly CheckKind[]): number {
    let bits = 0;
    for (const check of this.all) if (check.active && kinds.includes(check.kind)) bits |= check.bit;
    return bits;
  }

  get slotCount(): number {
    return this.#parts.kindAt.length;
  }

  /** The bits of step properties that concern every step. A state's are noted before it is expanded. */
  get irreflexiveBits(): number {
    if (this.plain === null) return this.reads.irreflexiveBits;
    // Also of those that are decided: marking asks for them.
    return this.all.reduce((bits, check) => (this.#knowsChanges(check) ? bits | check.bit : bits), 0);
  }

  /** Whether an instance ever read one of the changed locations. */
  #concerns(instance: CheckInstance, changed: Int32Array): boolean {
    const { tables } = this.#memory;
    for (let word = 0; word < this.#slotWords; word++)
      if ((tables[instance.slotsAt + word] & changed[word]) !== 0) return true;
    return false;
  }

  /**
   * Evaluates a check in a state, or on a step when `before` differs from `after`: FOUND.false if some instance
   * answers false, FOUND.error if some throws, both or 0. Only instances that ever read a changed location, or all
   * when `changed` is null.
   */
  evaluate(check: Check, before: Int32Array, after: Int32Array, changed: Int32Array | null): number {
    let found = 0;
    for (const instance of check.instances) {
      if (changed !== null && !this.#concerns(instance, changed)) continue;
      found |= this.evaluateInstance(check, instance, before, after);
    }
    return found;
  }

  /** The same for one instance. */
  evaluateInstance(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): number {
    const answer = this.#answer(check, instance, before, after);
    return answer === true ? 0 : answer === false ? FOUND.false : FOUND.error;
  }

  /** Whether some instance answers true; if none does and one throws, its error. */
  some(check: Check, parts: Int32Array): CheckAnswer {
    let found: CheckAnswer = false;
    for (const instance of check.instances) {
      const answer = this.#answer(check, instance, parts, parts);
      if (answer === true) return true;
      if (answer !== false) found = answer;
    }
    return found;
  }

  /** Whether the spec calls a state without successors a proper end. */
  isFinal(ids: Int32Array): boolean {
    return this.all.some((check) => {
      if (check.kind !== "final") return false;
      const answer = this.some(check, ids);
      if (typeof answer === "boolean") return answer;
      throw finalThrew(check.name, this.observe(check, {}, ids, ids).answer as Error);
    });
  }

  #answer(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): CheckAnswer {
    const tree = this.#tree;
    let node = this.#rootOf(check, instance, before, after);
    while (node !== 0) {
      const what = tree.at(node);
      if (what === 0) break;
      if (what < 0) return what === ANSWER.error ? THREW : what === ANSWER.true;
      node = tree.next(node, this.#found(this.#readOf(what), before, after));
    }
    return this.#evaluateOrReport(check, instance, before, after);
  }

  /**
   * Whether a check is told which parts a step changes, so that it need not read the others to find them equal. Its reads then do
   * not show what concerns it: it is asked on every step, and is in no group.
   */
  #knowsChanges({ kind }: Check): boolean {
    return kind === "step" && this.plain !== null;
  }

  /** Such a check has a tree for each set of changed locations. Returns 0 if there is no room. */
  #rootOf(check: Check, { root }: CheckInstance, before: Int32Array, after: Int32Array): number {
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

  /** The number of what a read finds in a state or step. */
  #found({ slot, kind, side, position }: NodeRead, before: Int32Array, after: Int32Array): number {
    const part = side === 0 ? before[slot] : after[slot];
    return position < 0 ? part : this.#parts.member(kind, part, position);
  }

  #evaluateOrReport(
    check: Check,
    instance: CheckInstance,
    before: Int32Array,
    after: Int32Array,
  ): CheckAnswer {
    try {
      return this.#evaluateAnew(check, instance, before, after);
    } catch (error) {
      if (!(error instanceof RuleError)) throw error;
      this.onSpecError(check, error);
      return error;
    }
  }

  /** Runs a check. Returns its answer, and what it read as the numbers of nodes. */
  #observedPath(
    check: Check,
    instance: CheckInstance,
    before: Int32Array,
    after: Int32Array,
  ): [CheckAnswer, number[]] {
    const path: number[] = [];
    const plain = this.plain?.answer(check.question, instance.bound, before, after, path) ?? null;
    if (plain !== null) return [plain, path];
    const { answer, reads, listed } = this.observe(check, instance.bound, before, after);
    this.onReads?.(check, reads, listed);
    const beyond = this.onEvaluation?.({ check, instance, before, after, answer, reads }) ?? [];
    const numberOf = (read: Read): number => this.#whatOf(read, read.side === 0 ? before : after);
    // The reads of a plain run that was given up come first: they decide that it is.
    return [
      answer,
      [...path, ...mapped(reads, numberOf), ...mapped(beyond, (read) => BEYOND + numberOf(read))],
    ];
  }

  #evaluateAnew(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): CheckAnswer {
    const [answer, path] = this.#observedPath(check, instance, before, after);
    // Other workers may find the answer as soon as it is remembered; what was read must be noted by then. Final tests are
    // not skipped.
    if (check.kind !== "final" && !this.#knowsChanges(check))
      this.reads.note(
        check,
        instance,
        mapped(path, (what) => this.#readOf(what)),
      );
    const end = answer === true ? ANSWER.true : answer === false ? ANSWER.false : ANSWER.error;
    const found = (what: number): number => this.#found(this.#readOf(what), before, after);
    if (this.#tree.memoizeAnswer(this.#rootOf(check, instance, before, after), path, found, end))
      return answer;
    throw new RuleError(
      `${check.name} reads different parts of equal states, or answers differently; a property must depend on the state alone`,
      check.name,
    );
  }

  /**
   * A read in a state as the number that a node holds: side, location, and the position of a field. A number that would
   * be too large stands for the whole part, which says more than the field.
   */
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

  /** Runs a check's function and says what it read. */
  observe(
    check: Check,
    bound: Record<string, unknown>,
    before: Int32Array,
    after: Int32Array,
    isReversed = false,
  ): { answer: CheckAnswer; reads: readonly Read[]; listed: readonly StateVariable[] } {
    const recorder = new Recorder();
    const [from, to] = [this.#values.observed(before, isReversed), this.#values.observed(after, isReversed)];
    const answer = ask(check.question, bound, from, to, recorder);
    return { answer, reads: recorder.reads, listed: recorder.listed };
  }

  /**
   * The answer of a check's function to whole values, which are not observed and whose unordered collections are
   * filled in the opposite order: for the audit. Equal parts are one object, which observed ones never are.
   */
  answerUnobserved(
    check: Check,
    bound: Record<string, unknown>,
    before: Int32Array,
    after: Int32Array,
  ): CheckAnswer {
    return ask(check.question, bound, this.#values.whole(before, true), this.#values.whole(after, true));
  }
}
