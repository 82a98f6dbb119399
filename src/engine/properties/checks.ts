/**
 * Checks: properties, premises and constraints as functions of integers.
 *
 * Every check has a decision tree for each of its instances, over fields of parts. A check need not be
 * evaluated in a successor when no part that the step changed differs in a field that the check ever read
 * in any part of that kind, and the state before satisfied it. What was read is noted in shared memory:
 * for each check and part kind the fields, for each instance the locations. By the time a level is
 * expanded, all that was read in its states has been noted, which is what the rule needs: a check that
 * would read the same values in the same order gives the same answer.
 *
 * A step property is also evaluated on (s, s) in new states, so that the reads of a step that changes
 * nothing are known in every state; only then may steps be skipped by the same rule.
 */

import { RuleError, rangesNotClosed } from "../../spec/errors.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { BEYOND, type DecisionTree, NotDeterministicError } from "../evaluation/decision-tree.ts";
import { ask, finalThrew, type Question } from "../evaluation/evaluate-spec.ts";
import { productOf } from "../evaluation/instances.ts";
import { type Read, Recorder } from "../evaluation/observe.ts";
import { PlainEvaluations } from "../evaluation/plain-evaluations.ts";
import { mapped } from "../mapped.ts";
import type { PartStore } from "../parts/part-store.ts";
import { PartViews } from "../parts/part-views.ts";
import { StateValues } from "../parts/state-values.ts";
import { CONTROL, type SharedMemory } from "../store/memory.ts";
import type { NamedWords } from "../store/savepoint.ts";
import { RenamedInstances, type Renaming, swapsOf } from "../symmetry/renamings.ts";

export type CheckKind = Question["kind"];

/** The bit of a field mask that stands for the whole part. */
const WHOLE = 31;

/** Bits of a mask of checks; with more checks than bits, several share one. */
const CHECK_BITS = 31;

/** The low bits of the stamp count the workers that are noting a read; the others count the reads that were noted. */
const NOTING_MAX = 2 ** 11 - 1;

export type CheckAnswer = true | false | Error;

/** An evaluation returns its findings as these bits. */
export const FOUND = { false: 1, error: 2 } as const;

export interface CheckInstance {
  readonly ordinal: number;
  readonly bound: Record<string, unknown>;
  /** Position of its bitmap of locations in the shared tables. */
  readonly slotsAt: number;
  /** Where the decision tree of what has been evaluated begins. */
  readonly root: number;
}

/** A node of a decision tree reads a part, or a field of it, before or after a step. */
interface NodeRead {
  readonly slot: number;
  readonly kind: number;
  readonly side: 0 | 1;
  /** Of the field among the part's members; -1 for the whole part. */
  readonly position: number;
}

/** How a path of a decision tree ends, as a number below 0. */
const ANSWER = { true: -1, false: -2, error: -3 } as const;

/** Stands for whatever a remembered evaluation threw: to know it, evaluate again. */
const THREW = new Error("a remembered evaluation threw");

export interface Check {
  readonly ordinal: number;
  readonly kind: CheckKind;
  readonly name: string;
  readonly bit: number;
  /** The property, or null for constraints and final tests. */
  readonly property: PropertyDefinition | null;
  readonly question: Question;
  readonly instances: readonly CheckInstance[];
  readonly renamed: RenamedInstances<CheckInstance>;
  /** Actions whose steps do not count, by ordinal. */
  readonly except: ReadonlySet<number>;
  /** False once it is decided: violated, reached, or its premise was seen. */
  active: boolean;
}

/** A check for certain values of its parameters. */
export interface CheckMember {
  readonly check: Check;
  readonly instance: CheckInstance;
}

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
  readonly plain: PlainEvaluations | null;
  /**
   * Given every run, for the audit; see Transitions.onEvaluation. The states are the caller's: copy them to keep them.
   */
  onEvaluation: ((run: CheckRun) => readonly Read[]) | null = null;
  /** Given the reads of every observed run, and `listed` of its Recorder. */
  onReads: ((check: Check, reads: readonly Read[], listed: readonly StateVariable[]) => void) | null = null;
  /** Given what a check did that no spec may do; see Transitions.onSpecError. */
  onSpecError: (check: Check, error: RuleError) => void = (_, error) => {
    throw error;
  };
  readonly #parts: PartStore;
  readonly #values: StateValues;
  readonly #memory: SharedMemory;
  readonly #kindCount: number;
  readonly #slotWords: number;
  /** Where the bits of the irreflexive step properties stand, and after them a word for each check that is one. */
  readonly #irreflexiveAt: number;
  readonly #fieldsAt: number;
  /** By part kind: checks that read whole parts, checks that read anything, and those that read the field at a position. */
  readonly #wholeMasks: Int32Array;
  readonly #allMasks: Int32Array;
  readonly #fieldMasks: { position: number; mask: number }[][] = [];
  #masksStamp = -1;
  readonly #tree: DecisionTree;
  /** By the number that a node holds. */
  readonly #reads: (NodeRead | undefined)[] = [];
  /** They generate all renamings. */
  readonly #swaps: readonly Renaming[];
  /** By kind and by what is read of it. */
  readonly #views = new Map<string, PartViews>();

  /** Words of the shared tables that the checks of a model need. */
  static tableWords(model: Model): number {
    const slotWords = Math.floor(model.slotCount / 32) + 1;
    return 1 + Checks.count(model) * (1 + model.variables.length) + Checks.instanceCount(model) * slotWords;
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
    this.#kindCount = model.variables.length;
    this.#slotWords = Math.floor(model.slotCount / 32) + 1;
    this.#irreflexiveAt = tablesAt;
    this.#fieldsAt = tablesAt + 1 + Checks.count(model);
    this.#wholeMasks = new Int32Array(this.#kindCount);
    let next = this.#fieldsAt + Checks.count(model) * this.#kindCount;
    this.#allMasks = new Int32Array(this.#kindCount);
    for (let kind = 0; kind < this.#kindCount; kind++) this.#fieldMasks.push([]);
    this.#swaps = swapsOf(model, parts.names, true);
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
  }

  /** Returns the words that a process needs to resume the search; by check, and by check and part kind. */
  get persisted(): NamedWords[] {
    const instances = this.all.flatMap((check) => check.instances);
    const places = { at: instances[0]?.slotsAt ?? 0, length: instances.length * this.#slotWords };
    return [
      { name: "check fails where nothing changes", at: this.#irreflexiveAt + 1, length: this.all.length },
      { name: "check reads fields", at: this.#fieldsAt, length: this.all.length * this.#kindCount },
      { name: "check reads locations", ...places },
    ];
  }

  /** Serial: `persisted` is there, from another process. */
  restore(): void {
    const { tables } = this.#memory;
    tables[this.#irreflexiveAt] = this.irreflexive.reduce((bits, { bit }) => bits | bit, 0);
  }

  // --- which checks a change concerns ----------------------------------------------------------------

  /** The checks (as bits) that may answer differently when a part of a kind changes from one id to another. */
  maskOfChange(kind: number, before: number, after: number): number {
    if (before === after) return 0;
    if (this.#masksStamp !== this.#memory.control[CONTROL.readsNoted]) this.#refreshMasks();
    // A check that reads whole parts concerns every change; others only changes of their fields.
    let mask = this.#wholeMasks[kind];
    const all = this.#allMasks[kind];
    if (mask === all) return mask;
    const parts = this.#parts;
    // Parts of different shapes have nothing in common.
    if (parts.member(kind, before, 0) !== parts.member(kind, after, 0)) return all;
    for (const { position, mask: readers } of this.#fieldMasks[kind])
      if (
        (readers & ~mask) !== 0 &&
        parts.member(kind, before, position) !== parts.member(kind, after, position)
      )
        mask |= readers;
    return mask;
  }

  #refreshMasks(): void {
    const { tables, control } = this.#memory;
    this.#masksStamp = control[CONTROL.readsNoted];
    for (let kind = 0; kind < this.#kindCount; kind++) {
      const readers = (bit: number): number => {
        let mask = 0;
        for (const check of this.all)
          if ((tables[this.#fieldsAt + check.ordinal * this.#kindCount + kind] & (1 << bit)) !== 0)
            mask |= check.bit;
        return mask;
      };
      this.#wholeMasks[kind] = readers(WHOLE);
      this.#fieldMasks[kind] = Array.from({ length: WHOLE }, (_, position) => ({
        position,
        mask: readers(position),
      })).filter(({ mask }) => mask !== 0);
      this.#allMasks[kind] = this.#fieldMasks[kind].reduce(
        (mask, field) => mask | field.mask,
        this.#wholeMasks[kind],
      );
    }
  }

  /** Bits of all active checks of some kinds. */
  bitsOf(...kinds: readonly CheckKind[]): number {
    let bits = 0;
    for (const check of this.all) if (check.active && kinds.includes(check.kind)) bits |= check.bit;
    return bits;
  }

  /** Changes when a check is seen to read more than before. Null while some worker notes a read. */
  get readsStamp(): number | null {
    // Pairs with the additions in `#noting`.
    const stamp = Atomics.load(this.#memory.control, CONTROL.readsNoted);
    return (stamp & NOTING_MAX) === 0 ? stamp : null;
  }

  get slotCount(): number {
    return this.#parts.kindAt.length;
  }

  /** The locations that an instance, under any naming, has ever read. */
  slotsOf({ slotsAt }: CheckInstance): number[] {
    const { tables } = this.#memory;
    const slots: number[] = [];
    for (let at = 0; at < this.slotCount; at++)
      if ((tables[slotsAt + (at >>> 5)] & (1 << (at & 31))) !== 0) slots.push(at);
    return slots;
  }

  /** Whether instances are, under all names, the same instances: then they hold in a state if they do in its orbit. */
  isClosed(members: readonly CheckMember[]): boolean {
    const keys = new Set(members.map(({ check, instance }) => `${check.ordinal} ${instance.ordinal}`));
    return this.#swaps.every((swap) =>
      members.every(({ check, instance }) =>
        keys.has(`${check.ordinal} ${renamedInstance(check, instance, swap).ordinal}`),
      ),
    );
  }

  /** Returns what checks see of the part at a location: the fields that any of them has ever read in a part of that kind. */
  viewOf(checks: readonly Check[], slot: number): PartViews {
    const { tables } = this.#memory;
    const kind = this.#parts.kindAt[slot];
    let read = 0;
    for (const { ordinal } of checks) read |= tables[this.#fieldsAt + ordinal * this.#kindCount + kind];
    const key = `${kind}:${Math.max(-1, read)}`;
    const views = this.#views.get(key) ?? PartViews.seenBy(this.#parts, kind, read);
    this.#views.set(key, views);
    return views;
  }

  /** Notes that a step property fails, or throws, where nothing that it reads changes: it concerns every step. */
  noteIrreflexive(check: Check): void {
    Atomics.or(this.#memory.tables, this.#irreflexiveAt, check.bit);
    Atomics.store(this.#memory.tables, this.#irreflexiveAt + 1 + check.ordinal, 1);
  }

  /** The step properties that fail, or throw, in some state where nothing that they read changes. */
  get irreflexive(): Check[] {
    return this.all.filter(({ ordinal }) => this.#memory.tables[this.#irreflexiveAt + 1 + ordinal] !== 0);
  }

  /** The bits of step properties that concern every step. A state's are noted before it is expanded. */
  get irreflexiveBits(): number {
    if (this.plain === null) return this.#memory.tables[this.#irreflexiveAt];
    // Also of those that are decided: marking asks for them.
    return this.all.reduce((bits, check) => (this.#isToldChanges(check) ? bits | check.bit : bits), 0);
  }

  /** Whether an instance ever read one of the changed locations. */
  #concerns(instance: CheckInstance, changed: Int32Array): boolean {
    const { tables } = this.#memory;
    for (let word = 0; word < this.#slotWords; word++)
      if ((tables[instance.slotsAt + word] & changed[word]) !== 0) return true;
    return false;
  }

  #note(check: Check, instance: CheckInstance, reads: readonly NodeRead[]): void {
    const { tables, control } = this.#memory;
    for (const { slot, kind, position } of reads) {
      const bit = position < 0 ? WHOLE : Math.min(position, WHOLE);
      const at = this.#fieldsAt + check.ordinal * this.#kindCount + kind;
      if ((tables[at] & (1 << bit)) === 0) {
        control[CONTROL.readsGrew] = 1;
        this.#noting(() => Atomics.or(tables, at, 1 << bit));
      }
      if ((tables[instance.slotsAt + (slot >>> 5)] & (1 << (slot & 31))) === 0)
        this.#noting(() => this.#noteSlot(check, instance, slot));
    }
  }

  /**
   * Notes that an instance reads a location, and the same for all renamings of both: a state is checked as it
   * is and then stored under other names.
   */
  #noteSlot(check: Check, instance: CheckInstance, slot: number): void {
    const { tables } = this.#memory;
    const left = [{ instance, slot }];
    for (let next = left.pop(); next !== undefined; next = left.pop()) {
      const { instance, slot } = next;
      const bit = 1 << (slot & 31);
      const at = instance.slotsAt + (slot >>> 5);
      if ((tables[at] & bit) !== 0) continue;
      Atomics.or(tables, at, bit);
      for (const swap of this.#swaps)
        left.push({
          instance: renamedInstance(check, instance, swap),
          slot: swap.slots[slot],
        });
    }
  }

  /**
   * Has `note` set bits of the notes. The stamp changes before and after it: a worker that finds a bit set, and so notes nothing
   * itself, must not find the stamp that it had without the bit.
   */
  #noting(note: () => void): void {
    const { control } = this.#memory;
    // Both pair with the load in `readsStamp`.
    Atomics.add(control, CONTROL.readsNoted, 1);
    try {
      note();
    } finally {
      Atomics.add(control, CONTROL.readsNoted, NOTING_MAX);
    }
  }

  // --- evaluation ------------------------------------------------------------------------------------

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
    return this.#run(check, instance, before, after);
  }

  /**
   * Whether a check is told which parts a step changes, so that it need not read the others to find them equal. Its reads then do
   * not show what concerns it: it is asked on every step, and is in no group.
   */
  #isToldChanges({ kind }: Check): boolean {
    return kind === "step" && this.plain !== null;
  }

  /** Such a check has a tree for each set of changed locations. Returns 0 if there is no room. */
  #rootOf(check: Check, { root }: CheckInstance, before: Int32Array, after: Int32Array): number {
    if (!this.#isToldChanges(check)) return root;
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

  #run(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): CheckAnswer {
    try {
      return this.#runAnew(check, instance, before, after);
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

  #runAnew(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): CheckAnswer {
    const [answer, path] = this.#observedPath(check, instance, before, after);
    // Other workers may find the answer as soon as it is remembered; what was read must be noted by then. Final tests are
    // not skipped.
    if (check.kind !== "final" && !this.#isToldChanges(check))
      this.#note(
        check,
        instance,
        mapped(path, (what) => this.#readOf(what)),
      );
    const end = answer === true ? ANSWER.true : answer === false ? ANSWER.false : ANSWER.error;
    const found = (what: number): number => this.#found(this.#readOf(what), before, after);
    try {
      const said = this.#tree.memoize(this.#rootOf(check, instance, before, after), path, found, end);
      if (said !== 0 && said !== end) this.#refuse(check);
    } catch (error) {
      if (error instanceof NotDeterministicError) this.#refuse(check);
      throw error;
    }
    return answer;
  }

  #refuse(check: Check): never {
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
    return this.#reads[read] ?? this.#decoded(read);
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
    this.#reads[what] = read;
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

function renamedInstance(check: Check, instance: CheckInstance, renaming: Renaming): CheckInstance {
  const renamed = check.renamed.of(instance, renaming);
  if (renamed !== null) return renamed;
  throw rangesNotClosed(check.name, check.name);
}
