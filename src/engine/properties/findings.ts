/**
 * Records the depth at which each check was first decided, and the depth of the first deadlock and errors.
 *
 * Depths are stored in shared memory; 0 means no finding. A finding in an initial state is stored as 1, and one made
 * while level d is expanded as d + 2. So all workers store the same value. No trace is stored:
 * search/trace/counterexample.ts finds it later, by expanding the levels again.
 */

import { isTemporal } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Basis } from "../basis.ts";
import type { StepLabel } from "../evaluation/step-label.ts";
import { equalWords } from "../parts/words.ts";
import { FULL, type Full, STOP } from "../stop.ts";
import { CONTROL, type SharedMemory } from "../store/memory.ts";
import type { NamedWords } from "../store/savepoint.ts";
import type { Check, CheckInstance } from "./check.ts";
import { Checks, FOUND, NOT_MEMOIZED } from "./checks.ts";
import { slotWordsOf } from "./read-sets.ts";

/** "vacuous" means that the left side of a `leadsTo` was never true. */
export type TemporalDecision = "holds" | "vacuous" | "violated" | "undecided";
const DECISIONS: readonly (TemporalDecision | null)[] = [null, "holds", "vacuous", "violated", "undecided"];

/** A violation that needs a trace. */
export interface Finding {
  readonly kind: "invariant" | "step" | "deadlock" | "action-error" | "property-error" | "temporal";
  readonly name: string;
  readonly check: Check | null;
  readonly action: number;
  /** The depth of the level whose expansion finds the violation; -1 for an initial state. */
  readonly levelDepth: number;
  /** The length of the trace in steps. Infinity for a temporal property, whose lasso is not known yet. */
  readonly length: number;
}

/** Returns the label of each step of an action between two states; see transitions/step-labels.ts. */
export interface LabelSource {
  between(action: number, from: Int32Array, to: Int32Array): readonly StepLabel[];
}

/** Asks another worker to call `checkInstances` for one instance, within this level. Returns false if none will. */
export type Delegate = (
  check: Check,
  instance: CheckInstance,
  before: Int32Array,
  after: Int32Array,
) => boolean;

export class Findings {
  /** If set, `checkInstances` passes it the instances whose answers are not memoized. */
  delegate: Delegate | null = null;
  readonly #labels: LabelSource;
  readonly #model: Model;
  readonly #checks: Checks;
  readonly #memory: SharedMemory;
  readonly #decidedAt: number;
  readonly #errorAt: number;
  readonly #actionErrorAt: number;
  readonly #deadlockAt: number;
  /** Offset of two words per check: a temporal verdict as an index into DECISIONS, and its `refusedBy` bits. */
  readonly #temporalAt: number;
  /** A flag for each likely mistake that the TLA+ front end can warn about. */
  readonly slips: Int32Array;
  readonly #slipsAt: number;
  readonly #changed: Int32Array;

  static tableWords(model: Model): number {
    return 4 * Checks.count(model) + model.actions.length + 1 + (model.frontEnd?.slips.count ?? 0);
  }

  constructor({ model, memory }: Basis, checks: Checks, labels: LabelSource, tablesAt: number) {
    this.#labels = labels;
    const checkCount = Checks.count(model);
    this.#model = model;
    this.#checks = checks;
    this.#memory = memory;
    this.#changed = new Int32Array(slotWordsOf(model));
    this.#decidedAt = tablesAt;
    this.#errorAt = tablesAt + checkCount;
    this.#actionErrorAt = tablesAt + 2 * checkCount;
    this.#deadlockAt = this.#actionErrorAt + model.actions.length;
    this.#temporalAt = this.#deadlockAt + 1;
    this.#slipsAt = this.#temporalAt + 2 * checkCount;
    this.slips = memory.tables.subarray(this.#slipsAt, tablesAt + Findings.tableWords(model));
    model.frontEnd?.slips.noteIn(this.slips);
  }

  get persisted(): NamedWords[] {
    const checks = this.#errorAt - this.#decidedAt;
    return [
      { name: "found by check", at: this.#decidedAt, length: checks },
      { name: "check threw", at: this.#errorAt, length: checks },
      { name: "action threw", at: this.#actionErrorAt, length: this.#model.actions.length },
      { name: "deadlock", at: this.#deadlockAt, length: 1 },
      { name: "temporal verdict", at: this.#temporalAt, length: 2 * checks },
      ...(this.slips.length === 0 ? [] : [{ name: "slips", at: this.#slipsAt, length: this.slips.length }]),
    ];
  }

  #note(at: number): void {
    const { tables, control } = this.#memory;
    if (tables[at] !== 0) return;
    // This race is harmless: all workers expand the same level, so they all store the same number.
    Atomics.store(tables, at, control[CONTROL.depth] + 2);
  }

  noteDeadlock(): void {
    this.#note(this.#deadlockAt);
  }

  noteActionError(action: number): void {
    this.#note(this.#actionErrorAt + action);
  }

  /** Records a temporal verdict. `refusedBy` is a mask of the bounds without which the property would be violated. */
  noteDecision(check: Check, decision: TemporalDecision, refusedBy: number): void {
    const { tables } = this.#memory;
    tables[this.#temporalAt + 2 * check.ordinal] = DECISIONS.indexOf(decision);
    tables[this.#temporalAt + 2 * check.ordinal + 1] = refusedBy;
  }

  /** Records the FOUND bits of an evaluation of a check. */
  noteFound(check: Check, found: number): void {
    if ((found & FOUND.false) !== 0) this.#note(this.#decidedAt + check.ordinal);
    if ((found & FOUND.error) !== 0) this.#note(this.#errorAt + check.ordinal);
  }

  noteCapacity(full: Full): void {
    const { control } = this.#memory;
    if (control[CONTROL.interrupt] !== STOP.none) return;
    control[CONTROL.full] = FULL.indexOf(full);
    control[CONTROL.interrupt] = STOP.capacity;
  }

  /** Evaluates a check on a new state, or on a state that a constraint excludes, and records the result. */
  checkState(check: Check, ids: Int32Array, changed: Int32Array | null): void {
    if (check.kind === "invariant" || check.kind === "step") {
      const found = this.#checks.evaluate(check, ids, ids, changed);
      // A step property is tried on (s, s) only to record its reads and to learn whether it fails on stuttering.
      if (check.kind === "invariant") this.noteFound(check, found);
      else if (found !== 0) this.#checks.reads.noteIrreflexive(check);
    } else if (isTemporal(check.property?.kind ?? "")) {
      // The liveness search evaluates this check later. It is also evaluated now, so that an error ends the search.
      const found = this.#checks.evaluate(check, ids, ids, changed);
      if ((found & FOUND.error) !== 0) this.#note(this.#errorAt + check.ordinal);
    } else if (check.kind === "reachable") this.checkInstances(check, check.instances, ids, ids);
    else if (check.kind === "premise") {
      const answer = this.#checks.some(check, ids);
      if (answer !== false) this.#note((answer === true ? this.#decidedAt : this.#errorAt) + check.ordinal);
    }
  }

  /**
   * Evaluates instances of a check on a step, or on a state if `before === after`. Returns whether all are known to hold;
   * for a reachability property, whether none is reached.
   */
  checkInstances(
    check: Check,
    instances: readonly CheckInstance[],
    before: Int32Array,
    after: Int32Array,
  ): boolean {
    let isFine = true;
    for (const instance of instances) {
      const found = this.#evaluateOrDelegate(check, instance, before, after);
      if (found === NOT_MEMOIZED) {
        isFine = false;
        continue;
      }
      if (check.kind === "reachable") {
        if (found === FOUND.false) continue;
        isFine = false;
        this.#note((found === 0 ? this.#decidedAt : this.#errorAt) + check.ordinal);
        continue;
      }
      if (found === 0) continue;
      isFine = false;
      // Failing on a stuttering step is no violation. It only means that no step may skip this property.
      if (check.kind === "step" && before === after) this.#checks.reads.noteIrreflexive(check);
      else this.noteFound(check, found);
    }
    return isFine;
  }

  #evaluateOrDelegate(check: Check, instance: CheckInstance, before: Int32Array, after: Int32Array): number {
    if (this.delegate !== null) {
      const found = this.#checks.lookUpInstance(check, instance, before, after);
      if (found !== NOT_MEMOIZED || this.delegate(check, instance, before, after)) return found;
    }
    return this.#checks.evaluateInstance(check, instance, before, after);
  }

  /**
   * Evaluates all checks on an initial state. Returns whether it is within the constraints. `last` is the state of the
   * previous call, to which the skip rule applies as to a parent.
   */
  checkInitial(ids: Int32Array, last: Int32Array | null = null): boolean {
    const changed = last && this.#changedSlots(last, ids);
    let inside = true;
    for (const check of this.#checks.all) {
      if (check.kind === "constraint") {
        const found = this.#checks.evaluate(check, ids, ids, null);
        if (found === 0) continue;
        inside = false;
        this.noteFound(check, found);
      } else if (check.active || check.property?.isInitial === true) this.checkState(check, ids, changed);
    }
    return inside;
  }

  #changedSlots(before: Int32Array, after: Int32Array): Int32Array {
    const changed = this.#changed;
    for (let word = 0; word < changed.length; word++) changed[word] = 0;
    for (let at = 0; at < after.length; at++)
      if (before[at] !== after[at]) changed[at >>> 5] |= 1 << (at & 31);
    return changed;
  }

  /** Evaluates all instances of a step property on a step, and records the result. */
  checkStep(check: Check, action: number, before: Int32Array, after: Int32Array): void {
    this.noteFound(check, this.evaluateStep(check, action, before, after));
  }

  /** Returns the FOUND bits of a step property for all steps of an action between two states; 0 if they are exempt. */
  evaluateStep(check: Check, action: number, before: Int32Array, after: Int32Array): number {
    if (check.except.has(action)) return 0;
    const isStuttering = equalWords(before, 0, after, after.length);
    if (isStuttering && !check.stuttering.has(action)) return 0;
    if (!check.seen.has(action)) return this.#checks.evaluate(check, before, after, null);
    let found = 0;
    for (const label of this.#labels.between(action, before, after))
      found |= this.#checks.evaluateLabelled(
        check,
        isStuttering ? { ...label, isStuttering } : label,
        before,
        after,
      );
    return found;
  }

  /** Given that `violates` is true for an action and two states, returns whether the step with this label is to blame. */
  blames(finding: Finding, label: StepLabel | null, before: Int32Array, after: Int32Array): boolean {
    const check = finding.check!;
    if (label === null || !check.seen.has(label.ordinal)) return true;
    return (this.#checks.evaluateLabelled(check, label, before, after) & bitOf(finding)) !== 0;
  }

  /** Whether a step, or the state after it, is a violation of the kind that `finding` describes. */
  violates(finding: Finding, action: number, before: Int32Array, after: Int32Array): boolean {
    const check = finding.check!;
    const found =
      check.kind === "step"
        ? this.evaluateStep(check, action, before, after)
        : this.#checks.evaluate(check, after, after, null);
    return (found & bitOf(finding)) !== 0;
  }

  /** Returns the depth at which a reachability property or a premise was first seen to be true, or null. */
  seenAt(check: Check): number | null {
    const noted = this.#memory.tables[this.#decidedAt + check.ordinal];
    return noted === 0 ? null : noted - 1;
  }

  /** Returns the verdict on a temporal property, or null if there is none yet. */
  decisionOf(check: Check): { readonly verdict: TemporalDecision; readonly refusedBy: number } | null {
    const { tables } = this.#memory;
    const at = this.#temporalAt + 2 * check.ordinal;
    const verdict = DECISIONS[tables[at]]!;
    return verdict === null ? null : { verdict, refusedBy: tables[at + 1] };
  }

  /** Whether a constraint excluded any state. */
  excluded(check: Check): boolean {
    return this.#memory.tables[this.#decidedAt + check.ordinal] !== 0;
  }

  /**
   * Deactivates the checks that were decided in earlier levels. Findings of the current level are left out, so that a
   * worker that joins in the middle of a level deactivates the same checks as the other workers.
   */
  retire(): void {
    const { tables, control } = this.#memory;
    for (const check of this.#checks.all) {
      const noted = tables[this.#decidedAt + check.ordinal];
      if (check.kind === "constraint" || isTemporal(check.property?.kind ?? "")) continue;
      if (noted !== 0 && noted < control[CONTROL.depth] + 2) check.active = false;
    }
  }

  /** Returns all violations so far, sorted by length, kind and name. As in TLC, TLA+ invariants keep their order. */
  violations(): Finding[] {
    const { tables } = this.#memory;
    const found: Finding[] = [];
    // A property fails in a successor, so its trace is one step longer than that of a deadlock or action error.
    const add = (at: number, kind: Finding["kind"], name: string, check: Check | null, action = -1): void => {
      const levelDepth = tables[at] - 2;
      const length = check === null ? levelDepth : levelDepth + 1;
      if (tables[at] !== 0) found.push({ kind, name, check, action, levelDepth, length });
    };
    for (const check of this.#checks.all) {
      const { kind, name, ordinal } = check;
      if (kind === "invariant" || kind === "step") add(this.#decidedAt + ordinal, kind, name, check);
      if (this.decisionOf(check)?.verdict === "violated")
        found.push({ kind: "temporal", name, check: null, action: -1, levelDepth: 0, length: Infinity });
      add(this.#errorAt + ordinal, "property-error", name, check);
    }
    add(this.#deadlockAt, "deadlock", "deadlock", null);
    for (const { name, ordinal } of this.#model.actions)
      add(this.#actionErrorAt + ordinal, "action-error", name, null, ordinal);
    const isTla = this.#model.frontEnd !== null;
    const rank = ({ kind, check, name }: Finding) => (isTla && kind === "invariant" ? check!.ordinal : name);
    return found.sort(
      (a, b) => order(a.length, b.length) || order(a.kind, b.kind) || order(rank(a), rank(b)),
    );
  }
}

function bitOf({ kind }: Finding): number {
  return kind === "property-error" ? FOUND.error : FOUND.false;
}

function order<T extends number | string>(a: T, b: T): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
